// Draws the lanes into the canvas. Colours only repeat what words, patterns and shapes say.

const canvas = document.getElementById('chart');
const pen = canvas.getContext('2d');
/** What is seen: `from` and `to` are places, not times. */
const view = { from: 0, to: 1, selected: undefined, past: undefined, hidden: new Set() };
const gutter = () => (canvas.clientWidth < 600 ? 62 : 96);
let shown = [];
/** What can be clicked: lines of messages, and boxes. */
let targets = [];
let theme = {};

/** Terms next to each other differ for everyone: Okabe and Ito's colours, which people tell apart whatever they see. */
const hues = ['#0072b2', '#e69f00', '#009e73', '#cc79a7', '#56b4e9', '#d55e00', '#b7a800',
  // Darker and lighter ones, so that a colour returns only after 21 terms.
  '#003f63', '#7f5700', '#00573f', '#7d2f5a', '#3d4fa8', '#8a2500', '#5c5400',
  '#9db7ff', '#ffd27a', '#7fe0bf', '#f0b9d8', '#b3e3f7', '#ffa98a', '#e6df73'];
const hueOf = (term) => hues[Math.abs(term ?? 0) % hues.length];

const x = (time) => gutter() + ((placeOf(time) - view.from) / (view.to - view.from)) * (canvas.clientWidth - gutter());
/** The place under a point of the canvas. */
const placeAt = (left) => view.from + ((left - gutter()) / (canvas.clientWidth - gutter())) * (view.to - view.from);
const isSeen = (from, to) => placeOf(to) >= view.from && placeOf(from) <= view.to;

function readTheme() {
  const style = getComputedStyle(document.documentElement);
  for (const name of ['ink', 'soft', 'line', 'paper', 'bad', 'veil', 'lane', 'cause', 'selection']) theme[name] = style.getPropertyValue(`--${name}`);
}

function draw() {
  readTheme();
  const frame = canvas.parentElement;
  const room = getComputedStyle(frame).overflowY === 'auto' ? Math.floor(frame.getBoundingClientRect().height) : undefined;
  shown = lanes((client) => client.events.some((event) => isSeen(event.t, (event.kind === 'call' && answerTo(event)?.t) || event.t)), room);
  const ratio = window.devicePixelRatio || 1;
  canvas.style.height = `${shown.height}px`;
  canvas.width = canvas.clientWidth * ratio;
  canvas.height = shown.height * ratio;
  pen.setTransform(ratio, 0, 0, ratio, 0, 0);
  pen.fillStyle = theme.paper;
  pen.fillRect(0, 0, canvas.clientWidth, shown.height);
  targets = [];
  labels = [];
  pen.save();
  pen.beginPath();
  pen.rect(gutter(), 0, canvas.clientWidth, shown.height);
  pen.clip();
  for (const lane of shown) drawLane(lane);
  if (view.past) drawVeil();
  drawMessages();
  drawMoves();
  drawAxis();
  drawVerdict();
  drawCauses();
  drawCursor();
  drawLabels();
  pen.restore();
  drawNames();
}

// --- Pieces

function box(left, top, width, height, fill, alpha = 1) {
  pen.globalAlpha = alpha;
  pen.fillStyle = fill;
  pen.fillRect(left, top, width, height);
  pen.globalAlpha = 1;
}

/** Slanted lines, for those who see no colours and for paper. */
function hatch(left, top, width, height, colour, gap = 6) {
  pen.save();
  pen.beginPath();
  pen.rect(left, top, width, height);
  pen.clip();
  pen.strokeStyle = colour;
  pen.lineWidth = 1;
  pen.beginPath();
  const start = Math.max(left, gutter()) - height;
  for (let place = start - (start % gap); place < Math.min(left + width, canvas.clientWidth); place += gap) {
    pen.moveTo(place, top + height);
    pen.lineTo(place + height, top);
  }
  pen.stroke();
  pen.restore();
}

/** Each span in view, with its left and right end on the screen. */
function eachSpan(spans, body) {
  for (const part of spans ?? []) {
    if (!isSeen(part.t, Math.min(part.to, end))) continue;
    const [left, right] = [Math.max(x(part.t), gutter() - 1), Math.min(x(Math.min(part.to, end)), canvas.clientWidth + 1)];
    body(part, left, right);
  }
}

// --- Lanes

function drawLane(lane) {
  box(gutter(), lane.top, canvas.clientWidth, lane.height - 4, theme.lane);
  if (lane.kind === 'server') drawServer(lane);
  if (lane.kind === 'group') drawGroup(lane);
  if (lane.kind === 'client') drawOperations(lane.machines[0], lane.rail - 6 - (lane.height > 30 ? 4 : 0), lane.height > 30 ? 20 : 12);
  if (lane.kind === 'test') drawTest(lane);
}

