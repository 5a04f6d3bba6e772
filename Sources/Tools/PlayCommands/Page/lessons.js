/* global by, element, entryTerm, game, go, keyHint, move, patch, recording, render, statusOf, update, variableOf */
/* exported chooseLesson, lessonNotes, nextLessonStep, showLesson */
// The lessons. A step is a text, moves that fit any Raft, and a test of the state. Any way to that state completes it.

/** What the steps ask about a view. */
function situation({ machines, messages, cutLinks, operations }) {
  const having = (status) => machines.filter((each) => statusOf(each) === status);
  const isCut = (one, other) => cutLinks.some(([from, to]) => from === one.name && to === other.name);
  const reach = (one) => (one.isUp ? machines.filter((other) => other.isUp && !isCut(one, other)).length : 0);
  const votes = ({ name, term }) => machines.filter((each) => each.term === term && variableOf(each, 'votedFor') === name).length;
  const leaders = having('leader').sort((one, other) => one.term - other.term);
  const rivals = having('candidate').filter((one, _, all) => all.some((other) => other !== one && other.term === one.term));
  const accepted = operations.flatMap(({ result }) => {
    const [index, term] = result?.match(/^index (\d+), term (\d+)$/)?.slice(1).map(Number) ?? [];
    const holders = machines.filter((each) => entryTerm(each, index) === term);
    return index ? [{ index, term, holders, isCommitted: holders.some(({ commitIndex }) => commitIndex >= index) }] : [];
  }).sort((one, other) => one.term - other.term);
  // Two commands that were accepted for one index.
  const rivalOf = (one) => accepted.find(({ index, term }) => index === one?.index && term > one.term);
  const older = accepted.find(rivalOf) ?? accepted[0];
  const isTie = !leaders.length && rivals.filter((each) => votes(each) === 2).length === 2;
  return { machines, messages, reach, leaders, rivals, isTie, older, newer: rivalOf(older) };
}

const lessons = [{
  title: 'Split a vote',
  part: 'A',
  steps: [
    ['Cut off S4. A leader now needs three of the four votes that are left.', 'partition S4',
      ({ machines, reach, leaders }) => !leaders.length && machines.filter((each) => reach(each) === 4).length === 4],
    ['Let two servers time out before either request arrives.', 'timeout S0; timeout S1',
      ({ rivals, leaders }) => rivals.length > 1 && !leaders.length],
    ['Let each candidate reach another voter first.', 'settle S0 S2; settle S1 S3', ({ isTie }) => isTie],
    ['Deliver the rest. Each has two votes, so term 1 has no leader.', 'settle', ({ isTie, messages }) => isTie && !messages.length],
    ['Let time pass. Random timeouts make another tie unlikely.', 'run 2000', ({ leaders }, done) => done >= 3 && leaders.length > 0],
  ],
}, {
  title: 'Lose an accepted command',
  part: 'B',
  steps: [
    ['Elect S0, and cut it off together with S1.', 'elect S0; settle; partition S0,S1',
      ({ leaders, reach }) => leaders.some((each) => reach(each) < 3)],
    ['The other three elect S2. S0 does not know that it is deposed.', 'elect S2; settle', ({ leaders }) => leaders.length > 1],
    ['S0 still accepts a command, but cannot commit it.', 'ask S0 submit lost; timeout S0; settle',
      ({ leaders, older }) => leaders.length > 1 && older?.term === leaders[0].term && !older.isCommitted],
    ['S2 commits another command at the same index.', 'ask S2 submit kept; timeout S2; settle', ({ newer }) => newer?.isCommitted],
    ['Heal the network, and the first command is overwritten. That is why a client waits until its command is applied.',
      'heal; timeout S2; settle', ({ older, newer }) => newer?.isCommitted && !older.holders.length],
  ],
}, {
  title: 'Figure 8',
  part: 'C',
  steps: [
    ['(a) S0 leads, copies x only to S1, and crashes.', 'elect S0; settle; ask S0 submit x; timeout S0; settle S0 S1; crash S0; drop S0',
      ({ older, leaders }) => older?.holders.length === 2 && !leaders.length],
    ['(b) S4 is elected, accepts y at the same index, and crashes.', 'elect S4; ask S4 submit y; crash S4; drop S4',
      ({ older, newer, leaders }) => newer?.holders.length === 1 && older.holders.length === 2 && !leaders.length],
    ['(c) S0 leads again and copies x to S2. A majority has x, but it must not be committed.', 'restart S0; elect S0; settle S0 S1 S2',
      ({ older, newer }) => newer?.holders.length > 0 && older.holders.length >= 3],
    ['(d) S4 can still win, because its last entry has a later term, and y overwrites x.', 'crash S0; drop S0; restart S4; elect S4; settle',
      ({ newer }, done) => done >= 3 && newer?.holders.length >= 3],
    ['Now find where your leader advances commitIndex, remove the check that the entry is from the current term, and save the '
      + 'file. Your moves are repeated, and (c) commits x. Put the check back afterwards.'],
  ],
}];

