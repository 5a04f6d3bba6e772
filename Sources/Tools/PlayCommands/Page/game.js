/* global by, drawCluster, element, isIntroduction, keyHint, patch, reveal, showActions, showLesson, showMachines, showMessages, showMoves,
  showNotices, showPuzzle, showTimeline, storyOf */
/* exported enqueue, game, go, move, post, recording, render, start, toggleRun, ui, update */
// The state of the page, and where it comes from: the server, or the recording in a saved page.

const recording = JSON.parse(by('recording').textContent);
/** `Game.State` of the server. */
let game;
const ui = { selected: undefined, marked: new Set(), problem: undefined, isRunning: false, showsCorrect: false, previous: undefined };

// --- Requests

let queue = Promise.resolve();

/** Runs an action after all earlier ones, so that a key acts on the result of the key before it. */
function enqueue(action) {
  queue = queue.then(action).catch((error) => {
    Object.assign(ui, { problem: error.message, isRunning: false });
    if (game) render(); else by('notices').textContent = error.message;
  });
  return queue;
}

const stopped = 'The server does not answer. If you have started it again, open the new address that it printed.';

async function post(path, body = {}) {
  // Lab code that hangs is stopped only after several seconds.
  const timer = setTimeout(() => { by('waiting').hidden = false; }, 2000);
  try {
    const response = await fetch(path, { method: 'POST', body: JSON.stringify(body) }).catch(() => { throw new Error(stopped); });
    const text = await response.text();
    if (!response.ok) throw Object.assign(new Error(text), { status: response.status });
    return text;
  } finally {
    clearTimeout(timer);
    by('waiting').hidden = true;
  }
}

async function update(path, body) {
  const state = JSON.parse(await post(path, body));
  if (state?.puzzle && state.reply.failure?.isHarm) state.reply.failure.story = storyOf(await post('record'));
  if (state || ui.problem === stopped) show(state ?? game);
}

function move(...moves) {
  if (ui.showsCorrect) throw new Error('The correct code only repeats your moves. Go back to the changed code to make new ones.');
  return update('move', { moves });
}

function go(position) {
  ui.isRunning = false;
  if (position < 0 || position > (recording ?? game).moves.length) return render();
  if (!recording) return update('go', { position });
  const { moves, reply } = recording;
  const [view, failure] = [reply.views?.[position] ?? reply.view, position === moves.length ? reply.failure : undefined];
  return show({ moves, steps: reply.steps, position, reply: { start: reply.start, view, failure, offers: [] } });
}

// --- Running

let runs = 0;

/** Lets virtual time pass in slices, which the server joins into one move. */
async function toggleRun() {
  if (isIntroduction(game.puzzle)) throw new Error('This puzzle has no Run, which would make the moves for you. Use Time out and Deliver.');
  Object.assign(ui, { isRunning: !ui.isRunning, showsCorrect: false });
  render();
  const run = ++runs;
  let [last, owed, ownRevision] = [performance.now(), 0, undefined];
  const slice = async () => {
    if (!ui.isRunning || run !== runs) return;
    // A slow machine or a hidden tab slows the run down, instead of making it jump.
    owed += Math.min(performance.now() - last, 200) * by('speed').value;
    last = performance.now();
    if (owed >= 1) {
      const request = { moves: [`run ${Math.floor(owed)}`], continuesRun: game.revision === ownRevision };
      [owed, ownRevision] = [owed % 1, game.revision + 1];
      await update('move', request);
    }
    setTimeout(() => enqueue(slice), 40);
  };
  await slice();
}

// --- Showing

/** The views that have been shown, by position. */
const seenViews = [];

/** The view before the last move, or before the last few if they were made at once. */
function previousView({ position, steps, reply, puzzle }) {
  if (recording) return recording.reply.views?.[position - 1];
  const keyAt = (number) => `${puzzle?.number} ${reply.startDigest} ${steps[number - 1]?.digest}`;
  seenViews[position] = { key: keyAt(position), view: reply.view };
  return [position - 1, game?.position].map((number) => number < position && seenViews[number]?.key === keyAt(number) && seenViews[number].view)
    .find(Boolean);
}

