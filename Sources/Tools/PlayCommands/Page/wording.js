/* exported capitalised, counted, listed, messageText, readable */
// Turns the graders' text into what a player needs to read.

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
