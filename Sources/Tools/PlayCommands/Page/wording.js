/* exported canonicalMove, capitalised, counted, listed, messageText, readable */
// Turns the graders' text into what a player needs to read, and a player's typing into moves.

const capitalised = (text) => text[0].toUpperCase() + text.slice(1);
const counted = (count, noun) => `${count} ${noun}${count === 1 ? '' : 's'}`;
const listed = (names) => new Intl.ListFormat('en-GB').format(names);

/** Rounds nanoseconds to milliseconds, and calls a Paxos instance by the slot that the player chose. */
const readable = (text) => text.replace(/version (\d+) of 'slot'/g, 'slot $1')
  .replace(/\b(\d+\.\d{7,9}) s\b/g, (_, seconds) => `${Number(seconds).toFixed(3)} s`);

/** Begins with the name by which a move refers to the message. Omits type names, empty fields and the sender's ID. */
function messageText(id, text) {
  const quoted = /("(?:[^"\\]|\\.)*"|'[^']*')/;
  const shorten = (part) => part.replace(/\b[A-Z]\w*(<[\w<>, ]+>)?(?=\()/g, '')
    .replace(/, (\w+: nil|(leader|candidate)I[Dd]: \d+|command: \d+ bytes)|client: \d{7,}, |instance: (?=slot)/g, '');
  const fields = readable(text).split(quoted).map((part, index) => (index % 2 ? part : shorten(part))).join('');
  return `${id.slice(id.indexOf(':') + 1)} ${fields.replace(/^\((?:request|write): (\(.*\))\)$/, '$1')}`;
}

/** Spells a typed move as the game stores it. Commands, keys and values stay as they were typed. */
function canonicalMove(typed, { view, offers }) {
  const [, amount, unit] = typed.match(/^run (\d*\.?\d+) ?(m?s)$/i) ?? [];
  if (unit) return `run ${unit.length === 1 ? Number(`${amount}e3`) : amount}`;
  const spelled = (word, known) => known.find((each) => each.toLowerCase() === word.toLowerCase()) ?? word;
  const names = [...view.machines.map(({ name }) => name), ...view.messages.map(({ rpc }) => rpc), 'Reply'];
  const named = (text) => text.replace(/ ?, ?/g, ',').replace(/\w+(\.\d+)?/g, (word) => spelled(word, names));
  const [first, ...words] = typed.split(' ');
  const verb = first.toLowerCase();
  if (verb === 'settle') return [verb, ...words.length ? named(words.join(' ')).split(',') : []].join(' ');
  if (verb === 'clock') return named(typed.toLowerCase());
  if (verb !== 'ask' || words.length < 2) return `${verb} ${named(words.join(' '))}`.trim();
  const operation = words[1].toLowerCase();
  const parameters = offers.filter(({ kind, move }) => kind === 'ask' && move.endsWith(` ${operation}`)).map((offer) => offer.parameters);
  const values = words.slice(2).map((word, index) => spelled(word, parameters.flatMap((each) => each[index]?.choices ?? []))).join(' ');
  return `ask ${named(words[0])} ${operation} ${parameters[0]?.[0]?.name === 'voters' ? named(values.toLowerCase()) : values}`.trim();
}
