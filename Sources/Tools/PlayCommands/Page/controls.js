/* global by, canonicalMove, chooseLesson, enqueue, game, go, lessonNotes, move, nextLessonStep, offerKeys, offersFor, post, puzzleNotes, recording,
  render, reveal, revealedLabs, start, toggleRun, ui, update */
// What clicks and keys do.

function select(target) {
  ui.selected = target ?? ui.selected;
  render();
  reveal(document.querySelector('#middle .selected'));
}

function selectMessage(direction) {
  const { messages } = game.reply.view;
  const index = messages.findIndex(({ id }) => id === ui.selected);
  select(messages.at(index < 0 ? Math.min(direction, 0) : (index + direction) % messages.length)?.id);
}

function toggleMark(name) {
  if (!ui.marked.delete(name) && game.reply.view.machines.some((machine) => machine.name === name)) ui.marked.add(name);
  render();
}

/** Makes a move about the marked machines, and clears the marks. */
async function moveMarked(kind, separator) {
  if (kind === 'partition' && !ui.marked.size) throw new Error('Mark the machines of one side first, with their boxes or with m.');
  await move(`${kind} ${[...ui.marked].sort().join(separator)}`.trim());
  ui.marked.clear();
  render();
}

/** Makes an offered move with the words in its form. */
async function submitOffer(form) {
  await move([form.dataset.offer, ...[...form.querySelectorAll('input, select')].map(({ value }) => value)].join(' '));
  form.reset();
}

function makeOffered(key) {
  const offer = offersFor(game.reply, ui.selected).find(({ kind }) => offerKeys[kind] === key);
  if (!offer) throw new Error(`The key ${key} makes no move for ${ui.selected} now.`);
  return offer.parameters.length ? submitOffer(by('actions').querySelector(`[data-kind=${offer.kind}]`)) : move(offer.move);
}

function openSave() {
  ui.isRunning = false;
  render();
  showSaved('');
  by('saving').querySelector('[value=test]').disabled = Boolean(game.reply.start.test);
  by('saving').querySelector('[value=test]').parentNode.hidden = Boolean(game.puzzle);
  by('save').showModal();
}

function showSaved(text, canReplace = false) {
  by('saved').textContent = text;
  by('replace').hidden = !canReplace;
}

async function save(replaces) {
  const { form, name, points } = Object.fromEntries(new FormData(by('saving')));
  showSaved('Saving…');
  const notes = game.puzzle ? puzzleNotes(game.puzzle) : lessonNotes();
  await post('save', { form, name, points: Number(points), replaces, notes }).then(showSaved, (error) => showSaved(error.message, error.status === 409));
}

async function giveHint() {
  await update('hint');
  reveal(by('task').querySelector('.bar'));
}

function toggleCorrect() {
  ui.showsCorrect = !ui.showsCorrect && Boolean(game.puzzle?.correct);
  render();
}

async function openPuzzle(number) {
  await update('puzzle', { number: Number(number) });
  by('task').scrollTop = 0;
}

function openHelp() {
  by('help').showModal();
  by('help').focus();
  by('help').scrollTop = 0;
}

const undo = () => go(game.position - 1);
const redo = () => go(game.position + 1);
const keys = {
  u: undo, U: redo, ArrowLeft: undo, ArrowRight: redo, j: () => selectMessage(1), k: () => selectMessage(-1),
  '?': openHelp,
  ...Object.fromEntries([...'0123456789'].map((digit) => [digit, () => select(game.reply.view.machines[digit]?.name)])),
  ...(recording ? {} : {
    n: () => (game.puzzle ? giveHint() : nextLessonStep()), v: toggleCorrect,
    r: toggleRun, w: openSave, l: () => by('lesson').focus(), ':': () => by('move').focus(), H: () => move('heal'),
    m: () => toggleMark(ui.selected), s: () => moveMarked('settle', ' '), i: () => moveMarked('partition', ','),
    ...Object.fromEntries(Object.values(offerKeys).map((key) => [key, () => makeOffered(key)])),
  }),
};

addEventListener('keydown', (event) => {
  if (event.ctrlKey || event.metaKey || event.altKey || document.querySelector('dialog[open]')) return;
  if (event.key === 'Escape') event.target.blur();
  if (event.target.matches('main input') || (event.key.startsWith('Arrow') && event.target.matches('select, pre'))) return;
  const action = keys[event.key] ?? (by('moves').contains(event.target) && { ArrowUp: undo, ArrowDown: redo }[event.key]);
  if (!action) return;
  event.preventDefault();
  // A field takes the focus at once, because the next keys are meant for it.
  if ([':', 'l'].includes(event.key)) action(); else enqueue(action);
});

addEventListener('click', (event) => {
  const data = event.target.closest('button, [data-select]')?.dataset ?? {};
  if (data.select) enqueue(() => (event.shiftKey ? toggleMark : select)(data.select));
  if (data.mark) enqueue(() => toggleMark(data.mark));
  if (data.move) enqueue(() => move(data.move));
  if (data.go) enqueue(() => go(Number(data.go)));
  if ('restart' in data) enqueue(() => { ui.showsCorrect = false; return go(0); });
  if (data.puzzle) enqueue(() => openPuzzle(data.puzzle));
  if (data.reveal) enqueue(() => { revealedLabs.add(data.reveal); render(); });
  if (data.press) enqueue(keys[data.press]);
  if ('close' in data) event.target.closest('dialog').close();
});

addEventListener('submit', (event) => {
  event.preventDefault();
  if (event.target === by('saving')) return enqueue(() => save(event.submitter === by('replace')));
  if (event.target === by('menu')) return enqueue(() => openPuzzle(by('puzzles').value));
  if (event.target !== by('typed')) return enqueue(() => submitOffer(event.target));
  const typed = by('move').value.trim().replace(/\s+/g, ' ');
  by('typed').reset();
  const moves = typed.split(';').map((each) => each.trim()).filter(Boolean);
  // A move that is refused comes back for correction.
  return enqueue(() => move(...moves.map((each) => canonicalMove(each, game.reply))).catch((error) => { by('move').value ||= typed; throw error; }));
});

// Agreeing to replace one file must not replace another.
by('saving').addEventListener('input', () => showSaved(''));
by('lesson').addEventListener('change', () => enqueue(chooseLesson));
by('move').addEventListener('focus', render);
start();
