/* global askedFor, brief, canvas, element, end, fonts, heightOf, isReply, isSeen, isTime, label, link, machine, pen, ranks,
  replyWords, rpcOf, run, seconds, sentence, shown, stretch, theme, widthOf, withoutReplaced, x */
/* exported causeList, causeMessages, drawCauses, firstView, isInvolved */
// The steps that led to a failure. The first view is framed on them, and they have the same numbers in the lanes and in the list.

/** More steps than this would crowd the first view, so it shows the latest ones. */
const mostFramedSteps = 6;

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

const causes = recordedCauses.length || !run.verdict.failure ? recordedCauses : messageChain(lastEvent);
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

/** The times that a failure's first view spans, and where its last part begins. The scale gives each of its moments room. */
const firstView = run.verdict.failure && (() => {
  const { t = end, since } = run.verdict.failure;
  const before = (time) => eventsUntil(time - 1).concerned.at(-8)?.t ?? 0;
  const lastPart = before(framedSteps[0]?.t ?? t);
  const times = [lastPart, ...framedSteps.map((step) => step.t), t];
  if (isTime(since)) times.push(before(since), since, eventsUntil(t).concerned.filter((event) => event.t > since)[12]?.t ?? t);
  stretch(times);
  return { from: Math.min(...times), lastPart, to: Math.max(...times) };
})();

/** An event in a few words, without its machine. */
function briefly(event) {
  const verb = { send: 'sends', receive: 'receives', held: 'the test holds', lost: 'does not get' }[event.kind];
  if (event.why === 'unanswered') return `gets no reply to ${rpcOf(event)}, whose handler returned nil`;
  if (verb && !isReply(event.message)) return `${verb} ${rpcOf(event) || 'a message'}`;
  if (verb) return `${verb} a reply${replyWords(event.message) && ` (${replyWords(event.message)})`}`;
  if (event.kind !== 'state') return sentence(event).replace(`${event.on} `, '');
  return Object.entries(event.state).filter(([name, value]) => !['stateSize', 'nextIndex'].includes(name) && value !== null)
    .map(([name, value]) => `${name} ${brief(name === 'log' ? withoutReplaced(value) : value)}`).join(', ');
}

/** A step in words. Its notes are left out if it has anything else, because the lane shows them anyway. */
function stepWords({ events }) {
  const facts = events.filter(({ kind }) => kind !== 'note');
  return [...new Set((facts.length ? facts : events).map(briefly).filter(Boolean))].join('; ');
}

/** Numbers each step on its machine's lane, and describes it there if the lane has room. */
function drawCauses() {
  const described = new Set();
  for (const step of causeSteps.toReversed()) {
    const lane = shown.of.get(step.on ?? 'the test');
    if (!lane || !isSeen(step.t, step.t)) continue;
    const [place, height] = [x(step.t), heightOf(step.on ?? 'the test')];
    const colour = step.isViolation ? theme.bad : theme.cause;
    pen.fillStyle = colour;
    pen.beginPath();
    pen.arc(place, height, 3.5, 0, 7);
    pen.fill();
    const width = widthOf(String(step.number), fonts.mark) + 8;
    const beside = [place + 8, place - 12 - width, place + 10 + width, place - 14 - 2 * width];
    label([String(step.number)], beside[0], Infinity, height + 4, {
      colour: theme.paper, fill: colour, font: fonts.mark, rank: ranks.number,
      elsewhere: beside.slice(1).map((left) => ({ left, baseline: height + 4 })),
    });
    const rows = [-14, 24, 34, -32, 50].map((offset) => height + offset).filter((row) => lane.isFree(row));
    const words = stepWords(step);
    // In a stall, the same steps repeat.
    if (!rows.length || !framedSteps.includes(step) || described.has(step.on + words)) continue;
    described.add(step.on + words);
    const reach = Math.min(420, canvas.clientWidth / 2);
    const places = rows.flatMap((baseline) => [
      { left: place + 2, right: place + reach, baseline }, { left: place - reach, right: place - 4, baseline, isRightAligned: true }]);
    label(`${step.number}. ${words}`, places[0].left, places[0].right, rows[0], {
      colour, fill: theme.lane, font: fonts.bold, rank: ranks.cause, elsewhere: places.slice(1),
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