/** @param visibleUntil where another band starts to cover this one */
function drawBand({ role, term, text, isDown }, left, right, top, height, visibleUntil = right) {
  const style = { font: fonts.normal, rank: ranks.state, canSlide: true };
  const width = Math.max(right - left, 1);
  if (isDown) {
    box(left, top, width, height, theme.soft, 0.25);
    hatch(left, top, width, height, theme.soft);
    return label(['down'], left, right, top + height - 5, style);
  }
  if (term === undefined && !text) return;
  const isLeader = role === 'leader';
  box(left, top, width, height, hueOf(term), isLeader ? 1 : role === 'candidate' ? 0.45 : 0.2);
  if (role === 'candidate') hatch(left, top, width, height, hueOf(term), 4);
  box(left, top, 1, height, theme.ink, 0.5);
  const star = isLeader ? '★ ' : '';
  if (isLeader) Object.assign(style, { font: fonts.bold, colour: isLight(hueOf(term)) ? '#000' : '#fff' });
  const words = text ?? [`${star}${role ? `${role}, ` : ''}term ${term}`, `${star}${role ?? ''} ${term}`, `${star}${term}`];
  label(words, left, visibleUntil, top + height - 5, style);
}

const isLight = (colour) => [...hues.slice(1, 7), ...hues.slice(14)].includes(colour);

/** A low lane leaves out the notes, and a very low one the log. */
function drawServer(lane) {
  const { machines: [on], top, height } = lane;
  const bottom = top + height - 4;
  eachSpan(on.cuts, ({ text, hasMajority }, left, right) => {
    if (!text) return;
    if (hasMajority) {
      box(left, bottom - 1, right - left, 1, theme.soft);
      return label(text, left, right, bottom - 3, { colour: theme.soft, rank: ranks.detail, canSlide: true });
    }
    box(left, top, right - left, bottom - top, theme.bad, 0.08);
    const strip = height < 54 ? 4 : 10;
    hatch(left, bottom - strip, right - left, strip, theme.bad, 8);
    const rank = height < 54 ? ranks.detail : ranks.state;
    label([`✂ ${text}`, '✂'], left, right, bottom - 2, { colour: theme.bad, font: fonts.smallBold, rank, fill: theme.lane, canSlide: true });
  });
  if (lane.hasRail) box(gutter(), lane.rail, canvas.clientWidth, 1, theme.line);
  eachSpan(on.bands, (band, left, right) => drawBand(band, left, right, top + Math.min(3, Math.max(height - 23, 0)), Math.min(18, height - 4)));
  if (height >= 40) eachSpan(on.strips, (strip, left, right) => drawLog(strip, left, right, top + 24));
  const rows = lane.hasRail ? [16, 29, 42, -8].map((offset) => lane.rail + offset) : [top + 47];
  drawNotes(on, rows.filter(lane.isFree));
}

/** The end of a log: a cell for each entry in the colour of its term, the committed ones underlined, a snapshot hatched. */
function drawLog({ length, tail, commitIndex = 0, lastApplied, snapshotIndex, isDown }, left, right, top) {
  if (isDown || !length) return;
  const cell = 5 + 6 * String(Math.max(0, ...tail)).length;
  const cells = Math.min(tail.length, Math.floor((right - left - 2) / cell));
  if (cells < 1) {
    box(left, top, Math.max(right - left, 1), 11, hueOf(tail.at(-1)), 0.5);
    return;
  }
  for (let place = 0; place < cells; place++) {
    const [index, term] = [length - cells + place + 1, tail[tail.length - cells + place]];
    const start = left + 1 + place * cell;
    box(start, top, cell - 1, 11, hueOf(term), 0.35);
    if (index === snapshotIndex) hatch(start, top, cell - 1, 11, theme.soft, 4);
    else label([String(term || '·')], start - 1, start + cell + 4, top + 9, { font: fonts.tiny, rank: ranks.state });
    if (index <= commitIndex) box(start, top + 11, cell, 2, theme.ink);
  }
  const applied = lastApplied === undefined ? '' : `, applied ${lastApplied}`;
  const snapshot = snapshotIndex ? `, snapshot up to ${snapshotIndex}` : '';
  const committed = `log ${length}, committed ${commitIndex}`;
  label([committed + applied + snapshot, committed, `log ${length}`], left + cells * cell, right, top + 9, { colour: theme.soft, hasHalo: true });
}

