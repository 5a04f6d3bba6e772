/* global by, counted, element, isIntroduction, keyHint, nextStep, patch, showPrimer, ui */
/* exported puzzleNotes, revealedLabs, showPuzzle */
// A puzzle: its changed lines, its goal and hints, and afterwards its rule and what the correct code does.

const puzzleNotes = ({ number, name, goal, about, change, rule }) => [`Puzzle ${number}: ${name}. ${goal}`, about, change, rule].filter(Boolean);

function changedLines(change, showsCorrect) {
  const lines = change.split('\n').filter(Boolean);
  const indentation = Math.min(...lines.filter((line) => !line.startsWith('@@')).map((line) => line.slice(1).search(/\S|$/)));
  return lines.map((line) => {
    if (line.startsWith('@@')) {
      const legend = showsCorrect ? 'The correct lines (−) run now.' : 'Correct lines were removed (−), and faulty ones added (+).';
      return element('h2', {}, `The change, in ${line.split(' ').at(-1)} `, element('small', { class: 'facts' }, legend));
    }
    return element('code', { class: { '+': 'added', '-': 'removed' }[line[0]] }, `${line[0]} ${line.slice(1 + indentation)}`);
  });
}

/** The labs whose code the player has agreed to see. */
const revealedLabs = new Set();

/** The change is part of a lab's solution. After the introduction, it stays hidden until the player asks for it. */
function changePanel(puzzle, part) {
  const lab = `Lab ${part.match(/\d+/)[0]}`;
  if (isIntroduction(puzzle) || puzzle.best || revealedLabs.has(lab)) return changedLines(puzzle.change, ui.showsCorrect);
  return [
    element('h2', {}, 'Spoiler warning'),
    element('p', {}, `The puzzles on ${lab} show its common mistakes, and the correct code. If you want to solve that lab yourself, do it first.`),
    element('p', {}, element('button', { 'data-reveal': lab, class: 'primary' }, 'Show the change')),
  ];
}

function scoreText({ best, shortest }) {
  const known = `Shortest known solution: ${counted(shortest, 'move')}.`;
  if (!best) return known;
  if (best.usesRun) return `${known} Yours uses Run, which makes many moves at once, so it sets no record.`;
  return `${known} Yours: ${counted(best.moves, 'move')}.${best.moves < shortest ? ' That is a new record.' : ''}`;
}

/** What the same moves do to the correct code. */
function correctOutcome({ correctEnd: { steps, misfit, failure } }, game) {
  if (failure) return `The correct code fails too, with ${failure.kind}. Please report that.`;
  const first = steps.findIndex(({ digest }, index) => digest !== game.steps[index]?.digest);
  const difference = first < 0 ? '' : `Its messages, logs or results first differ at move ${first + 1}. `;
  return difference + (misfit ? `Move ${steps.length + 1} (${game.moves[steps.length]}) is impossible: ${misfit}` : 'After the same moves, no harm is done. Replay them to see what it does instead.');
}

let shownPuzzle;

function showPuzzle(game) {
  const { puzzle } = game;
  document.body.classList.toggle('puzzle', Boolean(puzzle));
  if (!puzzle) return;
  document.body.classList.toggle('introduction', isIntroduction(puzzle));
  by('run').classList.remove('primary');
  const { all, number, hints, hintsLeft, solvedAt } = puzzle;
  patch(by('puzzles'), all.map((each) => element('option', { value: each.number }, `${each.number}. ${each.name} (${each.topic})${each.isSolved ? ' ✓' : ''}`)));
  if (shownPuzzle !== number) {
    shownPuzzle = number;
    by('puzzles').value = number;
    showPrimer(puzzle, game.reply.start.lab);
  }
  patch(by('change'), changePanel(puzzle, game.reply.start.lab));
  const isGuided = isIntroduction(puzzle) && !game.reply.failure && !ui.showsCorrect;
  patch(by('advice'), [isGuided && element('span', {}, nextStep(game.reply.view))]);
  const isSolved = game.reply.failure?.isHarm && !ui.showsCorrect;
  patch(by('goal'), [element('span', {}, `Goal: ${puzzle.goal}`)]);
  patch(by('banner'), [element('span', {}, `Goal: ${puzzle.goal} `), isSolved && element('a', { href: '#failure' }, '✓ Solved')]);
  const next = all.find((each) => each.number > number);
  const task = [
    isIntroduction(puzzle) && element('p', {}, 'These servers run Raft with one faulty line. Find an order of events in which it does harm.'),
    element('p', {}, puzzle.about),
    hints.map((hint, index) => element('p', { class: 'hint' }, element('b', {}, `Hint ${index + 1}. `), hint)),
    element('div', { class: 'bar' }, hintsLeft > 0 && element('button', { 'data-press': 'n' }, `Hint (${hintsLeft} left)`, keyHint('n')),
      element('button', { 'data-restart': '' }, 'Start again'), element('button', { 'data-press': '?' }, 'How to play')),
    isIntroduction(puzzle) && element('p', { class: 'facts' }, "Puzzles show lines of the labs' solutions. The later ones ask before they do."),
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
    element('p', { class: 'facts' }, scoreText(puzzle)),
    ...((solvedAt && game.position > 0 && explanation) || task),
  ]);
}
