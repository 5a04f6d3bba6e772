// The record of a run, read back: its events in order, and what they say of machines, messages and operations.

const run = { events: [], machines: new Map(), messages: new Map(), operations: new Map(), header: {}, verdict: {} };

function machine(name) {
  if (!run.machines.has(name)) {
    run.machines.set(name, { name, isServer: false, group: name, events: [], lives: [], variables: new Map(), logs: [] });
  }
  return run.machines.get(name);
}

/** Takes one line. Every event but the first few gets a place in `run.events`, its number in the page. */
function read(event, number) {
  event.line = number;
  if (event.kind === 'sequel') {
    run.hasSequel = !run.header.isSideBySide;
    if (run.hasSequel) for (const later of event.events) read(later);
    return;
  }
  if (event.kind === 'run') { run.header = event; return; }
  if (event.kind === 'machine') {
    const named = machine(event.on);
    if (event.server !== undefined) named.isServer = event.server;
    if (event.group) named.group = event.group;
    return;
  }
  event.i = run.events.length;
  run.events.push(event);
  if (event.kind === 'verdict') {
    if (run.hasSequel) run.laterFailure = event.failure?.later;
    if (run.hasSequel) event.t = Math.max(event.t, run.laterFailure?.t ?? 0, run.events.at(-2)?.t ?? 0);
    run.verdict = event;
    return;
  }
  readMessage(event);
  if (event.kind === 'call') run.operations.set(event.id, { call: event });
  if (event.kind === 'return' && run.operations.has(event.id)) run.operations.get(event.id).end = event;
  // Where a message was lost nobody noticed anything.
  if (event.on === undefined || event.kind === 'lost') return;
  const on = machine(event.on);
  event.before = on.events.at(-1);
  on.events.push(event);
  if (event.kind === 'start') on.lives.push({ from: event.t, to: Infinity });
  if (event.kind === 'crash' && on.lives.length) on.lives.at(-1).to = event.t;
  if (event.kind === 'state') readState(on, event);
  if (event.kind === 'start' || event.kind === 'crash') forget(on, event);
}

function readMessage(event) {
  if (event.kind === 'send') {
    run.messages.set(event.id, { send: event, receives: [] });
    event.message = run.messages.get(event.id);
  } else if (['receive', 'lost', 'held'].includes(event.kind)) {
    // The sending may be among what was left out of a long run.
    event.message = run.messages.get(event.id) ?? { receives: [] };
    if (event.kind === 'receive') event.message.receives.push(event); else event.message[event.kind] = event;
  }
}

function readState(on, event) {
  event.was = {};
  for (const [name, value] of Object.entries(event.state)) {
    if (name === 'log') { on.logs.push({ event, ...value }); continue; }
    if (!on.variables.has(name)) on.variables.set(name, []);
    event.was[name] = on.variables.get(name).at(-1)?.value;
    on.variables.get(name).push({ event, value });
  }
}

/** What was in a machine's memory is gone. */
function forget(on, event) {
  for (const history of on.variables.values()) history.push({ event, value: undefined });
  on.logs.push({ event, from: 1, terms: [] });
}

/** The last item of a list ordered by events that is no later than the event of a number; undefined if there is none. */
function latest(list, number, numberOf = (item) => item.event.i) {
  let [low, high] = [0, list.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (numberOf(list[middle]) <= number) low = middle + 1; else high = middle;
  }
  return list[low - 1];
}

/** A server's variable after an event. */
const variable = (on, name, number) => latest(on.variables.get(name) ?? [], number)?.value;

/** The highest that a number was since the machine started, up to an event. */
function peak(on, name, number) {
  let highest = 0;
  for (const { event, value } of on.variables.get(name) ?? []) {
    if (event.i > number) break;
    highest = value === undefined ? 0 : Math.max(highest, value);
  }
  return highest;
}

/** The terms of the entries in a server's log after an event, from index 1 on. */
function logOf(on, number) {
  const known = on.logCache;
  let [log, place] = known && known.number <= number ? [known.log, known.place] : [[], 0];
  for (; place < on.logs.length && on.logs[place].event.i <= number; place++) {
    const { from, terms } = on.logs[place];
    log = log.slice(0, from - 1).concat(terms);
  }
  on.logCache = { number, log, place };
  return log;
}

// --- Causes

/** For each machine the last of its events that can have had to do with an event: happened-before, as Lamport has it. */
function causalPast(event) {
  const last = new Map([[event.on, event.i]]);
  for (let number = event.i; number >= 0; number--) {
    const other = run.events[number];
    if (other.kind !== 'receive' || !(last.get(other.on) >= number)) continue;
    const sender = other.message.send;
    if (sender && !(last.get(sender.on) >= sender.i)) last.set(sender.on, sender.i);
  }
  return last;
}