function show(state) {
  if (state.puzzle?.number !== game?.puzzle?.number) {
    Object.assign(ui, { selected: undefined, marked: new Set(), isRunning: false, showsCorrect: false });
  }
  // A hint, for one, leaves the cluster as it is.
  if (recording || state.revision !== game?.revision) ui.previous = previousView(state);
  if (!state.puzzle?.correct) ui.showsCorrect = false;
  const { machines, messages } = state.reply.view;
  const names = [...messages.map(({ id }) => id), ...machines.map(({ name }) => name)];
  if (!names.includes(ui.selected)) {
    // The next message takes the place of one that is gone, so that one key can be pressed repeatedly.
    const index = game?.reply.view.messages.findIndex(({ id }) => id === ui.selected);
    ui.selected = messages[index]?.id ?? (game && messages[0]?.id) ?? machines[0]?.name;
  }
  if (state.reply.failure || state.isBuilding) ui.isRunning = false;
  [game, ui.problem] = [state, undefined];
  render();
  reveal(by('moves').querySelector('[aria-current]'));
  reveal(by('messages').querySelector('.selected') ?? by('messages').lastElementChild);
  reveal(by('guidance').querySelector('li:not(.done)'));
  reveal(by('machines').querySelector('tbody.guilty'));
  timeline.isStale = !recording;
  refreshTimeline();
}

function render() {
  const focused = document.activeElement;
  const { lab, test, seed } = game.reply.start;
  const { puzzle } = game;
  const name = recording?.name ?? test?.split('/').at(-1) ?? (puzzle ? `Puzzle ${puzzle.number}: ${puzzle.name}` : lab);
  document.title = `${name} · labs play`;
  patch(by('title'), [element('span', {}, name), !puzzle && element('small', {}, ` seed ${seed}`)]);
  const reply = ui.showsCorrect ? { ...puzzle.correct, offers: [] } : game.reply;
  by('clock').textContent = `${(reply.view.time / 1e9).toFixed(3)} s`;
  patch(by('run'), [element('span', {}, ui.isRunning ? '❚❚ Pause' : '▶ Run'), keyHint('r')]);
  by('undo').setAttribute('aria-disabled', game.position === 0);
  by('redo').setAttribute('aria-disabled', game.position === game.moves.length);
  drawCluster(reply.view);
  showMachines(reply.view, ui.showsCorrect ? !reply.misfit && game.reply.view || undefined : ui.previous, reply.failure, isIntroduction(puzzle));
  for (const panel of [showActions, showMessages]) panel(reply, puzzle);
  for (const panel of [showMoves, showNotices, showLesson, showPuzzle]) panel(game);
  if (by('moves').contains(focused)) by('moves').querySelector('[aria-current]').focus({ preventScroll: true });
  else if (!focused.isConnected) by('messages').focus({ preventScroll: true });
}

const timeline = { isStale: false, isInSight: false, timer: undefined };

/** The timeline takes longer than a move, so it follows only while it is in sight: after a move, and once a second in a run. */
function refreshTimeline() {
  if (!timeline.isStale || !timeline.isInSight || (ui.isRunning && timeline.timer)) return;
  clearTimeout(timeline.timer);
  timeline.timer = setTimeout(() => enqueue(async () => {
    Object.assign(timeline, { isStale: false, timer: undefined });
    // A build may have begun, and the timeline follows when it ends.
    const html = await post('timeline').catch((error) => { if (error.status !== 422) throw error; });
    if (html) showTimeline(html);
  }), ui.isRunning ? 1000 : 150);
}

new IntersectionObserver((entries) => {
  timeline.isInSight = entries.at(-1).isIntersecting;
  refreshTimeline();
}, { rootMargin: '-20px' }).observe(by('timeline'));

async function start() {
  if (recording) {
    document.body.classList.add('recorded');
    go(0);
    showTimeline(recording.timeline);
    return;
  }
  // The server changes the game when the solution is edited, and so can another tab.
  await enqueue(() => update('state', { revision: game?.revision ?? -1 }));
  setTimeout(start, 400);
}
