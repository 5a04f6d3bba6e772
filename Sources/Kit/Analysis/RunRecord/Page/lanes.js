// What each machine's lane shows over time, worked out once: role and term, the log, who can talk to whom.

const end = run.events.at(-1)?.t ?? 0;

/** Appends a span of time to a list, if it differs from the one before, which ends there. */
function span(list, t, value) {
  const last = list.at(-1);
  if (last && last.key === value.key) return;
  if (last) last.to = t;
  // What lasted no time was never to be seen.
  if (last && last.to === last.t) list.pop();
  list.push({ ...value, t, to: Infinity });
}

function bandsOf(on) {
  const [bands, strips] = [[], []];
  const now = {};
  let log = [];
  for (const event of on.events) {
    if (event.kind === 'crash') {
      span(bands, event.t, { key: 'down', isDown: true });
      span(strips, event.t, { key: 'down', isDown: true });
      for (const name of Object.keys(now)) delete now[name];
      log = [];
    } else if (event.kind === 'start') {
      span(bands, event.t, { key: 'up', role: '', term: undefined });
      span(strips, event.t, { key: 'up', length: 0, tail: [] });
    } else if (event.kind === 'state') {
      Object.assign(now, event.state);
      if (event.state.log) log = log.slice(0, event.state.log.from - 1).concat(event.state.log.terms);
      const { role, term, commitIndex, lastApplied, snapshotIndex = 0 } = now;
      span(bands, event.t, roleBand(now, event.state) ?? { key: `${role} ${term}`, role, term });
      span(strips, event.t, {
        key: `${log.length} ${log.at(-1)} ${commitIndex} ${lastApplied} ${snapshotIndex}`, length: log.length,
        // Of what a snapshot replaced, its last entry stands for all.
        tail: log.slice(Math.max(snapshotIndex - 1, log.length - 8, 0)), commitIndex, lastApplied, snapshotIndex,
      });
    }
  }
  return { bands, strips };
}

/** Servers without roles and terms show the last ballot that they promised, or what else they reported last. */
function roleBand(now, news) {
  if (now.role !== undefined || now.term !== undefined) return undefined;
  const [name, value] = Object.entries(news).at(-1);
  if (value?.promised !== undefined) {
    const ballot = Number(value.promised.match(/\d+/)?.[0] ?? 0);
    return { key: `${name} ${value.promised}`, text: `${name}: promised ${value.promised}`, term: ballot };
  }
  return { key: brief(value), text: `${name} ${brief(value)}`, term: 0 };
}

/** For each server the times in which it couldn't talk to all others of its group, to whom it could, and whether they were a majority. */
function cutsOf(servers) {
  const down = new Set();
  const spans = new Map(servers.map((server) => [server.name, []]));
  const peers = (server) => servers.filter((other) => other !== server && other.group === server.group);
  for (const event of run.events) {
    if (event.kind !== 'cut' && event.kind !== 'mend') continue;
    for (const [from, to] of event.links) {
      if (event.kind === 'cut') down.add(`${from} ${to}`); else down.delete(`${from} ${to}`);
    }
    for (const server of servers) {
      const isUp = (from, to) => !down.has(`${from.name} ${to.name}`);
      const [both, sends, hears] = [[], [], []];
      for (const peer of peers(server)) {
        const [out, back] = [isUp(server, peer), isUp(peer, server)];
        if (out && back) both.push(peer.name); else if (out) sends.push(peer.name); else if (back) hears.push(peer.name);
      }
      const text = both.length === peers(server).length ? '' : [
        both.length || sends.length || hears.length ? '' : 'cut off', both.length ? `connected only to ${both.join(' ')}` : '',
        sends.length ? `can send to ${sends.join(' ')}` : '', hears.length ? `can receive from ${hears.join(' ')}` : '',
      ].filter(Boolean).join(', ');
      // Where the membership can change, only the voters count.
      const voters = String(variable(server, 'voters', event.i)).match(/\bS\d+\b/g) ?? [server, ...peers(server)].map(({ name }) => name);
      const hasMajority = voters.filter((name) => name === server.name || both.includes(name)).length > voters.length / 2;
      const missing = peers(server).map(({ name }) => name).filter((name) => !both.includes(name));
      const isSimple = text && hasMajority && !sends.length && !hears.length;
      span(spans.get(server.name), event.t, { key: text, text: isSimple ? `no link to ${missing.join(' ')}` : text, hasMajority });
    }
  }
  return spans;
}

const servers = [...run.machines.values()].filter((on) => on.isServer);
const cuts = cutsOf(servers);
for (const server of servers) Object.assign(server, bandsOf(server), { cuts: cuts.get(server.name) });
if (run.header.isSideBySide) servers.forEach(endWithItsRun);

/** Of two runs one is over sooner, and its servers with it. */
function endWithItsRun(server) {
  const ends = servers.filter((other) => other.group === server.group).map((other) => other.events.at(-1)?.t ?? 0);
  for (const last of [server.bands.at(-1), server.strips.at(-1), server.cuts.at(-1)]) {
    if (last?.to === Infinity) last.to = Math.max(...ends);
  }
}

/** The shards that a group serves over time, by what its most advanced server reports. */
function shardsOf(group) {
  const spans = [];
  let newest = -1;
  for (const event of run.events) {
    if (event.kind !== 'state' || !event.state.serves && event.state.configuration === undefined) continue;
    const on = machine(event.on);
    if (on.group !== group) continue;
    const configuration = variable(on, 'configuration', event.i) ?? 0;
    if (configuration < newest) continue;
    newest = configuration;
    const shards = variable(on, 'serves', event.i) ?? variable(on, 'owners', event.i) ?? [];
    span(spans, event.t, { key: `${configuration} ${shards}`, event, configuration, shards, isMaster: variable(on, 'owners', event.i) !== undefined });
  }
  return spans;
}