/** What a test asked a server for in the step that changed it: no message tells of that. */
function askedFor(event) {
  let before = event.kind === 'state' ? run.events[event.i - 1] : undefined;
  while (before?.kind === 'state' && before.on === event.on && before.t === event.t) before = run.events[before.i - 1];
  const call = before?.kind === 'return' ? run.operations.get(before.id)?.call : undefined;
  return call && call.at === event.on && call.t === event.t ? call : undefined;
}

/** What a machine heard in an event's step, which is told before what the step did; else what it did before that step. */
function heardBefore(event) {
  let heard = event.before;
  while (heard && heard.t === event.t && heard.kind !== 'receive') heard = heard.before;
  return heard;
}

/** What made an answer: the reply that came, or the last that had happened to the server that a test asked. */
function madeAnswer(event) {
  const call = run.operations.get(event.id)?.call;
  return call?.at === undefined ? heardBefore(event) : latest(machine(call.at).events, event.i, (other) => other.i);
}

/** The request that a reply answers, as its server got it. */
const answered = (event) => event.kind === 'send'
  && run.messages.get(event.answers)?.receives.findLast((arrival) => arrival.i < event.i);

/** What an event directly followed from, the nearest first: a message's sending, else what its machine heard or did. */
function causesOf(event) {
  const heard = heardBefore(event);
  const causes = [askedFor(event), event.kind !== 'send' && event.message?.send];
  if (event.kind === 'return') causes.push(madeAnswer(event), run.operations.get(event.id)?.call);
  // Who waits before it answers does so because of what it hears then.
  causes.push(...(heard?.t === event.t ? [heard, answered(event)] : [answered(event), heard]));
  return [...new Set(causes.filter(Boolean))];
}

/** The end of the last write that was over when a read began, and of the same key: the read must have seen it. */
function writeBefore(read) {
  if (read?.op !== 'get') return undefined;
  return run.events.findLast((event) => {
    const call = event.i < read.i && event.kind === 'return' ? run.operations.get(event.id)?.call : undefined;
    return call?.key === read.key && call?.op !== 'get';
  });
}

// --- Words

/** A value on one line. */
function brief(value) {
  if (value === null || value === undefined) return 'none';
  if (Array.isArray(value)) {
    if (value.length < 17 && value.every(Number.isFinite)) return value.length ? value.join(' ') : 'none';
    // The record has already replaced the middle of a long list.
    const length = value.reduce((sum, item) => sum + Number(typeof item === 'string' && item.match(/^… (\d+) more …$/)?.[1] || 1), 0);
    const items = value.length > 4 ? [...value.slice(0, 2), `… ${length - 3} more …`, value.at(-1)] : value;
    return `[${items.map(brief).join(', ')}]`;
  }
  if (typeof value === 'object') return `(${fields(value)})`;
  return String(value);
}

/** Swift calls a value of an enum's case `_0` where the code gives it no name. */
const isUnnamed = (name) => /^_\d+$/.test(name);

const fields = (value) => Object.entries(value).map(([name, field], _, all) => {
  const words = brief(field);
  if (!isUnnamed(name)) return words === '()' ? name : `${name} ${words}`;
  return all.length === 1 && field?.constructor === Object ? fields(field) : words;
}).join(', ');

/** News of a log without the entries that a snapshot replaced, whose terms nobody knows. */
function withoutReplaced({ from, terms }) {
  const count = Math.max(terms.findIndex((term) => term !== 0), 0);
  return { from: from + count, terms: terms.slice(count) };
}

/** What is new in a server, and what it was before. */
const changes = ({ state, was }) => Object.entries(state).map(([name, value]) => {
  const before = was[name] === undefined || was[name] === null ? '' : `, was ${brief(was[name])}`;
  return `${name} ${brief(name === 'log' ? withoutReplaced(value) : value)}${before}`;
}).join('; ');

const rpcOf = (event) => event.message?.send?.rpc ?? '';
const isReply = (message) => message.send?.answers !== undefined;

function messageWords(message) {
  if (!message.send) return 'a message whose send event was omitted';
  const { rpc, body, text } = message.send;
  if (text) return isReply(message) ? `${rpc} reply: ${text}` : text;
  const contents = body && typeof body === 'object' ? fields(body) : brief(body);
  return `${rpc}${isReply(message) ? ' reply' : ''}${contents && ` (${contents})`}`;
}

