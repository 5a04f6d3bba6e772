// Draws the messages between the lanes, and what lies over all of it: the causal past, the cursor, the violation.

/** Where on a machine's lane messages begin and end. */
function heightOf(name) {
  return shown.of.get(name)?.rail;
}

const all = [...run.messages.values()];
const kindsOfMessage = [...new Set(all.map((message) => message.send.rpc))].sort();
/** A message that took much longer than most was late. */
const travels = all.flatMap((message) => message.receives.map((arrival) => arrival.t - message.send.t)).sort((a, b) => a - b);
const lateness = Math.max(8 * (travels[travels.length >> 1] ?? 0), 30e6);

/**
 * The messages that left over a link that was cut, or for a machine that was down. That they are lost the record says only when
 * their sender notices, which may take seconds.
 */
const blocked = (() => {
  const [closed, found] = [new Set(), new Set()];
  for (const event of run.events) {
    if (event.kind === 'crash') closed.add(event.on);
    if (event.kind === 'start') closed.delete(event.on);
    for (const [from, to] of event.links ?? []) {
      if (event.kind === 'cut') closed.add(`${from} ${to}`); else closed.delete(`${from} ${to}`);
    }
    if (event.kind === 'send' && (closed.has(event.to) || closed.has(`${event.on} ${event.to}`))) found.add(event.message);
  }
  return found;
})();

/** Whether a message was still on its way when the run ended. */
const isUnderWay = (message) => !message.receives.length && !message.lost && !message.held && !blocked.has(message);

/** Most messages of a run tell that nothing is new; with many of them in view no other is seen. */
const mostMessages = 1200;

function drawMessages() {
  const visible = all.filter((message) => {
    if (view.hidden.has(message.send.rpc)) return false;
    const last = message.receives.at(-1)?.t ?? message.send.t;
    return isSeen(message.send.t, last);
  });
  // The more there are, the paler each.
  const hasCauses = visible.some((message) => causeMessages.has(message));
  const strength = Math.min(hasCauses ? 0.45 : 0.75, Math.max(0.04, (hasCauses ? 50 : 150) / visible.length));
  const step = Math.ceil(visible.length / mostMessages);
  visible.forEach((message, place) => {
    const isSingledOut = message === view.selected?.message || causeMessages.has(message);
    if (place % step === 0 || isSingledOut) drawMessage(message, strength, visible.length < (hasCauses ? 12 : 40) || isSingledOut);
  });
  drawAwaited();
}

/** A shard's way from group to group. */
function drawMoves() {
  for (const { event, from, t } of new Map(moves.filter(({ to }) => !to).map((move) => [move.event, move])).values()) {
    const lane = shown.find(({ group }) => group === from);
    if (!lane || !isTime(run.verdict.failure?.since) || !isSeen(t, end)) continue;
    const stranded = moves.filter((move) => move.event === event && !move.to).map(({ shard }) => shard);
    const [left, bottom] = [Math.max(x(t), gutter()), lane.top + lane.height - 6];
    box(left, bottom, x(end) - left, 2, theme.bad);
    label([`no group serves shard${stranded.length > 1 ? 's' : ''} ${stranded.join(' ')}`], left, Infinity, bottom + 4,
      { colour: theme.bad, font: fonts.smallBold, rank: ranks.cause, fill: theme.lane, canSlide: true });
  }
  for (const { shard, from, to, t, arrival } of moves) {
    const [start, stop] = [from, to].map((group) => shown.find((lane) => lane.group === group));
    if (!to || !start || !stop || !isSeen(t, arrival)) continue;
    // Many go at once, so each is a little aside.
    const [left, top, right, bottom] = [x(t), start.top + 28 + 2 * (shard % 10), x(arrival), stop.top + 28 + 2 * (shard % 10)];
    const share = 0.15 + (shard % 10) * 0.075;
    const middle = [left + share * (right - left), top + share * (bottom - top)];
    pen.strokeStyle = pen.fillStyle = hueOf(shard * 3);
    pen.lineWidth = 2;
    pen.globalAlpha = 0.8;
    arrow(left, top, right, bottom);
    pen.globalAlpha = 1;
    label([String(shard)], middle[0], Infinity, middle[1] + 4, { font: fonts.bold, fill: theme.lane });
  }
}

