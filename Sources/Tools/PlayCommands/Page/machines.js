/* global by, element, patch, readable, statusOf, termClass, ui */
/* exported entryTerm, showMachines, variableOf */
// The table of machines: roles, logs and variables, with what the last move changed and what a violation is about.

const shownEntries = 7;

const lastIndexOf = ({ log, firstIndex }) => (log ? firstIndex + log.length - 1 : 0);
const entryTerm = ({ log, firstIndex }, index) => log?.[index - firstIndex];
const variableOf = (machine, name) => machine?.variables.find((each) => each.name === name)?.value;
const roleOf = (machine) => [statusOf(machine), machine.term !== undefined && `term ${machine.term}`].filter(Boolean).join(', ');
const classes = (...names) => names.filter(Boolean).join(' ');

/** The end of the longest log, unless a violation is about an earlier index. */
function shownIndexes(machines, failure) {
  if (!machines.some(({ log }) => log)) return [];
  const end = Math.min(Math.max(...machines.map(lastIndexOf)) + 1, (failure?.index ?? Infinity) + 2);
  return Array.from({ length: shownEntries }, (_, place) => Math.max(end - shownEntries, 0) + 1 + place);
}

/** An operation in the few letters that a log entry has room for. */
function shortCommand(text = '') {
  const [verb, key, value] = text.split(' ');
  return { submit: key, put: `${key}=${value}`, append: `${key}+${value}`, get: `${key}?`, propose: key?.replace(/[S,]/g, '') }[verb] ?? '';
}

function factsOf(machine, { machines, operations }) {
  const { name, role, term, commitIndex, snapshotIndex, variables } = machine;
  const operation = operations.findLast((each) => each.machine === name);
  const voters = machines.filter((other) => other.term === term && variableOf(other, 'votedFor') === name).map((other) => other.name);
  // What only repeats the commit index, or says that there is nothing, would crowd out the rest.
  const isTelling = (each) => !(['lastApplied', 'executed'].includes(each.name) && each.value === `${commitIndex}`)
    && !(['waitingRequests', 'duplicateTableEntries', 'learners'].includes(each.name) && /^(0|\W*)$/.test(each.value));
  return [
    operation && `${operation.text} → ${operation.result ?? 'pending'}`,
    role === 'candidate' && `${voters.length} voted for it: ${voters.join(', ')}`,
    commitIndex !== undefined && `commitIndex ${commitIndex}`, snapshotIndex && `snapshot ${snapshotIndex}`,
    ...variables.filter(isTelling).map((each) => `${readable(each.name)} ${each.value}`.trim()),
  ].filter(Boolean);
}

function entryState(machine, index) {
  if (index <= machine.snapshotIndex) return 'snapshot';
  if (entryTerm(machine, index) === undefined) return '';
  return index <= machine.commitIndex ? 'committed' : 'uncommitted';
}

/** @param marks the classes that do not follow from the entry itself */
function entryCell(machine, before, index, marks) {
  const [state, term] = [entryState(machine, index), entryTerm(machine, index)];
  const isChanged = before && (entryState(before, index) !== state || entryTerm(before, index) !== term);
  const style = classes(state, ...marks, isChanged && 'changed');
  if (state === 'snapshot') return element('i', { class: style, title: `index ${index} is in the snapshot` });
  if (!state) return element('i', { class: style });
  const command = machine.commands?.[index - machine.firstIndex];
  const title = [`index ${index}`, `term ${term}`, command, state].filter(Boolean).join(', ');
  return element('i', { class: classes(style, termClass(term)), title, role: 'img', 'aria-label': title },
    element('b', {}, `${term}`), element('small', {}, shortCommand(command)));
}

/**
 * @param previous the view with which to compare, if there is one
 * @param isSimple whether to show only roles and votes while all logs are empty
 */
function showMachines(view, previous, failure, isSimple) {
  const { machines } = view;
  const hidesLogs = isSimple && !machines.some(({ log }) => log?.length);
  const indexes = hidesLogs ? [] : shownIndexes(machines, failure);
  const leader = machines.filter((each) => statusOf(each) === 'leader').sort((one, other) => other.term - one.term)[0];
  const indexFor = (variable, name) => Number(variableOf(leader, variable)?.match(new RegExp(`${name}\\D+(\\d+)`))?.[1]);
  const heading = (text) => element('th', { scope: 'col' }, text);
  const head = element('tr', {}, element('th', { colspan: 2 }, element('h2', {}, indexes.length ? 'Servers and logs' : 'Machines')),
    heading(indexes.map((index) => element('i', { class: index === failure?.index && 'guilty' }, `${index}`))));
  const rows = machines.map((machine) => {
    const { name, isServer } = machine;
    const before = previous?.machines.find((each) => each.name === name);
    const known = before && factsOf(before, previous);
    const hasLeftView = machine.log?.length > 0 && lastIndexOf(machine) < indexes[0];
    const facts = element('div', {}, hasLeftView && element('span', {}, `the log ends at ${lastIndexOf(machine)}, in term ${machine.log.at(-1)}`),
      factsOf(machine, view).filter((fact) => !hidesLogs || fact.startsWith('votedFor'))
        .map((fact) => element('span', { class: known?.includes(fact) === false && 'changed' }, `${fact} `)));
    const isGuilty = failure?.machines?.includes(name);
    const marksAt = (index) => [
      index === indexFor('nextIndex', name) && 'next', index === indexFor('matchIndex', name) && 'match',
      index === failure?.index && 'guilty'];
    const roleStyle = classes('role', before && roleOf(before) !== roleOf(machine) && 'changed');
    const state = !isServer || !indexes.length ? [element('td', { colspan: 2, class: 'facts wide' }, isServer && element('b', { class: roleStyle }, roleOf(machine)), facts)] : [
      element('td', { class: roleStyle }, roleOf(machine)),
      element('td', { class: 'log' }, machine.log && indexes.map((index) => entryCell(machine, before, index, marksAt(index))))];
    return element('tbody', { 'data-key': name, class: classes(statusOf(machine), ui.selected === name && 'selected', isGuilty && 'guilty') },
      element('tr', {},
        element('th', { scope: 'row' },
          element('button', { 'data-mark': name, 'aria-pressed': `${ui.marked.has(name)}`, 'aria-label': `mark ${name}`, title: 'mark (m)', class: 'mark live' }),
          element('button', { 'data-select': name, 'aria-pressed': `${ui.selected === name}` }, name)),
        state),
      state.length > 1 && element('tr', {}, element('td', { colspan: 3, class: 'facts' }, facts)));
  });
  patch(by('machines'), [element('thead', {}, head), rows]);
}
