// What a reader does: steps, jumps, zoom, filters, search, links to events.

const by = (id) => document.getElementById(id);
/** Whether one comes to an event by steps: of the set-up only to one. */
const isShown = (event) => (!event.isSetUp || event === setUp)
  && !view.hidden.has(rpcOf(event)) && !view.hidden.has(event.kind);

/** The events that are shown of one moment: in the picture they lie on each other. */
function momentOf(event) {
  let first = event.i;
  while (run.events[first - 1]?.t === event.t) first--;
  const after = run.events.findIndex((other) => other.i > event.i && other.t !== event.t);
  return run.events.slice(first, after < 0 ? undefined : after).filter(isShown);
}

/** The share of the chart at which the selected event stays when it would leave the view. */
function select(event, { isCentred = false } = {}) {
  if (!event) return;
  if (event.isSetUp) event = setUp;
  view.selected = event;
  view.isLaneSought = true;
  if (view.past) view.past = causalPast(event);
  const span = view.to - view.from;
  const place = placeOf(event.t);
  if (isCentred || place < view.from + span * 0.05 || place > view.to - span * 0.02) {
    view.from = place - span * 0.7;
    view.to = view.from + span;
  }
  history.replaceState(null, '', `#e${event.i}${view.past ? '-past' : ''}`);
  refresh();
}

/** Scrolls to the lane of an event that was just selected, if it is out of sight: there may be many clients. */
function seekLane() {
  if (!view.isLaneSought) return;
  view.isLaneSought = false;
  scrollToLane(heightOf(view.selected.on) ?? heightOf(run.verdict.failure?.on?.[0]));
}

function scrollToLane(height) {
  const frame = by('lanes');
  const isInSight = height - 20 > frame.scrollTop && height + 20 < frame.scrollTop + frame.clientHeight;
  if (height !== undefined && !isInSight) frame.scrollTop = height - frame.clientHeight / 2;
}

/** The next event that is shown, forward or back; of one machine if it is named. */
function step(direction, name) {
  for (let number = (view.selected?.i ?? -1) + direction; run.events[number]; number += direction) {
    const event = run.events[number];
    if (isShown(event) && (name === undefined || event.on === name)) return select(event);
  }
}

function zoom(factor, centre) {
  const isSelectedSeen = view.selected && isSeen(view.selected.t, view.selected.t);
  centre ??= isSelectedSeen ? placeOf(view.selected.t) : (view.from + view.to) / 2;
  const span = Math.min(Math.max((view.to - view.from) * factor, 2e3), Math.max(placeOf(end), 1) * 1.1);
  const share = (centre - view.from) / (view.to - view.from);
  view.from = centre - span * share;
  view.to = view.from + span;
  refresh();
}

function showAll() {
  const last = Math.max(placeOf(end), 1);
  [view.from, view.to] = [-last * 0.01, last * 1.02];
  refresh();
}

/** Shows a period, with room for labels after it. */
function showPeriod(from, to) {
  const span = Math.max(placeOf(to) - placeOf(from), 2e6);
  [view.from, view.to] = [placeOf(to) - span * 1.07, placeOf(to) + span * 0.22];
}

/** Shows the violation with its causes, or the end of the run, and nothing is pale. */
function showEnd() {
  view.past = undefined;
  showPeriod(firstView?.lastPart ?? run.events.at(-40)?.t ?? 0, firstView?.to ?? end);
  select(lastEvent);
}

/** Shows since when something was wrong, with what led there and what followed; the end if it was noticed at once. */
function showBeginning() {
  const { since } = run.verdict.failure ?? {};
  if (!isTime(since)) return showEnd();
  view.past = undefined;
  const { events, concerned } = eventsUntil(since);
  const following = eventsUntil(end).concerned[concerned.length + 30]?.t ?? end;
  const place = placeOf(since);
  const span = Math.max(placeOf(following) - place, 5e6) * 1.1;
  [view.from, view.to] = [place - span * 0.5, place + span];
  // Of what happened at once, the change from which the rest follows.
  const last = events.at(-1);
  select(events.find((event) => event.t === last.t && event.kind === 'state') ?? last);
}

function jumpToCause() {
  const [cause] = causesOf(view.selected ?? {});
  if (!cause) return;
  view.past ??= new Map();
  select(cause);
}

/** Shows quiet time shortened, or all time alike. */
function toggleScale() {
  const [from, to] = [timeOf(view.from), timeOf(view.to)];
  isShortened = !isShortened;
  [view.from, view.to] = [placeOf(from), placeOf(to)];
  refresh();
}

function togglePast() {
  view.past = view.past || !view.selected ? undefined : causalPast(view.selected);
  refresh();
}

/** Lists all events of the selected moment, or no longer. */
function toggleMoment() {
  view.isMomentOpen = !view.isMomentOpen;
  refresh();
}

// --- Search

/** The text that was last looked for, and the events whose sentences hold it. */
let matches = { text: '', events: [] };

