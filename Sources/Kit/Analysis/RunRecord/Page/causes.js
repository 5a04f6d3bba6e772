/* global askedFor, blocked, brief, canvas, element, end, fields, fonts, heightOf, isReply, isSeen, isTime, keepClear, label, link, machine,
  moves, pen, ranks, replyWords, run, seconds, sentence, shards, shown, stretch, theme, widthOf, x */
/* exported causeList, causeMessages, departures, drawCauses, firstView, handOver, isInvolved, laterEvent */
// The steps that led to a failure. The first view is framed on them, and they have the same numbers in the lanes and in the list.

/** More steps than this would crowd the first view, so it shows the latest ones. An exercise on paper has no other view. */
const mostFramedSteps = run.header.isExercise ? 10 : 6;

/** The events up to a time, and those of them on the machines that the failure names. */
function eventsUntil(time) {
  const about = run.verdict.failure?.on ?? [];
  const events = run.events.filter((event) => event.t <= time && event.kind !== 'verdict');
  return { events, concerned: events.filter((event) => !about.length || about.includes(event.on)) };
}

/** The events that the failure lists under a key, by line number. Two runs side by side have other line numbers. */
function recordedEvents(key) {
  const lines = new Set(run.header.isSideBySide ? [] : run.verdict.failure?.[key]);
  return run.events.filter((event) => lines.has(event.line) && event.kind !== 'gap');
}

const violation = recordedEvents('violation');
const recordedCauses = recordedEvents('causes');

/** The steps that depart from the paper, as in the report. A server that failed to act has no event at that time. */
const departures = (run.verdict.conformance?.departures ?? []).slice(0, 3).map((departure) => {
  const own = run.events.filter(({ on, t }) => on === departure.on && t <= departure.t);
  return { ...departure, event: own.find(({ t, kind }) => t === departure.t && kind === 'receive') ?? own.at(-1) };
}).filter(({ event }) => event);

/** The event at which the run went wrong, or else its last one. */
const lastEvent = violation.at(-1) ?? (() => {
  const { t = end, index } = run.verdict.failure ?? {};
  const { events, concerned } = eventsUntil(t);
  const final = concerned.at(-1) ?? events.at(-1) ?? run.events.at(-1);
  return concerned.findLast((event) => event.t === final.t && sentence(event).includes(`index ${index},`)) ?? final;
})();

/** For a record that names no causes: an event's step, the step that sent the message that it handled, and so on. */
function messageChain(last) {
  const chain = [];
  for (let event = last?.kind === 'held' ? last.message.send : last, count = 0; event?.on !== undefined && count < mostFramedSteps - 1; count++) {
    const step = machine(event.on).events.filter(({ t, i }) => t === event.t && i <= event.i);
    const start = Math.max(step.findLastIndex(({ kind }) => kind === 'receive'), 0);
    chain.unshift(...step.slice(start).filter((other) => !['send', 'held'].includes(other.kind) || other === event));
    event = step[start]?.kind === 'receive' ? step[start].message.send : step.map(askedFor).find(Boolean);
  }
  return chain;
}

/** The record reports a loss when the caller notices it, which can be seconds later. The lanes show it where the message left. */
const atSender = (event) => (event.kind === 'lost' && event.why !== 'unanswered' && event.message.send) || event;

const causes = recordedCauses.length || !run.verdict.failure
  ? [...new Set(recordedCauses.map(atSender))].sort((one, other) => one.i - other.i) : messageChain(lastEvent);
const causeMessages = new Set(causes.map((event) => event.message).filter(Boolean));

/** The causes, grouped by machine and instant. */
const causeSteps = causes.reduce((steps, event) => {
  let step = steps.find(({ on, t }) => on === event.on && t === event.t);
  if (!step) steps.push(step = { on: event.on, t: event.t, number: steps.length + 1, events: [] });
  step.events.push(event);
  step.isViolation ||= violation.includes(event);
  return steps;
}, []);
const framedSteps = causeSteps.slice(-mostFramedSteps);

const isInvolved = (name) => Boolean(run.verdict.failure?.on?.includes(name)) || framedSteps.some(({ on }) => on === name);