function drawMessage(message, strength, isNamed) {
  const [from, to] = [heightOf(message.send.on), heightOf(message.send.to)];
  if (from === undefined || to === undefined || from === to) return;
  const isSelected = view.selected?.message === message;
  const isPale = view.past && !isInPast(message.send);
  const isCause = causeMessages.has(message) && !isPale;
  pen.strokeStyle = pen.fillStyle = isSelected ? theme.selection : isCause ? theme.cause : theme.ink;
  pen.lineWidth = isSelected ? 2.5 : isCause ? 2 : 1;
  pen.globalAlpha = isSelected || isCause ? 1 : isPale ? Math.min(0.12, strength) : strength;
  const start = x(message.send.t);
  if (isUnderWay(message)) drawUnderWay(message, start, from, to);
  else if (!message.receives.length) drawBroken(message, start, from, to);
  message.receives.forEach((arrival, copy) => {
    const isLate = arrival.t - message.send.t > lateness;
    pen.setLineDash(isReply(message) ? [4, 3] : []);
    arrow(start, from, x(arrival.t), to);
    // Red is for messages that do not arrive. The end of a line is often crowded, so the word can move along it.
    const elsewhere = [0.8, 0.6, 0.4].map((share) => ({ left: start + share * (x(arrival.t) - start), baseline: from + share * (to - from) + 3 }));
    const style = { colour: isCause ? theme.cause : theme.ink, font: fonts.smallBold, rank: ranks.message, fill: theme.lane, elsewhere };
    if (copy || isLate) label([copy ? 'duplicate' : 'late'], x(arrival.t), Infinity, to + 3, style);
    targets.push({ line: [start, from, x(arrival.t), to], event: message.send, arrival });
  });
  pen.setLineDash([]);
  pen.globalAlpha = isPale ? 0.25 : 1;
  const width = x(message.receives[0]?.t ?? message.send.t) - start;
  if (isNamed && width > 24 || isSelected) nameMessage(message, start, from, to);
  pen.globalAlpha = 1;
}

/** What all messages have in common, dashed if that was asked for; what its end looks like is never dashed. */
function shaft(left, top, right, bottom) {
  pen.beginPath();
  pen.moveTo(left, top);
  pen.lineTo(right, bottom);
  pen.stroke();
  pen.setLineDash([]);
}

function arrow(left, top, right, bottom) {
  const angle = Math.atan2(bottom - top, right - left);
  shaft(left, top, right, bottom);
  pen.beginPath();
  pen.moveTo(right, bottom);
  for (const turn of [-0.4, 0.4]) pen.lineTo(right - 7 * Math.cos(angle + turn), bottom - 7 * Math.sin(angle + turn));
  pen.fill();
}

/** A lost message ends halfway, with a cross; one that the test holds with a square. */
function drawBroken(message, start, from, to) {
  const [right, bottom] = [start + 14, from + (to - from) * 0.45];
  if (view.selected?.message !== message) pen.strokeStyle = pen.fillStyle = theme.bad;
  pen.setLineDash(isReply(message) ? [4, 3] : []);
  shaft(start, from, right, bottom);
  if (message.held && !message.lost) {
    pen.strokeRect(right - 4, bottom - 4, 8, 8);
  } else {
    pen.beginPath();
    for (const side of [-4, 4]) {
      pen.moveTo(right - 4, bottom - side);
      pen.lineTo(right + 4, bottom + side);
    }
    pen.stroke();
  }
  targets.push({ line: [start, from, right, bottom], event: message.lost ?? message.held ?? message.send });
}