/** A reply's first Boolean field, which usually says whether the request succeeded. */
function replyWords({ send }) {
  const said = Object.values(send.body ?? {}).find((value) => typeof value === 'boolean');
  return said === undefined ? '' : said ? 'yes' : 'no';
}

const linkWords = (links) => links.map(([from, to]) => `${from}→${to}`).join(' ');

const reasons = {
  lost: 'is lost on the way to', unreachable: 'does not reach, or gets no reply from,', late: 'arrives too late for',
  unanswered: 'gets no reply from',
};

function operationWords({ op, key, value, version, at }) {
  const contents = [at && `at ${at}`, key, value !== undefined && value !== null && `'${value}'`].filter(Boolean);
  if (version !== undefined) contents.push(`version ${version}`);
  return contents.length ? `${op}(${contents.join(', ')})` : op;
}

/** The stored text of a test's action cannot change, so it is reworded for display. `Text/Rewording.swift` has the same table. */
const rewordings = [
  ['stands still for', 'is paused for'],
  ['has a clock from now on that runs at', 'now has a clock that runs at'],
  ['take as long as all others', 'have the normal latency'],
  ['is to stand for election', 'will start an election'],
  ['is to stand in vain', 'will start an election and lose it'],
  ['takes itself for the leader', 'still acts as the leader'],
  [', reaches ', ', sends to '],
  [', hears ', ', receives from '],
  ['nobody cannot', 'every server can'],
];
const reworded = (text) => rewordings.reduce((result, [stored, displayed]) => result.replaceAll(stored, displayed), text);

/** An event as a sentence. */
function sentence(event) {
  if (event === setUp) return `set-up: ${servers.map((server) => server.name).join(', ')} start`;
  switch (event.kind) {
    case 'start': return `${event.on} starts`;
    case 'crash': return `${event.on} crashes`;
    case 'send': return `${event.on} sends to ${event.to}: ${messageWords(event.message)}`;
    case 'receive': return `${event.on} receives from ${event.message.send?.on ?? 'an unknown machine'}: ${messageWords(event.message)}`;
    case 'lost':
      if (event.why === 'unanswered' && event.message.send) {
        return `${event.on} gets no reply, because ${event.message.send.to}'s handler returned nil: ${messageWords(event.message)}`;
      }
      return `${event.message.send?.on ?? 'an unknown machine'}'s message ${reasons[event.why] ?? event.why} ${event.on}: ${
      messageWords(event.message)}`;
    case 'held': return `the test holds a message from ${event.on}: ${messageWords(event.message)}`;
    case 'state': return `${event.on} now has ${changes(event)}`;
    case 'cut': return `cut: ${linkWords(event.links)}`;
    case 'mend': return `healed: ${linkWords(event.links)}`;
    case 'network': return `the network${event.about ? ` of ${event.about}` : ''}: ${event.text || 'back to normal'}`;
    case 'call': return `${event.on} calls ${operationWords(event)}`;
    case 'return': return `${event.on} gets the result of ${
      operationWords(run.operations.get(event.id)?.call ?? { op: 'an operation' })}${event.output ? `: ${event.output}` : ''}`;
    case 'apply': return `${event.on} applies ${event.text}`;
    case 'note': return `${event.on} notes: ${event.text}`;
    case 'disk': case 'power': return `${event.on} ${event.text}`;
    case 'test': return `${event.on} ${reworded(event.text ?? '')}`;
    case 'gap': return `${event.count} earlier messages are omitted because the run is long`;
    case 'verdict': return event.passed ? 'the run passes' : `the run fails${event.failure?.kind ? `: ${event.failure.kind}` : ''}`;
    default: return event.kind;
  }
}

/** Whether a field that may be missing or null holds a time. */
const isTime = (value) => Number.isFinite(value);
const seconds = (time) => `${(Math.floor(time / 1e3) / 1e6).toFixed(6)} s`;

document.getElementById('record').textContent.trimStart().split('\n').forEach((line, number) => line && read(JSON.parse(line), number));

// --- The set-up

const firstMessage = run.events.findIndex((event) => event.kind === 'send');

/** Whether an event only sets a run up: servers start and are connected, a test asks who leads before anybody can. */
function isOfSetUp(event) {
  const isOfStart = ['start', 'state', 'cut', 'mend'].includes(event.kind) || event.text === 'is connected';
  if (event.t === 0 && isOfStart) return true;
  return ['call', 'return'].includes(event.kind) && event.i < firstMessage
    && run.operations.get(event.id)?.end?.output === 'not the leader';
}

for (const event of run.events) event.isSetUp = isOfSetUp(event);
/** The event that stands for all of the set-up. */
const setUp = run.events.findLast((event) => event.isSetUp && event.t === 0);
