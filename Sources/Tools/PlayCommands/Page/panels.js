/* global by, capitalised, element, keyHint, messageText, offerControl, offersFor, patch, readable, ui */
/* exported showMessages, showMoves, showNotices */
// The panels around the drawing: messages, the failure, notices, and the moves made.

const shownMessages = 200;

function showMessages(reply, puzzle) {
  const isListed = ({ id, from, to }) => id === ui.selected || (ui.marked.size > 1 ? [from, to].every((name) => ui.marked.has(name))
    : !ui.marked.size || ui.marked.has(from) || ui.marked.has(to));
  const [total, messages] = [reply.view.messages.length, reply.view.messages.filter(isListed)];
  const marked = [...ui.marked].sort().join(', ');
  const button = (kind, key, label) => reply.offers.some((offer) => offer.kind === kind)
    && element('button', { 'data-key': kind, 'data-press': key }, label, keyHint(key));
  patch(by('network'), reply.failure ? [] : [
    element('h2', {}, `In flight: ${messages.length < total ? `${messages.length} of ` : ''}${total}`), button('settle', 's', marked ? `Deliver among ${marked}` : 'Deliver all'),
    button('partition', 'i', marked ? `Cut off ${marked}` : 'Partition'), button('heal', 'H', 'Heal'),
  ]);
  const rows = messages.filter(({ id }, index) => index < shownMessages || id === ui.selected).map(({ id, from, to, text, json, isHeld }) => (
    element('li', { 'data-key': id, class: id === ui.selected && 'selected' },
      element('button', { 'data-select': id, 'aria-pressed': `${id === ui.selected}` },
        element('span', {}, element('b', {}, `${from} → ${to} `), isHeld && element('em', {}, 'held '), messageText(id, text)),
        id === ui.selected && text.includes('…') && element('code', {}, json)),
      offersFor(reply, id).filter(({ kind }) => ['deliver', 'drop'].includes(kind)).map((offer) => offerControl(offer, capitalised(offer.kind))))));
  const hint = messages.length > shownMessages ? `${messages.length - shownMessages} more are not listed.`
    : !total && reply.offers.length && 'Nothing is in flight. Select a machine to see its moves.';
  patch(by('messages'), reply.failure ? [] : [rows, hint && element('li', { class: 'facts' }, hint)]);
  showFailure(reply.failure, puzzle);
}

const harms = { incompleteLeader: 'a leader lacks a committed entry', commitMismatch: 'two different entries are committed at one index' };
const inWords = (kind) => harms[kind] ?? kind.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);

function showFailure(failure, puzzle) {
  by('failure').classList.toggle('solved', Boolean(puzzle && failure?.isHarm));
  if (!failure) return patch(by('failure'), []);
  if (!puzzle) {
    return patch(by('failure'), [element('h2', {}, `✗ ${failure.kind}`), element('pre', { tabindex: 0 }, reportLines(failure.report))]);
  }
  return patch(by('failure'), [
    element('h2', {}, failure.isHarm ? `✓ Solved: ${inWords(failure.kind)}` : `✗ Not solved: ${inWords(failure.kind)}`),
    element('div', { class: 'outcome', tabindex: 0 }, element('p', {}, capitalised(readable(failure.message ?? failure.report))),
      failure.story?.steps.length > 0 && [element('b', {}, 'How it happened'), element('ol', { start: failure.story.start },
        failure.story.steps.map(({ text, isMistake }) => element('li', { class: isMistake && 'mistake' }, text)))],
      !failure.isHarm && element('p', {}, 'A server stopped before any harm was done. Undo a move, and find a way that it does not notice.')),
  ]);
}

/** The report is wrapped for a terminal, so each field's lines are joined for the browser to wrap. */
const reportLines = (report) => readable(report).replace(/\n {15}(?=\S)/g, ' ').split('\n')
  .map((line) => element('div', { class: /^ {2}\w+: /.test(line) && 'field' }, `${line}\n`));

/** Touches only the rows that change, because a game can have thousands. */
function showMoves({ moves, steps, position, firstDifference }) {
  const list = by('moves');
  while (list.children.length > moves.length + 1) list.lastChild.remove();
  ['', ...moves].forEach((move, number) => {
    const text = number ? steps[number - 1]?.sentence ?? move : 'Start';
    const style = `${number > position ? 'undone' : ''} ${number === firstDifference ? 'differs' : ''}`;
    const row = list.children[number] ?? list.appendChild(element('li'));
    const contents = `${move} ${text} ${style} ${number === position}`;
    if (row.contents === contents) return;
    Object.assign(row, { contents, className: style });
    // The list is one stop for Tab, and the arrow keys move within it.
    patch(row, [element('button', { 'data-go': number, title: move, 'aria-current': number === position && 'step', tabindex: number === position ? 0 : -1 },
      element('b', {}, `${number}`), text)]);
  });
  if (!ui.isRunning) patch(by('spoken'), [element('span', {}, steps[position - 1]?.sentence)]);
}

function showNotices({ isBuilding, buildErrors, comparison, firstDifference, outlook, reply, moves, position, puzzle }) {
  const servers = reply.view.machines.filter(({ isServer }) => isServer);
  const isUnwritten = !position && !reply.failure && !reply.start.test && !reply.view.messages.length && servers.length > 0
    && servers.every(({ role, timers }) => role && role !== 'leader' && !timers.length);
  const notice = (key, style, ...children) => element('div', { 'data-key': key, class: style }, ...children);
  patch(by('notices'), [
    ui.problem && notice('problem', 'bad', ui.problem),
    reply.start.test && !moves.length && !reply.failure && notice('start', '', `The test's script stops here, and you take over. ${outlook ?? ''}`),
    puzzle?.problem && notice('progress', 'bad', puzzle.problem),
    ui.showsCorrect && notice('correct', '', `This is the correct code. ${puzzle.correct.misfit ? '' : 'Yellow marks what differs from the changed code. '}Undo and Redo step through your moves.`),
    ui.showsCorrect && puzzle.correct.misfit && notice('stop', '', `It stops before move ${puzzle.correct.steps.length + 1}: ${puzzle.correct.misfit}`),
    isUnwritten && notice('unwritten', 'bad', 'Your Raft is not written yet: no server has an election timer, so nothing can happen. '
      + 'Write the election of Lab 2A, and this page will rebuild when you save. labs puzzles needs no code.'),
    isBuilding && notice('building', '', 'Your code has changed. Rebuilding…'),
    !isBuilding && buildErrors && notice('errors', 'bad', 'The build failed, so the previous code is still running.', element('pre', { tabindex: 0 }, buildErrors)),
    !isBuilding && comparison && notice('comparison', '', `${comparison} `,
      firstDifference !== undefined && element('button', { 'data-go': firstDifference }, 'Go there')),
    reply.misfit && notice('misfit', 'bad', `Move ${position + 1} (${moves[position]}) does not fit this code: ${reply.misfit}`),
  ]);
}
