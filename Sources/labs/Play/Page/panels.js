/* global by, element, keyHint, patch, statusOf, termClass, ui */
/* exported offerKeys, offersFor, showActions, showMachines, showMessages, showMoves, showNotices */
// The panels around the drawing: machines and logs, messages, the allowed moves, and the moves made.

/** The key for each kind of move. */
const offerKeys = {
  deliver: 'd', drop: 'x', duplicate: 'y', hold: 'h', release: 'h', timer: 't', timeout: 'o', elect: 'e', crash: 'c', restart: 'c',
  pause: 'p', resume: 'p', ask: 'a',
};
const machineLabels = { timer: 'Next timer', timeout: 'Time out', drop: 'Drop its messages' };
const shownEntries = 10;
const shownMessages = 200;

const capitalised = (text) => text[0].toUpperCase() + text.slice(1);
const offersFor = (reply, target) => reply.offers.filter((offer) => offer.target === target);
const lastIndexOf = ({ log, firstIndex }) => (log ? firstIndex + log.length - 1 : 0);

function showMachines({ machines, operations, time }) {
  const last = Math.max(...machines.map(lastIndexOf), shownEntries);
  const indexes = machines.some(({ log }) => log) ? Array.from({ length: shownEntries }, (_, i) => last - shownEntries + 1 + i) : [];
  const heading = (text) => element('th', { scope: 'col' }, text);
  const head = element('tr', {}, element('th', { colspan: 2 }, element('h2', {}, indexes.length ? 'Servers and logs' : 'Machines')),
    heading(indexes.map((index) => element('i', {}, `${index}`))), heading('timers'));
  const rows = machines.map((machine) => {
    const { name, term, commitIndex, variables, timers } = machine;
    const operation = operations.findLast((each) => each.machine === name);
    const facts = [
      commitIndex !== undefined && `commitIndex ${commitIndex}`, machine.snapshotIndex && `snapshot ${machine.snapshotIndex}`,
      machine.log && lastIndexOf(machine) < indexes[0] - 1
        && `the log ends at ${lastIndexOf(machine)}${machine.log.at(-1) ? `, in term ${machine.log.at(-1)}` : ''}`,
      operation && `${operation.text} → ${operation.result ?? 'pending'}`, ...variables.map((each) => `${each.name} ${each.value}`),
    ].filter(Boolean).join(' · ');
    const due = timers.map((at) => (at <= time ? 'due' : `${Math.ceil((at - time) / 1e6)} ms`));
    return element('tbody', { 'data-key': name, class: `${statusOf(machine)} ${ui.selected === name ? 'selected' : ''}` },
      element('tr', {},
        element('th', { scope: 'row' },
          element('button', { 'data-mark': name, 'aria-pressed': `${ui.marked.has(name)}`, 'aria-label': `mark ${name}`, title: 'mark (m)', class: 'mark live' }),
          element('button', { 'data-select': name, 'aria-pressed': `${ui.selected === name}` }, name)),
        element('td', { class: 'role' }, [statusOf(machine), term !== undefined && `term ${term}`].filter(Boolean).join(', ')),
        element('td', { class: 'log' }, machine.log && indexes.map((index) => entryCell(machine, index))),
        element('td', { class: 'timers', title: due.join(', ') }, due[0], due.length > 1 && ` +${due.length - 1}`)),
      element('tr', {}, element('td', { colspan: 4, class: 'facts' }, element('div', { title: facts }, facts))));
  });
  patch(by('machines'), [element('thead', {}, head), rows]);
}

function entryCell({ log, firstIndex, commitIndex, snapshotIndex }, index) {
  const term = log[index - firstIndex];
  if (index <= snapshotIndex) return element('i', { class: 'snapshot', title: `index ${index} is in the snapshot` });
  if (term === undefined) return element('i');
  const state = index <= commitIndex ? 'committed' : 'uncommitted';
  return element('i', { class: `${state} ${termClass(term)}`, title: `index ${index}, term ${term}, ${state}` }, `${term}`);
}

/** A button for an allowed move, in a form if the move has parameters. */
function offerControl({ move, kind, sentence, parameters }, label, key) {
  if (!parameters.length) return element('button', { 'data-key': move, 'data-move': move, title: sentence }, label, keyHint(key));
  const fields = parameters.map(({ name, suggestion, choices }) => (choices.length
    ? element('select', { 'aria-label': name, title: name }, choices.map((choice) => element('option', { selected: choice === suggestion }, choice)))
    : element('input', { 'aria-label': name, title: name, value: suggestion, size: Math.max(suggestion.length, 3), required: true, pattern: '\\S+' })));
  return element('form', { 'data-key': move, 'data-offer': move, 'data-kind': kind }, element('button', {}, label, keyHint(key)), fields);
}