/** A message that is still on its way ends with the run, in a circle, short of whom it is for. */
function drawUnderWay(message, start, from, to) {
  const [right, bottom] = [Math.max(x(end), start + 14), to - Math.sign(to - from) * 14];
  pen.setLineDash(isReply(message) ? [4, 3] : []);
  shaft(start, from, right, bottom);
  pen.beginPath();
  pen.arc(right, bottom, 3, 0, 7);
  pen.stroke();
  targets.push({ line: [start, from, right, bottom], event: message.send });
}

/** Beside the end of the run, how many messages have not arrived at each machine: some left long before what is seen. */
function drawAwaited() {
  if (!isSeen(end, end)) return;
  const awaited = new Map();
  for (const message of all) {
    const { rpc, to } = message.send;
    if (isUnderWay(message) && !view.hidden.has(rpc)) awaited.set(to, (awaited.get(to) ?? 0) + 1);
  }
  for (const [name, count] of awaited) {
    const height = heightOf(name);
    if (height === undefined) continue;
    const text = `${count} in transit`;
    const width = widthOf(text, fonts.small) + 6;
    const left = x(end) + 4 + width > canvas.clientWidth ? x(end) - 4 - width : x(end) + 4;
    label([text], left, Infinity, height + 3, { fill: theme.lane, canSlide: true });
  }
}

function nameMessage(message, start, from, to) {
  const body = message.send.body ?? {};
  const term = body.term === undefined ? '' : ` term ${body.term}`;
  const news = Object.values(body).some((value) => Array.isArray(value) && value.length) ? ' +' : '';
  const text = isReply(message) ? `${replyWords(message) || 'reply'}${term}` : `${message.send.rpc}${term}${news}`;
  // Beside the line, at the first of several points that is free.
  const arrival = message.receives[0];
  const [first, ...elsewhere] = [0.3, 0.45, 0.6, 0.75, 0.15].map((share) => ({
    left: Math.min(start + (arrival ? share * (x(arrival.t) - start) + 6 : 12), canvas.clientWidth - widthOf(text, fonts.small) - 6),
    baseline: from + share * (to - from) + 3,
  }));
  const rank = view.selected?.message === message ? ranks.selection : ranks.message;
  const colour = causeMessages.has(message) ? theme.cause : theme.ink;
  label([text], first.left, Infinity, first.baseline, { rank, colour, fill: theme.lane, elsewhere });
}

// --- What lies over the lanes

const isInPast = (event) => (view.past?.get(event.on) ?? -1) >= event.i;

/** What can't have led to the selected event is pale. */
function drawVeil() {
  for (const lane of shown) {
    // What the test does may cause anything.
    if (lane.kind === 'test') continue;
    const known = lane.machines.map((on) => view.past.get(on.name)).filter((number) => number !== undefined);
    const left = known.length ? x(run.events[Math.max(...known)].t) + 2 : gutter();
    if (left < canvas.clientWidth) {
      box(Math.max(left, gutter()), lane.top, canvas.clientWidth - Math.max(left, gutter()), lane.height - 4, theme.veil);
    }
    for (const request of labels) {
      if (request.left >= left && request.baseline > lane.top && request.baseline < lane.top + lane.height) request.alpha = 0.25;
    }
  }
}

/** Marks when a violation was noticed, and since when it was wrong, if that was long before. */
function drawVerdict() {
  const failure = run.verdict.failure;
  if (!failure) return;
  drawMark(failure.t, `✗ ${failure.kind ?? 'end'}`, run.laterFailure ? -1 : 1);
  if (run.laterFailure) drawMark(run.laterFailure.t, `✗ ${run.laterFailure.kind}`, 1);
  if (isTime(failure.since)) drawMark(failure.since, 'problem begins', -1);
  if (departures.length && departures[0].t !== failure.t) drawMark(departures[0].t, `${departures[0].on} departs from the paper`, 1);
}

