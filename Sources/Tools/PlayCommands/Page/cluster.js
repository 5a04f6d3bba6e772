/* global by, messageText, patch, shape, termClass, ui */
/* exported drawCluster, statusOf */
// Draws the machines in a circle, with the links between them and the messages in flight.

const statusOf = (machine) => (!machine.isUp ? 'down' : machine.isPaused ? 'paused' : machine.role ?? '');
const translation = ({ x, y }) => `translate(${x.toFixed(1)}px, ${y.toFixed(1)}px)`;

function drawCluster({ machines, messages, cutLinks, time }) {
  const radius = Math.min(46, 290 / machines.length);
  const centres = new Map(machines.map(({ name }, index) => {
    const angle = (2 * Math.PI * index) / machines.length;
    return [name, { x: (186 - radius) * Math.sin(angle), y: (radius - 186) * Math.cos(angle) }];
  }));
  const cut = new Set(cutLinks.map(String));
  const links = machines.flatMap((one, index) => machines.slice(index + 1).map((other) => {
    const [from, to] = [centres.get(one.name), centres.get(other.name)];
    const isCut = cut.has(`${one.name},${other.name}`) || cut.has(`${other.name},${one.name}`);
    return (one.isServer || other.isServer)
      && shape('line', { x1: from.x, y1: from.y, x2: to.x, y2: to.y, class: isCut ? 'cut' : 'link' });
  }));
  const drawn = messages.filter(({ from, to }) => centres.has(from) && centres.has(to) && from !== to).slice(-150);
  patch(by('cluster'), [
    shape('g', {}, links),
    shape('g', {}, machines.map((machine) => machineShape(machine, centres.get(machine.name), radius))),
    shape('g', {}, drawn.map((message) => {
      const queue = drawn.filter(({ from, to }) => from === message.from && to === message.to);
      return messageShape(message, queue, centres, radius, time);
    })),
  ]);
}

function machineShape(machine, centre, radius) {
  const { name, term } = machine;
  const status = statusOf(machine);
  const classes = ['machine', status, termClass(term), ui.selected === name && 'selected', ui.marked.has(name) && 'marked'];
  return shape('g', {
    class: classes.filter(Boolean).join(' '), 'data-select': name, style: `transform: ${translation(centre)} scale(${radius / 40})`,
  },
  shape('circle', { r: 52, class: 'halo' }),
  shape('rect', { x: -40, y: -40, width: 80, height: 80, rx: machine.isServer ? 40 : 24, class: 'body' }),
  shape('text', { y: term === undefined ? 5 : -10, class: 'name' }, status === 'leader' ? `★ ${name}` : name),
  shape('text', { y: term === undefined ? 22 : 7 }, status),
  shape('text', { y: 23 }, term !== undefined && `term ${term}`));
}

/** @param queue the messages on the same link, oldest first. Older ones are further along. */
function messageShape(message, queue, centres, radius, time) {
  const [from, to] = [centres.get(message.from), centres.get(message.to)];
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  const [x, y] = [(to.x - from.x) / length, (to.y - from.y) / length];
  const room = length - 2 * radius - 36;
  const age = Math.min((time - message.sent) / 1e7, 1);
  const behind = queue.indexOf(message) * Math.min(17, (room * 0.4) / Math.max(queue.length - 1, 1));
  const distance = radius + 18 + room * (0.45 + 0.45 * age) - behind;
  // Each direction keeps to its own side of the link.
  const at = (along) => translation({ x: from.x + x * along - y * 9, y: from.y + y * along + x * 9 });
  const classes = ['message', message.isReply && 'reply', ui.selected === message.id && 'selected'];
  return shape('g', {
    class: classes.filter(Boolean).join(' '), 'data-key': message.id, 'data-select': message.id,
    style: `--origin: ${at(radius)}; transform: ${at(distance)}`,
  },
  shape('title', {}, messageText(message.id, message.text)),
  shape('path', { d: 'M9 -5 L16 0 L9 5 Z', transform: `rotate(${(Math.atan2(y, x) * 180) / Math.PI})` }),
  shape('rect', { x: -8, y: -8, width: 16, height: 16, rx: message.isHeld ? 1 : 8 }),
  shape('text', { y: 3.5 }, message.rpc[0]));
}
