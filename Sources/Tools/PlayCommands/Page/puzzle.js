/* global by, element, keyHint, patch, ui */
/* exported puzzleNotes, showPuzzle */
// A puzzle: its changed lines, its goal and hints, and afterwards its rule and what the correct code does.

const counted = (count, noun) => `${count} ${noun}${count === 1 ? '' : 's'}`;
const puzzleNotes = ({ number, name, goal, about, change, rule }) => [`Puzzle ${number}: ${name}. ${goal}`, about, change, rule].filter(Boolean);

function changedLines(change, showsCorrect) {
  const lines = change.split('\n').filter(Boolean);
  const indentation = Math.min(...lines.filter((line) => !line.startsWith('@@')).map((line) => line.slice(1).search(/\S|$/)));
  return lines.map((line) => {
    if (line.startsWith('@@')) {
      const legend = showsCorrect ? '− is the correct code, which runs now' : '− is the correct code, + is what runs';
      return element('h2', {}, `The change, in ${line.split(' ').at(-1)} `, element('small', { class: 'facts' }, legend));
    }
    return element('code', { class: { '+': 'added', '-': 'removed' }[line[0]] }, `${line[0]} ${line.slice(1 + indentation)}`);
  });
}

/** What the same moves do to the correct code. */
function correctOutcome({ correctEnd: { steps, misfit, failure } }, game) {
  if (failure) return `The correct code fails too, with ${failure.kind}. Please report that.`;
  const first = steps.findIndex(({ digest }, index) => digest !== game.steps[index]?.digest);
  const difference = first < 0 ? '' : `Its messages, logs or results first differ at move ${first + 1}. `;
  return difference + (misfit ? `Move ${steps.length + 1} (${game.moves[steps.length]}) is impossible: ${misfit}` : 'After the same moves, no harm is done. Replay them to see what it does instead.');
}

function showPuzzle(game) {
  const { puzzle } = game;
  document.body.classList.toggle('puzzle', Boolean(puzzle));
  if (!puzzle) return;
  const { all, number, best, shortest, hints, hintsLeft, solvedAt } = puzzle;
  patch(by('puzzles'), all.map((each) => element('option', { value: each.number }, `${each.number}. ${each.name} (${each.topic})${each.isSolved ? ' ✓' : ''}`)));
  by('puzzles').value = number;
  patch(by('change'), changedLines(puzzle.change, ui.showsCorrect));
  const next = all.find((each) => each.number > number);
  const task = [
    element('p', {}, puzzle.about),
    hints.map((hint, index) => element('p', { class: 'hint' }, element('b', {}, `Hint ${index + 1}. `), hint)),
    element('div', { class: 'bar' }, hintsLeft > 0 && element('button', { 'data-press': 'n' }, `Hint (${hintsLeft} left)`, keyHint('n')),
      element('button', { 'data-restart': '' }, 'Start again'), element('button', { 'data-press': '?' }, 'How to play')),
  ];
  const explanation = solvedAt && [
    element('p', {}, element('b', {}, 'The rule. '), puzzle.rule),
    element('p', {}, element('b', {}, 'With the correct code. '), correctOutcome(puzzle, game)),
    element('div', { class: 'bar' },
      element('button', { 'data-press': 'v', 'aria-pressed': `${ui.showsCorrect}` }, ui.showsCorrect ? 'Back to the changed code' : 'Replay with correct code', keyHint('v')),
      element('button', { 'data-restart': '' }, 'Start again'),
      next && element('button', { 'data-puzzle': next.number, class: 'primary' }, 'Next puzzle')),
    element('p', { class: 'facts' }, puzzle.source),
  ];
  patch(by('task'), [
    element('p', { class: 'goal' }, `Goal: ${puzzle.goal}`),
    element('p', { class: 'facts' }, `Shortest known solution: ${counted(shortest, 'move')}.`, best && ` Yours: ${counted(best, 'move')}.`,
      best < shortest && ' That is a new record.'),
    ...((solvedAt && game.position > 0 && explanation) || task),
  ]);
}