const groups = [...new Set(servers.map((server) => server.group))];
/** A group has a lane of its own where a run has several, or where it tells who has which shard. */
const isFoldable = groups.length > (run.header.isSideBySide ? 2 : 1) || servers.some((server) => server.variables.has('owners'));
const shards = new Map(isFoldable ? groups.map((group) => [group, shardsOf(group)]) : []);
/** The groups that show each server: at first those that the violation is about. Of two runs side by side all are shown. */
const opened = new Set(run.header.isSideBySide || groups.length === 1 ? groups
  : (run.verdict.failure?.on ?? []).map((name) => machine(name).group).filter((group) => groups.includes(group)));

/** For each kind of lane: its least height, its usual height, and its share of any further room. */
const heights = {
  test: [22, 40, 0.1], server: [18, 64, 1], group: [46, 62, 0.3], client: [18, 20, 0.25],
};

/** Gives the lanes heights that add up to the room, if they fit. Lanes that a failure involves shrink last, and grow fastest. */
function fit(list, room) {
  const isFavoured = (lane) => lane.kind === 'server' && isInvolved(lane.name);
  const total = (measure) => list.reduce((sum, lane) => sum + measure(lane), 0);
  const least = (lane) => (isFavoured(lane) ? 42 : heights[lane.kind][0]);
  const usual = (lane) => (lane.kind === 'client' && isInvolved(lane.name) ? 34 : heights[lane.kind][1]);
  const share = (lane) => heights[lane.kind][2] * (isFavoured(lane) ? 1.25 : 1);
  const spare = (room ?? total(usual)) - total(usual);
  const squeeze = Math.min(1, -spare / (total(usual) - total(least) || 1));
  const sizes = list.map((lane) => usual(lane) + (spare >= 0 ? spare * share(lane) / total(share) : squeeze * (least(lane) - usual(lane))));
  let bottom = above;
  list.forEach((lane, place) => {
    const top = Math.round(bottom);
    bottom += sizes[place];
    const height = Math.round(bottom) - top;
    // A tall server lane has a free area below the band and the log. Its messages then start there, away from the text.
    const [freeTop, freeBottom] = [top + 38, top + height - 15];
    const hasRail = lane.kind === 'server' && height >= 84;
    const rail = hasRail ? Math.max(Math.round((freeTop + freeBottom) / 2), freeTop + 22) : top + (lane.kind === 'client' ? height / 2 - 2 : Math.min(13, height - 12));
    const isFree = (baseline) => lane.kind === 'server' && baseline - 9 >= freeTop - 1 && baseline <= freeBottom;
    Object.assign(lane, { top, height, hasRail, rail, isFree });
  });
  list.height = Math.round(bottom);
}

/** The hand-overs of shards, in order: when one group stopped serving a shard, and its `arrival` at another, if it did arrive. */
const moves = (() => {
  const changes = groups.flatMap((group) => (shards.get(group) ?? []).filter((span) => !span.isMaster)
    .map((span) => ({ group, ...span }))).sort((one, other) => one.t - other.t);
  const [found, last, served] = [[], new Map(), new Map()];
  for (const { group, t, event, configuration, shards: now } of changes) {
    for (const shard of served.get(group) ?? []) if (!now.includes(shard)) last.set(shard, { shard, from: group, t, event, configuration });
    for (const shard of now) {
      const before = last.get(shard);
      if (before && before.from !== group && !served.get(group)?.includes(shard)) found.push({ ...before, to: group, arrival: t });
      last.delete(shard);
    }
    served.set(group, now);
  }
  // A follower that lags behind can make a shard seem lost.
  const isServed = ({ shard, configuration }) => servers.some((on) => on.variables.get('serves')
    ?.some(({ event, value }) => value?.includes(shard) && variable(on, 'configuration', event.i) >= configuration));
  return [...found, ...[...last.values()].filter((move) => !isServed(move))].sort((one, other) => one.t - other.t);
})();

/** How much room there is above the lanes, for the times. */
const above = 22;

/**
 * The lanes from top to bottom, by what is folded now. Of clients there can be many; those that do nothing meanwhile have none.
 * @param isBusy says whether a machine does anything in the time that is shown
 * @param room the height to fill, or undefined if the page grows with the lanes
 */
function lanes(isBusy, room) {
  const list = [];
  const others = [...run.machines.values()].filter((on) => !on.isServer);
  const test = run.events.some((event) => ['test', 'network'].includes(event.kind) || event.on === 'the test');
  if (test) list.push({ kind: 'test', name: 'the test', machines: [machine('the test')] });
  for (const group of groups) {
    const members = servers.filter((server) => server.group === group);
    if (isFoldable) list.push({ kind: 'group', name: group, machines: opened.has(group) ? [] : members, group });
    if (!isFoldable || opened.has(group)) {
      for (const server of members) list.push({ kind: 'server', name: server.name, machines: [server] });
    }
  }
  for (const client of others) {
    if (client.name !== 'the test' && isBusy(client)) {
      list.push({ kind: 'client', name: client.name, machines: [client] });
    }
  }
  fit(list, room && room - above);
  list.of = new Map(list.flatMap((lane) => lane.machines.map((on) => [on.name, lane])));
  return list;
}
