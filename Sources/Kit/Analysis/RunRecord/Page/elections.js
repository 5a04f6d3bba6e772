// Who stood for election and why, what became of each vote, and the time in which nobody led.

/** Each time that a server became a candidate, or went on to another term as one, in order. */
const candidacies = run.events.filter((event) => event.kind === 'state' && event.state.term !== undefined
  && variable(machine(event.on), 'role', event.i) === 'candidate');

/** Whom a server voted for in a term; null for nobody, undefined if it was never seen in that term. */
function voteOf(server, term) {
  const terms = server.variables.get('term') ?? [];
  const place = terms.findLastIndex(({ value }) => value === term);
  return place < 0 ? undefined : variable(server, 'votedFor', (terms[place + 1]?.event.i ?? Infinity) - 1);
}

/**
 * Whether a reply grants a vote, in the words of Figure 2. A faulty server can do so without changing its votedFor.
 * A request with a flag that is set may be a pre-vote.
 */
function grantsVote(request, reply) {
  return request.rpc === 'RequestVote' && reply?.body?.voteGranted === true && reply.body.term === request.body?.term
    && !Object.values(request.body ?? {}).includes(true);
}

/** Whether a log is more up-to-date than another, as section 5.4.1 has it. */
const isNewer = (log, other) => (log.at(-1) ?? 0) > (other.at(-1) ?? 0)
  || (log.at(-1) ?? 0) === (other.at(-1) ?? 0) && log.length > other.length;

/** What became of the vote that a candidate wanted from another server, in words. */
function fateOfVote(candidacy, voter) {
  const { term } = candidacy.state;
  const request = all.find(({ send }) => send.i > candidacy.i && send.on === candidacy.on && send.to === voter.name
    && send.answers === undefined && send.body?.term === term);
  const vote = voteOf(voter, term);
  const arrival = request?.receives[0];
  if (!request) return `${voter.name} was not asked for its vote`;
  if (!arrival) return `${voter.name} was not reached`;
  const reply = all.find(({ send }) => send.answers === request.send.id);
  if (vote === candidacy.on || grantsVote(request.send, reply?.send)) {
    return `${voter.name} voted for it${reply && !reply.receives.length ? ', but its reply did not arrive' : ''}`;
  }
  if (vote) return `${voter.name} had voted for ${vote}`;
  if (variable(voter, 'term', arrival.i) > term) return `${voter.name} was in a newer term`;
  const isBehind = isNewer(logOf(voter, arrival.i), logOf(machine(candidacy.on), candidacy.i));
  return `${voter.name} did not grant its vote${isBehind ? ' (its log is more up-to-date)' : ''}`;
}

/** What came of an election, in words. */
function electionWords(candidacy) {
  const { group } = machine(candidacy.on);
  const voters = servers.filter((server) => server.group === group && server.name !== candidacy.on);
  const fates = voters.map((voter) => fateOfVote(candidacy, voter));
  return `${candidacy.on} started an election for term ${candidacy.state.term}: ${fates.join('; ')}.`;
}

/** Whether a message is a request of one who led when it left. */
const isOfLeader = ({ send }) => send !== undefined && send.answers === undefined
  && variable(machine(send.on), 'role', send.i) === 'leader';

/** What a server had last heard of a leader before it stood for election, and what had not reached it since, in words. */
function reasonToStand(candidacy) {
  const { on, t, i } = candidacy;
  const heard = machine(on).events
    .findLast((event) => event.i < i && event.kind === 'receive' && isOfLeader(event.message));
  if (!heard) return `${on} had not yet received a message from any leader.`;
  const { send } = heard.message;
  const missed = all.filter((message) => message.send.to === on && message.send.i > send.i && message.send.i < i
    && isOfLeader(message) && !message.receives.some((arrival) => arrival.i < i));
  const fates = missed.map((message) => `${message.send.on}'s ${message.send.rpc} ${
    message.receives.length ? 'arrived too late' : message.held ? 'was held by the test' : 'was lost'}`);
  const counted = [...new Set(fates)].map((fate) => {
    const count = fates.filter((other) => other === fate).length;
    return count > 1 ? `${fate} (${count} times)` : fate;
  });
  const pause = `${((t - heard.t) / 1e6).toFixed(0)} ms`;
  return `${on} last received a leader's message (${send.on}'s ${send.rpc}) ${pause} before its election for term ${candidacy.state.term}. `
    + `After that, ${counted.join(', ') || 'no leader sent it anything'}.`;
}

/**
 * The time in which nobody led, before a failure that was long in coming, among the servers that it is about, or all if it
 * is about clients. Undefined if one of them leads.
 */
function timeWithoutLeader({ on, since, t }) {
  const concerned = servers.filter((server) => on.includes(server.name));
  const among = concerned.length ? concerned : servers;
  const leading = among.flatMap((server) => server.bands).filter((band) => band.role === 'leader' && band.t < t);
  const areOfRaft = servers.some((server) => server.variables.has('role'));
  if (!isTime(since) || !areOfRaft || leading.some((band) => band.to > t)) return undefined;
  const from = leading.length ? Math.max(...leading.map((band) => band.to)) : since;
  return { from, to: t, among: among.map((server) => server.name) };
}

/**
 * What there is to say of a failure that was long in coming: who stood for election while nobody led, or why somebody did
 * though one led. Sentences, some with the event that they are about.
 */
function wordsOnElections(failure) {
  const silence = timeWithoutLeader(failure);
  if (!silence) {
    return candidacies.filter((event) => event.t === failure.since)
      .map((event) => ({ text: reasonToStand(event), event }));
  }
  const { from, to, among } = silence;
  const held = candidacies.filter((event) => event.t >= from && event.t <= to && among.includes(event.on));
  const idle = among.filter((name) => !held.some((event) => event.on === name)).join(', ');
  const last = held.slice(-3);
  const words = [
    `There was no leader among ${among.join(', ')} for ${((to - from) / 1e9).toFixed(1)} s, starting at ${seconds(from)}.`,
    held.length ? idle && `${idle} did not start an election.` : 'No server started an election.',
    held.length > last.length && `There were ${held.length} elections. The last ones were:`,
  ];
  return [{ text: words.filter(Boolean).join(' ') }, ...last.map((event) => ({ text: electionWords(event), event }))];
}