/** A red line through all lanes, with words above them on one of its sides: on the other where there is no room. */
function drawMark(time, words, side) {
  if (!isSeen(time, time)) return;
  const place = x(time);
  box(place - 1, 0, 3, shown.height, theme.bad);
  const width = widthOf(words, fonts.mark) + 8;
  const hasRoom = side > 0 ? place + width <= canvas.clientWidth : place - width >= gutter();
  const left = hasRoom === (side > 0) ? place : place - width;
  const elsewhere = run.laterFailure ? [{ left, baseline: scrolledAway() + 36 }] : [];
  label([words], left, Infinity, scrolledAway() + 13, { colour: theme.paper, font: fonts.mark, rank: ranks.mark, fill: theme.bad, elsewhere });
}

function drawCursor() {
  const event = view.selected;
  if (!event) return;
  const place = x(event.t);
  pen.strokeStyle = theme.ink;
  pen.lineWidth = 1;
  pen.setLineDash([2, 3]);
  pen.beginPath();
  pen.moveTo(place, above - 6);
  pen.lineTo(place, shown.height);
  pen.stroke();
  pen.setLineDash([]);
  const height = heightOf(event.on);
  if (height === undefined) return;
  pen.lineWidth = 2.5;
  pen.strokeStyle = theme.selection;
  pen.beginPath();
  pen.arc(place, height, 6, 0, 7);
  pen.stroke();
  keepClear({ left: place - 7, right: place + 7, top: height - 7, bottom: height + 7 }, ranks.selection);
  const moment = momentOf(event);
  if (moment.length < 2) return;
  const text = `${moment.indexOf(event) + 1} of ${moment.length}`;
  label([text], place - 14 - widthOf(text, fonts.small), place, height + 4, { rank: ranks.detail, fill: theme.lane });
}

// --- Names and times

function drawNames() {
  box(0, 0, gutter(), shown.height, theme.paper);
  for (const lane of shown) {
    const isGuilty = run.verdict.failure?.on.some((name) => lane.machines.some((on) => on.name === name));
    const mark = lane.kind === 'group' ? (opened.has(lane.group) ? '▾ ' : '▸ ') : '';
    pen.font = lane.kind === 'client' ? '11px system-ui, sans-serif' : 'bold 13px system-ui, sans-serif';
    pen.fillStyle = isGuilty ? theme.bad : theme.ink;
    const baseline = lane.kind === 'client' ? lane.rail + 4 : lane.top + Math.min(16, lane.height - 7);
    pen.fillText(mark + lane.name, 8, baseline, gutter() - (isGuilty ? 25 : 12));
    if (isGuilty) pen.fillText('✗', gutter() - 14, baseline);
    if (lane.kind === 'group') targets.push({ group: lane.group, left: 0, right: gutter(), top: lane.top, bottom: lane.top + lane.height });
  }
}

/** How much of the lanes is scrolled away at the top, behind the frame or the buttons. */
function scrolledAway() {
  const edges = [canvas.parentElement.getBoundingClientRect().top, document.querySelector('nav').getBoundingClientRect().bottom];
  return Math.max(0, Math.max(0, ...edges) - canvas.getBoundingClientRect().top);
}

/** The times stay in sight while the lanes scroll. */
function drawAxis() {
  const top = scrolledAway();
  if (top) box(gutter(), top, canvas.clientWidth, above, theme.paper);
  // Round times, as round as the space between two of them lets them be.
  const width = 90;
  let free = gutter();
  for (let left = gutter() + 4; left < canvas.clientWidth - 60; left += 12) {
    if (left < free) continue;
    const [time, next] = [timeOf(placeAt(left)), timeOf(placeAt(left + 24))];
    const unit = 10 ** Math.max(3, Math.ceil(Math.log10(Math.max(next - time, 1))));
    const round = Math.ceil(time / unit) * unit;
    // Where the scale changes, the next round time can be far away. A finer one is then found further on.
    if (round < 0 || x(round) < free || x(round) > left + 2 * width) continue;
    box(x(round), top + above - 6, 1, 8, theme.soft);
    const text = `${(round / 1e9).toFixed(Math.max(0, 9 - Math.round(Math.log10(unit))))} s`;
    label([text], x(round), Infinity, top + 13, { colour: theme.soft, font: fonts.normal, rank: ranks.axis });
    free = x(round) + width;
  }
}
