/* global by, element, listed, patch, statusOf */
/* exported isIntroduction, nextStep, showPrimer */
// What a player who has not read the papers needs to know.

/** The first puzzles are about elections alone. They guide the player, and hide what only later ones need. */
const isIntroduction = (puzzle) => puzzle?.number <= 2;
const firstPuzzleWithLogs = 3;

/** Stars enclose the words that a paragraph defines. */
const primers = {
  elections: [
    '*Raft* keeps the same data on several servers, even if some of them fail. They elect one *leader*, which decides the order of all '
      + 'changes, and the others are its *followers*.',
    'Each election begins a new, numbered *term*. A follower that gets no message from a leader *times out*: it becomes a *candidate* for the '
      + 'next term, votes for itself, and sends RequestVote to the others. With votes from a majority, it leads that term. A term must never '
      + 'have two leaders, because they could make conflicting changes.',
  ],
  logs: [
    'The leader appends each submitted command to its *log*, as an *entry* with an index and a term, and copies it to the followers with '
      + 'AppendEntries. A *heartbeat* is the same message, sent regularly. Once a majority stores an entry of its term, the leader *commits* '
      + 'the log up to there. A committed entry must never be lost.',
  ],
  paxos: [
    '*Paxos* lets servers agree on one value for each *slot*, without a leader. A *proposer* numbers its attempt with a *ballot*. Every '
      + 'server is also an *acceptor*, which promises to refuse smaller ballots, and votes for a value by accepting it.',
  ],
};

/** Call it when a puzzle is opened. The primer is unfolded in the puzzles that introduce its terms. */
function showPrimer(puzzle, lab) {
  const isPaxos = lab.startsWith('Lab5');
  const paragraphs = isPaxos ? primers.paxos : [...primers.elections, ...(isIntroduction(puzzle) ? [] : primers.logs)];
  patch(by('primer'), [
    element('summary', {}, `How ${isPaxos ? 'Paxos' : 'Raft'} works`),
    paragraphs.map((text) => element('p', {}, text.split('*').map((part, index) => (index % 2 ? element('b', {}, part) : part)))),
  ]);
  by('primer').open = puzzle.number <= firstPuzzleWithLogs;
}

/** What the player of an introduction can do now. */
function nextStep({ machines, messages }) {
  const [leader] = machines.filter((each) => statusOf(each) === 'leader').sort((one, other) => other.term - one.term);
  const candidates = machines.filter((each) => statusOf(each) === 'candidate' && each.term >= (leader?.term ?? 0)).map(({ name }) => name);
  if (candidates.length && messages.some(({ rpc }) => rpc === 'RequestVote')) {
    return `${listed(candidates)} ${candidates.length > 1 ? 'are' : 'is'} asking for votes. Messages stay in flight until you press Deliver, `
      + 'so you choose their order. Other servers can time out meanwhile.';
  }
  if (!leader) return 'You control the timers and the network. Select a server, and press Time out to start an election.';
  const rivals = machines.filter(({ isServer, term = 0 }) => isServer && term < leader.term).map(({ name }) => name);
  const state = `${leader.name} leads term ${leader.term}`;
  if (rivals.length) return `${state}, but ${listed(rivals)} ${rivals.length > 1 ? 'have' : 'has'} not reached that term. Can another server still win it?`;
  return `${state}, and any new election is for a later term. Press Start again, and give it a rival before it wins.`;
}
