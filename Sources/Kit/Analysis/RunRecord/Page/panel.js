// The words around the picture: what was wrong, and the selected event with its causes.

/** An element with text, so that nothing of a run is taken for markup. */
function element(name, { text, style, title } = {}, ...children) {
  const made = document.createElement(name);
  if (text !== undefined) made.textContent = text;
  if (style) made.className = style;
  if (title) made.title = title;
  made.append(...children.filter(Boolean));
  return made;
}

function link(event, text = `${seconds(event.t)}  ${sentence(event)}`) {
  const made = element('a', { text });
  made.href = `#e${event.i}`;
  return made;
}

// --- The head

function showHead() {
  // The page of a check-off has its own words around this one, and must not explain the run.
  if (run.header.isExercise) {
    document.body.className = 'exercise';
    // It is in a frame, whose links would otherwise lead to that page.
    document.head.append(Object.assign(element('base'), { href: 'about:srcdoc' }));
    new ResizeObserver(() => { window.frameElement?.style.setProperty('height', `${document.body.offsetHeight + 2}px`); }).observe(document.body);
    by('end').textContent = 'end';
    by('beginning').hidden = true;
    by('failure').append(element('div', { style: 'causes' }, ...causeList().filter(Boolean)));
    return;
  }
  const { test = 'a run', seed = '', options = '', replay = '' } = run.header;
  const { passed, failure } = run.verdict;
  const name = test.split('/').at(-1);
  document.title = `${name}, seed ${seed}`;
  by('title').replaceChildren(`${name} `, element('small', { text: `seed ${seed}` }),
    element('span', { text: failure ? `✗ ${failure.kind}` : passed ? '✓ passed' : 'not finished', style: failure ? 'bad' : 'good' }));
  by('options').textContent = options;
  by('replay').textContent = replay;
  by('replay').title = replay;
  by('end').textContent = failure ? 'violation' : 'end';
  by('beginning').hidden = !isTime(failure?.since);
  if (!failure) return;
  const steps = causeList().filter(Boolean);
  by('failure').append(element('div', { style: 'words' }, ...aboutFailure(failure)));
  if (steps.length) by('failure').append(element('div', { style: 'causes' }, ...steps));
}

/** What was wrong, and what to ask; then what else there is to say of it. */
function aboutFailure(failure) {
  const { section, paper, term, index, question, hints = [], picture = [] } = failure;
  const stall = run.verdict.conformance?.stall ?? [];
  // Long messages go on with what all servers were doing. A short first sentence may not name the problem yet.
  const [, first, rest] = (failure.message ?? '').match(/^(.{60,}?\.)\s+(?=[A-Z])(.*)$/s) ?? ['', failure.message];
  const facts = [
    section && `${/^\d/.test(section) ? 'section ' : ''}${section} of ${paper}`, term && `term ${term}`, index && `index ${index}`,
    isTime(failure.since) ? `began at ${seconds(failure.since)}, detected at ${seconds(failure.t)}` : `at ${seconds(failure.t)}`,
  ];
  return [
    element('p', { text: `Problem: ${first ?? failure.kind}`, style: 'message' }),
    ...departures.flatMap(({ event, fact, details, rule }) => [
      element('p', {}, link(event, `Departure: ${fact}`)),
      element('details', { style: 'facts' }, element('summary', { text: 'The step and the rule' }),
        ...[...details, `Rule: ${rule}`].map((text) => element('p', { text })))]),
    ...stall.map((text) => element('p', { text })),
    failure.requirement && element('p', { text: `Requirement: ${[failure.requirement, failure.requirementText].filter(Boolean).join(': ')}` }),
    question && !(departures.length && stall.length) && element('p', { text: `Check: ${question}`, style: 'question' }),
    failure.afterwards && element('p', { text: `Afterwards: ${failure.afterwards} ` }, laterEvent ? link(laterEvent, 'Go to that step.')
      : `This timeline stops earlier, at ${failure.kind}.`),
    handOver && element('p', { style: 'cause' }, link(handOver.event, handOverWords(handOver))),
    failure.variables && element('details', {}, element('summary', { text: `Your variables at ${seconds(failure.variables.t)}` }),
      ...failure.variables.lines.map((text) => element('p', {}, element('code', { text })))),
    ...wordsOnElections(failure).map(({ text, event }) => (
      event ? element('p', { style: 'cause' }, link(event, text)) : element('p', { text }))),
    rest && element('p', { text: rest }),
    element('p', { text: facts.filter(Boolean).join(' · '), style: 'facts' }),
    ...hints.map((text) => element('p', { text })),
    picture.length && element('details', {}, element('summary', { text: 'Diagram' }),
      element('pre', { text: picture.join('\n') })),
  ].filter(Boolean);
}

function handOverWords({ shard, from, to, t, arrival, configuration }) {
  const outcome = to ? `${to} began to serve it at ${seconds(arrival)}.` : 'No group has served it since.';
  const when = configuration > 0 ? `, in configuration ${configuration}` : '';
  return `${from} stopped serving shard ${shard} at ${seconds(t)}${when}. ${outcome}`;
}

// --- The selected event