function showActions(reply) {
  const message = reply.view.messages.find(({ id }) => id === ui.selected);
  const offers = offersFor(reply, ui.selected);
  const controls = offers.map((offer) => {
    const label = ['ask', 'clock'].includes(offer.kind) ? offer.sentence : (!message && machineLabels[offer.kind]) || offer.kind;
    const isFirst = offers.find(({ kind }) => kind === offer.kind) === offer;
    return offerControl(offer, capitalised(label), isFirst && offerKeys[offer.kind]);
  });
  patch(by('actions'), [
    element('h2', {}, message ? `${message.rpc}${message.isReply ? ' reply' : ''}, ${message.from} → ${message.to}` : ui.selected),
    element('div', {}, controls, !controls.length && (reply.failure ? 'The run has failed. Undo a move to go on.' : 'No move is possible here.')),
  ]);
  if (document.activeElement === by('move')) patch(by('offers'), reply.offers.slice(0, 300).map(({ move }) => element('option', { value: move })));
}

function showMessages(reply) {
  const { messages } = reply.view;
  const marked = [...ui.marked].sort().join(', ');
  const button = (kind, key, label) => reply.offers.some((offer) => offer.kind === kind)
    && element('button', { 'data-key': kind, 'data-press': key }, label, keyHint(key));
  patch(by('network'), reply.failure ? [] : [
    element('h2', {}, `In flight: ${messages.length}`), button('settle', 's', marked ? `Deliver among ${marked}` : 'Deliver all'),
    button('partition', 'i', marked ? `Cut off ${marked}` : 'Partition'), button('heal', 'H', 'Heal'),
  ]);
  const rows = messages.filter(({ id }, index) => index < shownMessages || id === ui.selected).map(({ id, from, to, text, json, isHeld }) => (
    element('li', { 'data-key': id, class: id === ui.selected && 'selected' },
      element('button', { 'data-select': id, 'aria-pressed': `${id === ui.selected}` },
        element('span', {}, element('b', {}, `${from} → ${to} `), isHeld && element('em', {}, 'held '), text),
        id === ui.selected && text.includes('…') && element('code', {}, json)),
      offersFor(reply, id).filter(({ kind }) => ['deliver', 'drop'].includes(kind)).map((offer) => offerControl(offer, capitalised(offer.kind))))));
  const hint = messages.length > shownMessages ? `${messages.length - shownMessages} more are not listed.`
    : !messages.length && reply.offers.length && 'Nothing is in flight. Select a machine to see its moves, or press Run.';
  patch(by('messages'), reply.failure ? [] : [rows, hint && element('li', { class: 'facts' }, hint)]);
  patch(by('failure'), reply.failure ? [
    element('h2', {}, `✗ ${reply.failure.kind}`), element('pre', { tabindex: 0 }, reportLines(reply.failure.report))] : []);
}

/** The report is wrapped for a terminal, so each field's lines are joined for the browser to wrap. */
const reportLines = (report) => report.replace(/\n {15}(?=\S)/g, ' ').split('\n')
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

function showNotices({ isBuilding, buildErrors, comparison, firstDifference, outlook, reply, moves, position }) {
  const notice = (key, style, ...children) => element('div', { 'data-key': key, class: style }, ...children);
  patch(by('notices'), [
    ui.problem && notice('problem', 'bad', ui.problem),
    reply.start.test && !moves.length && !reply.failure && notice('start', '', `The test's script stops here, and you take over. ${outlook ?? ''}`),
    isBuilding && notice('building', '', 'Your code has changed. Rebuilding…'),
    !isBuilding && buildErrors && notice('errors', 'bad', 'The build failed, so the previous code is still running.', element('pre', { tabindex: 0 }, buildErrors)),
    !isBuilding && comparison && notice('comparison', '', `${comparison} `,
      firstDifference !== undefined && element('button', { 'data-go': firstDifference }, 'Go there')),
    reply.misfit && notice('misfit', 'bad', `Move ${position + 1} (${moves[position]}) does not fit this code: ${reply.misfit}`),
  ]);
}
