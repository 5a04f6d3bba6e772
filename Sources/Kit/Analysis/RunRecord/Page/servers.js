// What every server was and knew at the selected moment.

const usual = [
  'role', 'term', 'votedFor', 'votes', 'commitIndex', 'lastApplied', 'log', 'voters', 'learners', 'stateSize',
];
const titles = {
  votedFor: 'voted for', votes: 'votes from', commitIndex: 'committed', lastApplied: 'applied', stateSize: 'state (bytes)',
};
/** What stands elsewhere: a snapshot is a cell of the log. */
const unlisted = ['snapshotIndex'];
/** What never goes back while a server runs. */
const steady = ['term', 'commitIndex', 'lastApplied'];
/** In longer logs entries of one term share a cell. */
const longestInCells = 16;
/** The end of a log has so many cells. */
const mostCells = 12;

/** Whose votes a server has in its term, if it is a candidate or leads: its own, and those that had reached it. */
function votesOf(on, number) {
  if (!['candidate', 'leader'].includes(variable(on, 'role', number))) return undefined;
  const votes = votesIn(on, variable(on, 'term', number));
  const isOwn = variable(on, 'votedFor', number) === on.name;
  return servers.filter((voter) => (voter === on ? isOwn : votes.get(voter.name) <= number)).map((voter) => voter.name).join(' ');
}

/**
 * For each server that voted for a candidate in a term the number of the event with which its vote arrived. A vote is a
 * reply that explicitly grants it, or one from a server whose votedFor names the candidate, unless it explicitly refuses.
 */
function votesIn(on, term) {
  on.votes ??= new Map();
  if (on.votes.has(term)) return on.votes.get(term);
  const votes = new Map();
  for (const event of on.events) {
    const reply = event.kind === 'receive' ? event.message.send : undefined;
    const request = run.messages.get(reply?.answers)?.send;
    if (!request || votes.has(reply.on) || variable(on, 'term', event.i) !== term) continue;
    const voter = machine(reply.on);
    const isAskedForIt = variable(on, 'role', request.i) === 'candidate' && variable(on, 'term', request.i) === term;
    const hasVoted = variable(voter, 'term', reply.i) === term && variable(voter, 'votedFor', reply.i) === on.name;
    if (isAskedForIt && (hasVoted && reply.body?.voteGranted !== false || grantsVote(request, reply))) votes.set(voter.name, event.i);
  }
  on.votes.set(term, votes);
  return votes;
}

/** What a server is known to have of what a column shows. */
const valueOf = (on, name, number) => (name === 'votes' ? votesOf(on, number) : variable(on, name, number));

/** How many things have a column that only some labs' servers report. */
const mostOthers = 6;

/** What the table has columns for, by what the servers of the run report; of very many things those that changed last. */
function columnsOfServers(number) {
  const names = new Set(servers.flatMap((on) => [...on.variables.keys()]));
  if (names.has('votedFor')) names.add('votes');
  if (servers.some((on) => on.logs.some(({ terms }) => terms.length))) names.add('log');
  const others = [...names].filter((name) => !usual.includes(name) && !unlisted.includes(name));
  const change = new Map(others.map((name) => (
    [name, Math.max(...servers.map((on) => latest(on.variables.get(name) ?? [], number)?.event.i ?? -1))])));
  const latestOthers = new Set(others.toSorted((one, other) => change.get(other) - change.get(one)).slice(0, mostOthers));
  return [...usual.filter((name) => names.has(name)), ...others.filter((name) => latestOthers.has(name))];
}

function cellText(value) {
  if (value === undefined) return '';
  if (value === null) return '–';
  // Names and fields need no brackets where they are alone.
  if (Array.isArray(value)) return value.length ? value.join(' ') : 'none';
  return typeof value === 'object' ? fields(value) : String(value);
}

/** What each column shows of a server. */
function cellsOf(on, columns, number, isLong) {
  const lives = on.events.filter((event) => event.kind === 'start' || event.kind === 'crash');
  if (latest(lives, number, (event) => event.i)?.kind === 'crash') {
    return columns.map((_, place) => element('td', { text: place ? '' : 'down' }));
  }
  const news = view.selected?.kind === 'state' && view.selected.on === on.name ? view.selected.state : {};
  return columns.map((name) => {
    if (name === 'log') return element('td', {}, logCells(on, isLong, number));
    const value = valueOf(on, name, number);
    const highest = steady.includes(name) ? peak(on, name, number) : 0;
    if (highest > value) {
      const title = `it decreased from ${highest}`;
      return element('td', { text: `${value} ↓ ${highest}`, style: 'back', title });
    }
    const text = cellText(value);
    return element('td', { text, style: `${name in news ? 'new' : ''}${text.length > 20 ? ' words' : ''}` });
  });
}

function showServers() {
  const number = view.selected?.i ?? run.events.length - 1;
  const columns = columnsOfServers(number);
  // The servers of a protocol of one's own may report nothing.
  by('states').hidden = !columns.length;
  const isLong = servers.some((on) => logOf(on, number).length > longestInCells);
  const rows = servers.map((on) => element('tr', { style: run.verdict.failure?.on.includes(on.name) ? 'guilty' : '' },
    element('th', { text: on.name }), ...cellsOf(on, columns, number, isLong)));
  const names = columns.map((name) => (name === 'log' && isLong ? 'log: term and indexes' : titles[name] ?? name));
  const head = element('tr', {}, element('th'), ...names.map((text) => element('th', { text })));
  by('servers').replaceChildren(element('thead', {}, head), element('tbody', {}, ...rows));
}

function logCells(on, isLong, number) {
  const log = logOf(on, number);
  const commitIndex = variable(on, 'commitIndex', number) ?? 0;
  const snapshotIndex = variable(on, 'snapshotIndex', number) ?? 0;
  /** Neighbours of one term that are all committed, or all not. */
  const runs = [];
  log.forEach((term, place) => {
    // What a snapshot replaced has a cell of its own.
    if (place < snapshotIndex) return;
    const isCommitted = place < commitIndex;
    const last = runs.at(-1);
    if (isLong && last?.term === term && last.isCommitted === isCommitted) last.to = place + 1;
    else runs.push({ term, isCommitted, from: place + 1, to: place + 1 });
  });
  const hidden = Math.max(runs.length - mostCells, 0);
  const cells = runs.slice(hidden).map(({ term, isCommitted, from, to }) => {
    const indexes = from === to ? `${from}` : `${from}–${to}`;
    const text = isLong ? `${term || '·'}: ${indexes}` : term || '·';
    const cell = element('i', { text, style: isCommitted ? 'committed' : '', title: `index ${indexes}, term ${term}` });
    cell.style.background = `color-mix(in srgb, ${hueOf(term)} 40%, transparent)`;
    return cell;
  });
  const snapshot = snapshotIndex ? element('i', { text: `snapshot up to ${snapshotIndex}`, style: 'committed snapshot',
    title: `a snapshot has replaced the entries up to index ${snapshotIndex}, term ${log[snapshotIndex - 1]}` }) : undefined;
  const earlier = hidden ? element('i', { text: '…', title: `the log up to index ${runs[hidden].from - 1}` }) : undefined;
  return element('span', { style: 'log' }, snapshot, earlier, ...cells);
}
