/* global listed, readable */
/* exported storyOf */
// Tells how a puzzle's harm came about, from the run's record. Puzzles run the reference, so its messages are known.

const longestStory = 16;

/** @returns a function that describes an event of the term with two leaders, and ignores other terms */
function electionNarrator(term) {
  const votes = [];
  return ({ kind, on, to, id, body, state }, server) => {
    if (kind === 'send' && body?.voteGranted) {
      const rival = votes.find((vote) => vote.voter === on && vote.term === body.term && vote.to !== to)?.to;
      votes.push({ id, voter: on, to, term: body.term });
      if (body.term !== term) return undefined;
      return rival ? { text: `${on} votes twice in term ${term}: first for ${rival}, and now for ${to}.`, isMistake: true } : { text: `${on} votes for ${to}.` };
    }
    if (server.term !== term) return undefined;
    const arrived = kind === 'receive' && votes.find((vote) => vote.id === id);
    if (arrived && server.role === 'candidate') {
      arrived.isReceived = true;
      if (arrived.term !== term) return { text: `${on} receives ${arrived.voter}'s vote from term ${arrived.term}.` };
    }
    if (state?.term && server.role === 'candidate') return { text: `${on} becomes a candidate for term ${term}, and votes for itself.` };
    if (state?.votedFor === null && state.term === undefined) return { text: `${on} forgets its vote.`, isMistake: true };
    if (state?.role !== 'leader') return undefined;
    const voters = new Set([on, ...votes.filter((vote) => vote.to === on && vote.isReceived).map(({ voter }) => voter)]);
    return { text: `${on} has the votes of ${listed(voters)}, and becomes leader.` };
  };
}

function acceptorChange(slot, { promised, accepted }, before) {
  if (accepted && accepted !== before?.accepted) return `accepts ballot ${accepted} for ${slot}`;
  return promised === '(0, 0)' ? `has no promise for ${slot}` : `has promised ballot ${promised} for ${slot}`;
}

/** Describes an event that concerns leaders, logs, clients or acceptors. */
function dataNarrator({ kind, on, op, key, value, output, state = {} }, server, before) {
  if (kind === 'call' && key) return { text: `${on} calls ${op}(${[key, value].filter(Boolean).join(', ')}).` };
  if (kind === 'return' && on !== 'the test') return { text: `${on}'s call returns${output === null ? '' : ` ${JSON.stringify(output)}`}.` };
  const { role, log, commitIndex } = state;
  const changes = [
    role === 'leader' && `becomes leader of term ${server.term}`,
    log?.terms.length && `has an entry of term ${log.terms.at(-1)} at index ${log.from + log.terms.length - 1}`,
    log?.terms.length === 0 && before.log?.terms.length && `loses its entries from index ${log.from} on`,
    commitIndex && `commits index ${commitIndex}`,
    ...Object.entries(state).map(([slot, now]) => now?.promised && acceptorChange(slot, now, before[slot])),
  ].filter(Boolean);
  return changes.length > 0 && { text: `${on} ${listed(changes)}.` };
}

/** @returns the last steps before the failure, and the number of the first of them */
function storyOf(record) {
  const events = record.split('\n').filter(Boolean).map((line) => JSON.parse(line));
  const failure = events.findLast(({ kind }) => kind === 'verdict')?.failure;
  const narrate = failure?.kind === 'twoLeaders' ? electionNarrator(failure.term) : dataNarrator;
  const servers = new Map();
  const steps = events.map((event) => {
    const before = servers.get(event.on) ?? {};
    servers.set(event.on, { ...before, ...event.state });
    return event.kind === 'crash' ? { text: `${event.on} crashes.` } : narrate(event, servers.get(event.on), before);
  }).filter(Boolean);
  return {
    start: Math.max(steps.length - longestStory, 0) + 1,
    steps: steps.slice(-longestStory).map((step) => ({ ...step, text: readable(step.text) })),
  };
}