function drawNotes(on, [baseline, ...rows]) {
  if (!baseline) return;
  // Lost data comes first, so that it finds room for its label.
  const events = ['power', 'note', 'disk'].filter((kind) => !view.hidden.has(kind))
    .flatMap((kind) => on.events.filter((event) => event.kind === kind && isSeen(event.t, event.t)));
  for (const event of events) {
    const place = x(event.t);
    const colour = event.kind === 'power' ? theme.bad : theme.soft;
    // Above the text, so that it does not cross another note.
    box(place, baseline - 15, 1, 6, colour);
    const most = event.kind === 'power' ? 64 : 40;
    const text = event.text.length > most ? `${event.text.slice(0, most - 2)}…` : event.text;
    const elsewhere = rows.map((row) => ({ left: place, baseline: row }));
    label(text, place, Infinity, baseline, { colour, hasHalo: true, elsewhere });
  }
}

function drawGroup(lane) {
  const leading = lane.machines.flatMap((on) => on.bands.filter((band) => band.role === 'leader').map((band) => ({ on, ...band })));
  leading.sort((one, other) => one.term - other.term);
  eachSpan(leading, (band, left, right) => {
    const covering = leading.filter((other) => other.term > band.term && other.to > band.t && x(Math.min(other.to, end)) > left);
    const text = [`★ ${band.on.name} leads term ${band.term}`, `★ ${band.on.name}`];
    drawBand({ term: band.term, role: 'leader', text }, left, right, lane.top + 4, 18, Math.min(right, ...covering.map(({ t }) => x(t))));
  });
  for (const on of lane.machines) {
    eachSpan(on.bands, (band, left, right) => {
      if (!band.isDown) return;
      label([`${on.name} down`], left, Math.max(right, left + 90), lane.top + Math.min(55, lane.height - 7), { colour: theme.soft, canSlide: true, hasHalo: true });
    });
  }
  eachSpan(shards.get(lane.group), ({ configuration, shards: tiles, isMaster }, left, right) => {
    const width = Math.min(isMaster ? 26 : 14, (right - left - 44) / Math.max(tiles.length, 1));
    // The groups of the 6.5840 track have no configuration.
    if (configuration > 0) label([`#${configuration}`], left, Math.min(left + 36, right), lane.top + 36, { colour: theme.soft, rank: ranks.state });
    if (width < 5) return;
    tiles.forEach((tile, place) => {
      const start = left + 34 + place * width;
      box(start, lane.top + 26, width - 1, 13, hueOf(isMaster ? tile : tile * 3), isMaster && !tile ? 0.1 : 0.6);
      label([String(tile)], start - 1, start + width + 2, lane.top + 36, { font: fonts.tiny, rank: ranks.state });
    });
  });
}

const answerTo = (call) => run.operations.get(call.id)?.end;

function drawOperations(on, top, height) {
  for (const event of on.events) {
    if (event.kind !== 'call') continue;
    const answer = answerTo(event);
    const stop = answer?.t ?? on.lives.find((life) => life.to >= event.t)?.to ?? end;
    if (!isSeen(event.t, Math.min(stop, end))) continue;
    const [left, right] = [x(event.t), Math.max(x(Math.min(stop, end)), x(event.t) + 2)];
    box(left, top, right - left, height, theme.soft, answer ? 0.28 : 0.12);
    box(left, top, 1, height, theme.ink);
    if (answer) box(right - 1, top, 1, height, theme.ink); else hatch(left, top, right - left, height, theme.soft, 9);
    const output = answer?.output ? ` → ${answer.output}` : answer ? '' : ' … no reply';
    label(operationWords(event) + output, left, right, top + height / 2 + 3, { rank: ranks.state, canSlide: true, hasHalo: !answer });
    targets.push({ event, left, right, top, bottom: top + height });
  }
}

function drawTest(lane) {
  const rows = Array(Math.max(1, Math.floor((lane.height - 6) / 16))).fill(gutter());
  for (const event of run.events) {
    const isNews = ['test', 'network'].includes(event.kind) || event.kind === 'call' && event.on === 'the test';
    if (!isNews || event.isSetUp || !isSeen(event.t, event.t)) continue;
    const place = x(event.t);
    box(place, lane.top, 1, lane.height - 4, theme.soft, 0.6);
    const row = rows.findIndex((free) => free <= place);
    if (row < 0) continue;
    const text = event.kind === 'call' ? operationWords(event) : sentence(event).replace('the test ', '');
    rows[row] = place + 8 + Math.min(widthOf(text, fonts.normal), 415);
    label(text, place, place + 420, lane.top + 13 + row * 16, { font: fonts.normal, rank: ranks.state, hasHalo: true });
    targets.push({ event, left: place, right: rows[row], top: lane.top + row * 16, bottom: lane.top + 16 + row * 16 });
  }
}
