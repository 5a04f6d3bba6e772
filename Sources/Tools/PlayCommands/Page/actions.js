/* global by, capitalised, element, isIntroduction, keyHint, patch, ui */
/* exported offerControl, offerKeys, offersFor, showActions */
// The buttons of the selected machine or message. Each keeps its place, so that no other one moves under the pointer.

/** The key for each kind of move. */
const offerKeys = {
  deliver: 'd', drop: 'x', duplicate: 'y', hold: 'h', release: 'h', timer: 't', timeout: 'o', elect: 'e', crash: 'c', restart: 'c',
  pause: 'p', resume: 'p', ask: 'a',
};
const machineLabels = { timer: 'Wake a task', timeout: 'Time out', drop: 'Drop its messages' };
const wakeAdvice = 'Ends its earliest sleep. The task may just sleep again, so use Time out to start an election.';

const offersFor = (reply, target) => reply.offers.filter((offer) => offer.target === target);

/** A button for a move, in a form if the move has parameters. */
function offerControl({ move, kind, sentence, parameters = [], disabled, isSuggested }, label, key) {
  if (!parameters.length) {
    const title = kind === 'timer' ? wakeAdvice : sentence;
    return element('button', { 'data-key': key || move, 'data-move': move, title, disabled, class: isSuggested && 'primary' }, label, keyHint(key));
  }
  const fields = parameters.map(({ name, suggestion, choices }) => (choices.length
    ? element('select', { 'aria-label': name, title: name }, choices.map((choice) => element('option', { selected: choice === suggestion }, choice)))
    : element('input', { 'aria-label': name, title: name, value: suggestion, size: Math.max(suggestion.length, 3), required: true, pattern: '\\S+' })));
  const named = fields.map((field, place) => element('label', {}, element('small', {}, parameters[place].name), field));
  return element('form', { 'data-key': move, 'data-offer': move, 'data-kind': kind },
    element('button', { disabled }, label, keyHint(key)), fields.length > 1 ? named : fields);
}

function machineButtons({ isServer, role, term }, offers, puzzle) {
  const isSimple = isIntroduction(puzzle);
  const kinds = ['timeout', role && 'elect', 'drop', ...(isSimple ? [] : ['timer', isServer && 'crash', isServer && 'pause'])];
  return kinds.filter(Boolean).map((kind) => {
    // A move and its opposite share a key and a place.
    const offer = offers.find((each) => offerKeys[each.kind] === offerKeys[kind]) ?? { kind, disabled: true };
    const label = offer.sentence?.endsWith('heartbeats') ? 'Heartbeat' : machineLabels[kind] ?? capitalised(offer.kind);
    return offerControl({ ...offer, isSuggested: isSimple && kind === 'timeout' && term === 0 }, label, offerKeys[kind]);
  });
}

/** The operations that each machine has offered, by part and machine. They stay on the page while it is busy or down. */
const knownOperations = new Map();

function operationForms(owner, offers) {
  const current = offers.filter(({ kind }) => ['ask', 'clock'].includes(kind));
  if (current.length >= (knownOperations.get(owner)?.length ?? 0)) knownOperations.set(owner, current);
  return knownOperations.get(owner).map((offer, _, all) => offerControl(
    { ...offer, disabled: !current.some(({ move }) => move === offer.move) }, capitalised(offer.sentence),
    all.find(({ kind }) => kind === offer.kind) === offer && offerKeys[offer.kind]));
}

function showActions(reply, puzzle) {
  const machine = reply.view.machines.find(({ name }) => name === ui.selected);
  const offers = offersFor(reply, ui.selected);
  const buttons = machine ? machineButtons(machine, offers, puzzle)
    : offers.map((offer) => offerControl(offer, capitalised(offer.kind), offerKeys[offer.kind]));
  const ending = puzzle && reply.failure?.isHarm ? 'The puzzle is solved.' : 'The run has ended. Undo a move to go on.';
  patch(by('actions'), [
    element('h2', {}, `Moves for ${ui.selected ?? 'the selection'} `,
      element('small', { class: 'facts' }, reply.failure ? ending : 'Click a machine or message to select it.')),
    element('div', { class: 'buttons' }, buttons),
    machine && element('div', { class: 'operations' }, operationForms(`${reply.start.lab} ${machine.name}`, offers)),
  ]);
  if (document.activeElement === by('move')) patch(by('offers'), reply.offers.slice(0, 300).map(({ move }) => element('option', { value: move })));
}