/** The step at which the run failed again after a precursor, if the record reaches it. */
const laterEvent = run.laterFailure && (() => {
  const { t, on } = run.laterFailure;
  const { events } = eventsUntil(t);
  const final = events.filter((event) => event.t === t && on.includes(event.on));
  return final.findLast(({ kind }) => kind === 'state') ?? final.at(-1) ?? events.at(-1);
})();

/** The change of shards to open on: that of the shard that a failure names, or one that never finished, or the last one. */
const handOver = (() => {
  const { failure } = run.verdict;
  // A failure of Raft itself has nothing to do with shards.
  if (run.header.isSideBySide || failure && !/shard|configuration|linearizable/i.test(failure.kind + failure.message)) return undefined;
  const named = Number(failure?.message?.match(/\bshard (\d+)/)?.[1]);
  const begun = moves.filter(({ t }) => t <= (failure?.t ?? end));
  const move = begun.findLast(({ shard }) => shard === named) ?? begun.find(({ to }) => isTime(failure?.since) && !to)
    ?? begun.findLast(({ to }) => to);
  const decisions = [...shards.values()].flat().filter(({ isMaster, configuration }) => isMaster && configuration > 0);
  // Lab 4A has only the shard master's decisions.
  if (!move) return failure || !decisions.length ? undefined : { event: decisions.at(-1).event, times: decisions.slice(-3).map(({ t }) => t) };
  const times = [...decisions, ...begun].filter(({ configuration }) => configuration === move.configuration)
    .flatMap(({ t, arrival }) => [t, arrival]).filter((time) => time <= (failure?.t ?? end));
  return { ...move, times };
})();

/** The times that a failure's first view spans, and where its last part begins. The scale gives each of its moments room. */
const firstView = run.verdict.failure && (() => {
  const { t = end, since } = run.verdict.failure;
  const before = (time) => eventsUntil(time - 1).concerned.at(-8)?.t ?? 0;
  const lastPart = before(framedSteps[0]?.t ?? t);
  const times = [lastPart, ...framedSteps.map((step) => step.t), t];
  if (isTime(since)) times.push(before(since), since, eventsUntil(t).concerned.filter((event) => event.t > since)[12]?.t ?? t);
  if (handOver) times.push(Math.min(...handOver.times), handOver.t, Math.max(...handOver.times));
  if (run.laterFailure?.severity === 'safety') times.push(run.laterFailure.t);
  if (departures.length) times.push(before(departures[0].t), departures[0].t);
  stretch(times);
  return { from: Math.min(...times), lastPart, to: Math.max(...times) };
})();

/** A message in a few words. A reply shows its outcome, if that is short. */
function messageName(message) {
  if (!message.send) return 'a message';
  if (!isReply(message)) return message.send.rpc;
  const { body, text } = message.send;
  const contents = (typeof body === 'object' ? fields(body ?? {}) : String(body ?? '')).replace(/ \(\)$/, '');
  const outcome = replyWords(message) || (contents && (text ?? contents));
  return outcome && outcome.length <= 30 ? `a reply (${outcome})` : 'a reply';
}

function variableWords([name, value]) {
  if (name === 'log') return `the log ends at index ${value.from + value.terms.length - 1}`;
  return typeof value === 'object' && !Array.isArray(value) ? `${name}: ${fields(value)}` : `${name} = ${brief(value)}`;
}

/** An event in a few words, without its machine. */
function briefly(event) {
  const { kind, message } = event;
  if (event.why === 'unanswered') return `gets no reply to ${messageName(message)}, whose handler returned nil`;
  if (kind === 'send' && !message.receives.length && (message.lost || blocked.has(message))) {
    return `sends ${messageName(message)}, which does not reach ${event.to}`;
  }
  const verb = { send: 'sends', receive: 'receives', held: 'the test holds', lost: 'does not get' }[kind];
  if (verb) return `${verb} ${messageName(message)}`;
  if (kind !== 'state') return sentence(event).replace(`${event.on} `, '');
  return Object.entries(event.state).filter(([name, value]) => !['stateSize', 'nextIndex'].includes(name) && value !== null)
    .map(variableWords).join(', ');
}