/** Selects the next match, forward or back, and says which of them it is. */
function search(direction) {
  const text = by('search').value.trim().toLowerCase();
  if (!text) return;
  // Of a new text the selected event may be the first match.
  const isNew = text !== matches.text;
  if (isNew) matches = { text, events: run.events.filter((event) => sentence(event).toLowerCase().includes(text)) };
  const { events } = matches;
  const start = (view.selected?.i ?? -1) - (isNew ? direction : 0);
  const next = direction > 0 ? events.find((event) => event.i > start) ?? events[0]
    : events.findLast((event) => event.i < start) ?? events.at(-1);
  by('found').textContent = next ? `${events.indexOf(next) + 1} of ${events.length}` : 'nothing found';
  select(next);
}

/** Lets the reader type what to look for, over what was looked for before. */
function beginSearch() {
  by('search').focus();
  by('search').select();
}

/** What keys do in the search field. Afterwards they are the picture's again. */
function typeInSearch(event) {
  if (event.key !== 'Enter' && event.key !== 'Escape') return;
  // Escape would empty the field, and `n` goes on with what is in it.
  event.preventDefault();
  if (event.key === 'Enter') search(event.shiftKey ? -1 : 1);
  canvas.focus({ preventScroll: true });
}

// --- Pointer

function targetAt(left, top) {
  const boxes = targets.filter((target) => target.left <= left && left <= target.right && target.top <= top && top <= target.bottom);
  if (boxes.length) return boxes.at(-1);
  let [nearest, distance] = [undefined, 6];
  for (const target of targets) {
    if (!target.line) continue;
    const [fromX, fromY, toX, toY] = target.line;
    const length = (toX - fromX) ** 2 + (toY - fromY) ** 2 || 1;
    const share = Math.max(0, Math.min(1, ((left - fromX) * (toX - fromX) + (top - fromY) * (toY - fromY)) / length));
    const away = Math.hypot(left - fromX - share * (toX - fromX), top - fromY - share * (toY - fromY));
    if (away < distance) [nearest, distance] = [{ ...target, share }, away];
  }
  return nearest;
}

/** The event of a lane next to a time. */
function eventNear(time, top) {
  const lane = shown.find((each) => each.top <= top && top < each.top + each.height);
  const events = (lane?.machines.flatMap((on) => on.events) ?? run.events).filter(isShown);
  return events.reduce((best, event) => (Math.abs(event.t - time) < Math.abs((best?.t ?? Infinity) - time) ? event : best), undefined);
}

function click(left, top) {
  const target = targetAt(left, top);
  if (target?.group) return toggleGroup(target.group);
  if (target?.arrival) return select(target.share > 0.5 ? target.arrival : target.event);
  select(target?.event ?? eventNear(timeOf(placeAt(left)), top));
}

function toggleGroup(group) {
  if (!opened.delete(group)) opened.add(group);
  refresh();
}

let drag;
canvas.addEventListener('pointerdown', (event) => {
  drag = { left: event.offsetX, from: view.from, to: view.to, hasMoved: false };
  canvas.setPointerCapture(event.pointerId);
});
canvas.addEventListener('pointermove', (event) => {
  if (!drag) {
    const target = targetAt(event.offsetX, event.offsetY);
    canvas.title = target?.event ? sentence(target.event) : '';
    return;
  }
  const way = ((drag.left - event.offsetX) / (canvas.clientWidth - gutter())) * (drag.to - drag.from);
  if (Math.abs(drag.left - event.offsetX) > 3) drag.hasMoved = true;
  if (!drag.hasMoved) return;
  [view.from, view.to] = [drag.from + way, drag.to + way];
  refresh();
});
canvas.addEventListener('pointerup', (event) => {
  if (drag && !drag.hasMoved) click(event.offsetX, event.offsetY);
  drag = undefined;
});
canvas.addEventListener('wheel', (event) => {
  if (!event.ctrlKey && !event.metaKey && !event.altKey && !event.deltaX) return;
  event.preventDefault();
  if (event.deltaX) {
    const way = (event.deltaX / canvas.clientWidth) * (view.to - view.from);
    [view.from, view.to] = [view.from + way, view.to + way];
    return refresh();
  }
  zoom(event.deltaY > 0 ? 1.25 : 0.8, placeAt(event.offsetX));
}, { passive: false });

for (const place of [by('lanes'), document]) place.addEventListener('scroll', () => requestAnimationFrame(draw), { passive: true });

// --- Keyboard

const keys = {
  ArrowRight: (event) => step(1, event.shiftKey ? view.selected?.on : undefined),
  ArrowLeft: (event) => step(-1, event.shiftKey ? view.selected?.on : undefined),
  '+': () => zoom(0.5), '=': () => zoom(0.5), '-': () => zoom(2), 0: showAll, b: showBeginning, v: showEnd,
  c: jumpToCause, p: togglePast,
  t: toggleScale, o: toggleMoment,
  Home: () => select(run.events[0]), End: () => select(run.events.at(-1)),
  g: () => {
    if (opened.size) opened.clear(); else for (const group of groups) opened.add(group);
    refresh();
  },
  G: () => toggleGroup(machine(view.selected?.on).group),
  n: () => search(1), N: () => search(-1), '/': beginSearch, '?': () => by('help').showModal(),
};

addEventListener('keydown', (event) => {
  if (event.ctrlKey || event.metaKey || event.altKey) return;
  if (event.target === by('search')) return typeInSearch(event);
  if (!keys[event.key] || by('help').open) return;
  event.preventDefault();
  keys[event.key](event);
});