by('lesson').append(element('option', { value: '' }, 'None'), ...lessons.map(({ title }, value) => element('option', { value }, title)));

const fitsLessons = ({ lab, test }, { machines }) => /^(Lab2|MIT3)[A-D]?$/.test(lab) && !test && machines.length === 5;
const lessonNotes = () => [lessons[by('lesson').value] ?? []].flat().flatMap(({ title, steps }) => [title, ...steps.map(([text]) => text)]);

/** The number of steps that are done. A state passes, so each lesson remembers the moves after which it held. */
function stepsDone(lesson) {
  const made = game.moves.slice(0, game.position).map((each) => `${each}\n`).join('');
  lesson.reached ??= [];
  const known = Math.max(0, ...lesson.reached.filter(({ moves }) => made.startsWith(moves)).map(({ done }) => done));
  const now = situation(game.reply.view);
  const done = Math.max(known, lesson.steps.findLastIndex(([, , holds]) => holds?.(now, known)) + 1);
  if (done > known) lesson.reached.push({ moves: made, done });
  return done;
}

/**
 * A lesson plays the earliest part that it needs, so that later parts need not be written yet. It assumes a new cluster.
 * The moves that this undoes stay in the list until another is made.
 */
async function chooseLesson() {
  const lesson = lessons[by('lesson').value];
  if (lesson && stepsDone(lesson) === 0) await go(0);
  await update('part', { part: lesson && game.reply.start.lab.slice(0, 4) + lesson.part });
  render();
}

function nextLessonStep() {
  const lesson = lessons[by('lesson').value];
  const moves = lesson?.steps[stepsDone(lesson)]?.[1]?.split('; ');
  if (!moves) throw new Error(lesson ? 'The lesson has no further moves.' : 'Choose a lesson first.');
  return move(...moves);
}

function showLesson({ reply }) {
  if (recording) return patch(by('notes'), recording.notes.map((text) => element(text.includes('\n') ? 'pre' : 'p', {}, text)));
  const lesson = lessons[by('lesson').value];
  by('lesson').disabled = !fitsLessons(reply.start, reply.view);
  if (!lesson) {
    const advice = by('lesson').disabled ? 'The lessons need five new Raft servers: labs play Lab2.' : 'Choose a lesson, or play freely.';
    return patch(by('guidance'), [element('p', { class: 'facts' }, advice)]);
  }
  const done = stepsDone(lesson);
  return patch(by('guidance'), [
    element('p', { class: 'facts' }, `It needs part ${lesson.part} of your Raft. Make the moves yourself from `,
      element('button', { 'data-go': '0' }, 'the start'), ', or press n.'),
    element('ol', {}, lesson.steps.map(([text, moves], index) => element('li', { class: index < done && 'done' }, text,
      index === done && moves && element('button', { 'data-press': 'n' }, element('code', {}, moves), keyHint('n'))))),
  ]);
}