/** What a step did, without the middle of a long one. Its notes are left out if it has anything else, because the lane shows them anyway. */
function clausesOf({ events }) {
  const facts = events.filter(({ kind }) => kind !== 'note');
  const clauses = [...new Set((facts.length ? facts : events).map(briefly).filter(Boolean))];
  return clauses.length > 6 ? [...clauses.slice(0, 2), `${clauses.length - 5} more events`, ...clauses.slice(-3)] : clauses;
}

const stepWords = (step) => clausesOf(step).join('; ');

/** A step's label, and its shorter forms for a lane with little room. */
function labelsOf(step) {
  const clauses = clausesOf(step);
  return clauses.map((_, omitted) => `${step.number}. ${clauses.slice(0, clauses.length - omitted).join('; ')}${omitted ? ' …' : ''}`);
}

/** Numbers each step on its machine's lane, and describes it there if the lane has room. */
function drawCauses() {
  const described = new Set();
  const isOnLane = (step) => (other) => other !== step && other.on === step.on && isSeen(other.t, other.t);
  for (const step of causeSteps.toReversed()) {
    const lane = shown.of.get(step.on ?? 'the test');
    if (!lane || !isSeen(step.t, step.t)) continue;
    const [place, height] = [x(step.t), heightOf(step.on ?? 'the test')];
    const colour = step.isViolation ? theme.bad : theme.cause;
    pen.fillStyle = colour;
    pen.beginPath();
    pen.arc(place, height, 3.5, 0, 7);
    pen.fill();
    keepClear({ left: place - 1, right: place + 1, top: height - 4, bottom: height + 4 }, ranks.axis);
    const anchor = [place, height];
    const width = widthOf(String(step.number), fonts.mark) + 8;
    const beside = [place + 8, place - 12 - width, place + 10 + width, place - 14 - 2 * width];
    label([String(step.number)], beside[0], Infinity, height + 4, {
      colour: theme.paper, fill: colour, font: fonts.mark, rank: ranks.number, anchor,
      elsewhere: beside.slice(1).map((left) => ({ left, baseline: height + 4 })),
    });
    const rows = [-14, 24, 34, -32, 50].map((offset) => height + offset).filter((row) => lane.isFree(row));
    // A caption that reaches over other dots of its lane seems to be theirs, so it stops at the next one.
    const dots = causeSteps.filter(isOnLane(step)).map((other) => x(other.t));
    const words = stepWords(step);
    // In a stall, the same steps repeat.
    if (!rows.length || !framedSteps.includes(step) || described.has(step.on + words)) continue;
    described.add(step.on + words);
    const reach = canvas.clientWidth * (step.isViolation ? 0.7 : 0.4);
    const places = rows.flatMap((baseline) => [
      { left: place - 3, right: Math.min(place + reach, ...dots.filter((dot) => dot > place)), baseline },
      { left: Math.max(place - reach, ...dots.filter((dot) => dot < place)), right: place + 2, baseline, isRightAligned: true }]);
    label(labelsOf(step), places[0].left, places[0].right, rows[0], {
      colour, fill: theme.lane, font: fonts.bold, rank: ranks.cause, anchor, elsewhere: places.slice(1),
    });
  }
}

/** The steps as a numbered list of links. */
function causeList() {
  if (!causeSteps.length) return [];
  const item = (step) => {
    const made = element('li', { style: step.isViolation ? 'bad' : '', title: seconds(step.t) },
      link(step.events[0], `${step.on ?? 'the test'}: ${stepWords(step)}`));
    made.value = step.number;
    return made;
  };
  const earlier = causeSteps.slice(0, -mostFramedSteps);
  const omitted = recordedCauses.length && run.verdict.failure.causes.length - recordedCauses.length;
  return [
    element('p', { text: recordedCauses.length ? 'The steps that led to it' : 'The messages that led to the last step', style: 'facts' }),
    earlier.length && element('details', { style: 'facts' }, element('summary', { text: 'Earlier steps' }),
      element('ol', { style: 'steps' }, ...earlier.map(item))),
    element('ol', { style: 'steps' }, ...framedSteps.map(item)),
    omitted && element('p', { text: 'Some earlier causes are omitted, because the run is long.', style: 'facts' }),
  ];
}