function showEvent() {
  const event = view.selected;
  const panel = by('event');
  panel.replaceChildren();
  if (!event) return;
  panel.append(element('p', {}, element('b', { text: seconds(event.t) }), ` ${sentence(event)}`), ...momentList(event));
  const body = event.message?.send?.body;
  if (body && typeof body === 'object') panel.append(element('pre', { text: pretty(body) }));
  if (event.kind === 'send') {
    const { receives, lost, held } = event.message;
    const after = (other) => `after ${((other.t - event.t) / 1e6).toFixed(2)} ms`;
    const fate = [held && 'held by the test', ...receives.map((arrival) => `arrives ${after(arrival)}`), lost && `${lost.why} (${after(lost)})`];
    const open = isUnderWay(event.message) ? 'still in transit when the run ends' : `${event.to} can't be reached`;
    panel.append(element('p', { text: fate.filter(Boolean).join(', ') || open, style: 'facts' }));
  }
  panel.append(...background(event));
  const causes = causesOf(event);
  if (causes.length) panel.append(element('p', { text: 'Caused by', style: 'facts' }));
  for (const cause of causes) panel.append(element('p', { style: 'cause' }, link(cause)));
}

/** Which of the events of its moment the selected one is, and a list of them that opens. */
function momentList(event) {
  const moment = momentOf(event);
  if (moment.length < 2) return [];
  const count = `${moment.indexOf(event) + 1} of ${moment.length} events at this instant`;
  const summary = element('summary', { text: count, title: 'list them (o)' });
  const list = element('details', { style: 'facts' }, summary, ...moment.map((other) => element('p', { style: 'cause' },
    other === event ? element('b', { text: sentence(event) }) : link(other, sentence(other)))));
  list.open = Boolean(view.isMomentOpen);
  list.addEventListener('toggle', () => { view.isMomentOpen = list.open; });
  return [list];
}

/** What else there is to know of an election or a read, which no message tells. */
function background(event) {
  if (run.header.isExercise) return [];
  const write = writeBefore(run.operations.get(event.kind === 'return' ? event.id : undefined)?.call);
  if (write) {
    return [element('p', { text: 'The last write that completed before this read began', style: 'facts' }),
      element('p', { style: 'cause' }, link(write))];
  }
  if (!candidacies.includes(event)) return [];
  return [reasonToStand(event), electionWords(event)].map((text) => element('p', { text }));
}

function pretty(body) {
  return Object.entries(body).map(([name, value]) => {
    const isList = Array.isArray(value) && value.length > 1;
    return `${name}: ${isList ? `\n${value.map((item) => `    ${brief(item)}`).join('\n')}` : brief(value)}`;
  }).join('\n');
}

// --- Filters

function showFilters() {
  const others = ['note', 'disk', 'state'].filter((kind) => run.events.some((event) => event.kind === kind));
  by('filters').append(...[...kindsOfMessage, ...others].map((kind) => {
    const input = element('input');
    input.type = 'checkbox';
    input.checked = true;
    input.addEventListener('change', () => {
      if (input.checked) view.hidden.delete(kind); else view.hidden.add(kind);
      refresh();
    });
    return element('label', {}, input, ` ${kind === 'note' ? 'notes' : kind === 'state' ? 'changes' : kind}`);
  }));
}

// --- All of it

let isDue = false;

/** Draws again, once for all that changed until then. */
function refresh() {
  if (isDue) return;
  isDue = true;
  requestAnimationFrame(refreshNow);
}

function refreshNow() {
  isDue = false;
  draw();
  showEvent();
  showServers();
  seekLane();
  by('past').setAttribute('aria-pressed', Boolean(view.past));
  by('scale').setAttribute('aria-pressed', !isShortened);
}

/** Scrolls the list and the lanes to the violating step. A departure may be selected instead, on another lane. */
function showViolation() {
  const list = document.querySelector('#failure .causes');
  const item = list?.querySelector('.bad') ?? list?.querySelector(':scope > .steps > :last-child');
  if (!item) return;
  item.closest('details')?.setAttribute('open', '');
  const [box, frame] = [item.getBoundingClientRect(), list.getBoundingClientRect()];
  list.scrollTop = Math.min(box.bottom - frame.bottom + 4, box.top - frame.top);
  if (!violation.length) return;
  scrollToLane(heightOf(violation.at(-1).on));
  draw();
}

function openLink() {
  const [, number, past] = location.hash.match(/^#e(\d+)(-past)?$/) ?? [];
  const event = run.events[Number(number ?? NaN)];
  if (event && past) view.past ??= new Map();
  if (event) select(event, { isCentred: !isSeen(event.t, event.t) });
  return Boolean(event);
}

for (const button of document.querySelectorAll('button[data-key]')) {
  button.addEventListener('click', () => keys[button.dataset.key]({ shiftKey: false }));
}
by('search').addEventListener('input', () => { by('found').textContent = ''; });
addEventListener('resize', refresh);
addEventListener('hashchange', openLink);
matchMedia('(prefers-color-scheme: dark)').addEventListener('change', refresh);
for (const moment of ['beforeprint', 'afterprint']) addEventListener(moment, refreshNow);
matchMedia('print').addEventListener('change', refreshNow);

showHead();
showFilters();
const wanted = location.hash;
showBeginning();
if (handOver && (!firstView || isTime(run.verdict.failure.since))) select(handOver.event);
if (departures.length) select(departures[0].event);
if (firstView) showPeriod(firstView.from, firstView.to);
else if (handOver) showPeriod(run.events.findLast(({ t }) => t < Math.min(...handOver.times) - 10e6)?.t ?? 0, Math.max(...handOver.times) + 10e6);
if (wanted === '#past') {
  togglePast();
} else if (wanted) {
  location.hash = wanted;
  openLink();
}
refreshNow();
if (wanted === '') showViolation();
// With many servers, the rows of those that the failure names may be out of sight.
const guilty = [...document.querySelectorAll('#servers .guilty')].map((row) => row.offsetTop + row.offsetHeight);
by('states').scrollTop = Math.max(0, ...guilty) - by('states').clientHeight;
