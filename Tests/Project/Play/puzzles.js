/* eslint-env node */
// puzzles.js LABS BROWSER PROGRESS: solves puzzles 1 and 3 on the page, and looks at one of each other kind.
const assert = require('node:assert/strict');
const fs = require('node:fs');
const { Browser, startPlay, stopPlay } = require('./browser');
const stored = require('../../Puzzles/puzzles.json').puzzles;

const [labs, program, progress] = process.argv.slice(2);
const browser = new Browser(program, 'profile');
const text = (selector) => browser.evaluate(`document.querySelector('${selector}').innerText`);
const isAt = (number) => browser.until(`document.querySelector('#moves [aria-current] b').textContent === '${number}'`);
const visible = (selector) => browser.evaluate(`[...document.querySelectorAll('${selector}')].filter((each) => each.checkVisibility())
  .map((each) => each.firstChild.textContent)`);
const box = (selector) => browser.evaluate(`document.querySelector('${selector}').getBoundingClientRect().toJSON()`);

async function type(moves) {
  await browser.press(':');
  await browser.send('Input.insertText', { text: moves.join(';') });
  await browser.press('Enter', 'Escape');
}

async function choose(number) {
  await browser.evaluate(`document.getElementById('puzzles').value = ${number}`);
  await browser.click('#menu button');
  await browser.shows('#title', `Puzzle ${number}:`);
}

let play;
async function open(number, file = progress) {
  play = await startPlay(labs, [`${number}`, '--progress', file], {}, 'puzzles');
  await browser.open(play.address, 1366, 768);
}

const checks = {
  async 'a puzzle shows its change and goal, and withholds its hints and rule'() {
    await open(1);
    assert.match(await text('#change'), /^- let isFree = .*\n\+ let isFree = /m);
    assert.match(await text('#goal'), /Goal: Get two leaders in the same term/);
    const [goal, moves] = [await box('#goal'), await box('#actions')];
    assert.ok(goal.left === moves.left && goal.bottom <= moves.top && moves.top - goal.bottom < 100, 'the goal lies beside the moves');
    assert.match(await text('#task'), /Shortest known solution: 3 moves/);
    const sent = await browser.evaluate('fetch("state", { method: "POST", body: \'{"revision": -1}\' }).then((answer) => answer.text())');
    assert.doesNotMatch(sent, /something twice|at most one candidate/);
    await browser.press('n');
    await browser.shows('#task', 'something twice');
  },

  async 'the first screen explains Raft and suggests a move, and Help opens at its top'() {
    assert.match(await text('#primer'), /Raft keeps.*numbered term/s);
    assert.deepEqual(await visible('.primary, #run'), ['Time out']);
    const [red, green] = (await browser.evaluate('getComputedStyle(document.querySelector(".added")).backgroundColor')).match(/[\d.]+/g);
    assert.ok(Number(red) > Number(green));
    await browser.open(play.address, 1366, 400);
    await browser.press('?');
    await browser.until('document.getElementById("help").open');
    assert.equal(await browser.evaluate('document.getElementById("help").scrollTop'), 0);
    await browser.open(play.address);
  },

  async 'a solution with run sets no record'() {
    await type(['timeout S1', 'run 500']);
    await browser.shows('#task', 'sets no record');
    await browser.click('[data-restart]');
    await isAt(0);
  },

  async 'clicks solve it, and the correct code is spared'() {
    for (const server of ['S0', 'S1']) {
      await browser.click(`#machines [data-select=${server}]`);
      await browser.click(`[data-move="timeout ${server}"]`);
    }
    await browser.shows('#machines [data-key=S1] .changed', 'candidate');
    assert.equal(await browser.evaluate('document.querySelector("#machines [data-key=S0] .changed")'), null);
    assert.match(await text('#advice'), /S0 and S1 are asking for votes/);
    await browser.click('#network [data-press=s]');
    await browser.shows('#failure', 'Solved: two leaders');
    assert.match(await text('#task'), /Yours: 3 moves.*at most one candidate.*no harm is done/s);
    assert.match(await text('#failure'), /S2 votes twice in term 1: first for S0, and now for S1.*S1 has the votes of S1 and S2/s);
    await browser.evaluate('scrollTo(0, 400)');
    await browser.until('[...document.querySelectorAll("#servers td")].some((cell) => cell.textContent === "S1 S2")', { isInFrame: true });
    await browser.evaluate('scrollTo(0, 0)');
    await browser.press('v');
    await browser.shows('#notices', 'This is the correct code');
    assert.equal((await text('#machines')).match(/leader/g).length, 1);
  },

  async 'arrow keys only browse the menu, and a later puzzle warns before it shows code'() {
    await browser.evaluate('document.getElementById("puzzles").focus()');
    await browser.press('ArrowDown', 'ArrowDown', 'u');
    await isAt(2);
    assert.match(await text('#title'), /Puzzle 1:/);
    await browser.press('Tab', 'Enter');
    await browser.shows('#title', 'Puzzle 3:');
    assert.deepEqual(await visible('#change h2, #change code'), ['Spoiler warning']);
    await browser.click('[data-reveal]');
    await browser.shows('#change .removed', 'isCandidateBehind');
    await type(['timeout S0']);
    await browser.shows('#machines [data-key=S0]', '1 voted for it: S0');
    await browser.press('u');
  },

  async 'a precursor does not end the run, and a longer solution does not replace a shorter one'() {
    await type(stored[3].solution);
    await browser.shows('#task', 'Move 4 (elect S2) is impossible');
    assert.match(await text('#task'), /It can reach S0, S1, but gets too few votes/);
    assert.deepEqual(await browser.evaluate('[...document.querySelectorAll(".log small")].map((each) => each.textContent)'), ['x', 'x']);
    await browser.press('u');
    await type(['run 1', 'elect S2']);
    await isAt(5);
    await browser.shows('#failure', 'Solved: a leader lacks a committed entry');
    assert.equal(JSON.parse(fs.readFileSync(progress)).puzzles[3].solution.length, 4);
  },

  async 'a violation stays in view when the logs have grown past it'() {
    await choose(7);
    await type(['elect S0', ...Array(12).fill('ask S0 submit a'), ...stored[7].solution.slice(2)]);
    await browser.shows('#machines thead .guilty', '1');
    assert.match(await text('#machines tbody.guilty i.guilty'), /a/);
  },

  async 'buttons keep their places, and messages and times are readable'() {
    await choose(13);
    await browser.click('#machines [data-select=C0]');
    const put = '[data-offer="ask C0 put"] button';
    await browser.shows(put, 'Put');
    const before = await box(put);
    await browser.click(put);
    await browser.shows('#messages', 'KeyValueRequest#1 (sequence: 1, command: put(key: "x", value: "1"))');
    assert.deepEqual(await box(put), before);
    await browser.press('u');
    await type(stored[13].solution);
    await browser.shows('#failure', 'Solved');
    assert.match(await text('#failure'), /called at \d\.\d{3} s/);
    await choose(15);
    await type(stored[15].solution.slice(0, 2));
    await browser.shows('#machines', 'slot 1 promised');
    assert.doesNotMatch(await text('main'), /version 1/);
  },

  async 'five servers and eight messages fit a small screen'() {
    await choose(24);
    await type([...stored[24].solution.slice(0, 6), 'timeout S1']);
    await isAt(7);
    assert.ok((await box('#machines')).height <= (await box('#logs')).height + 1);
    assert.ok((await box('#messages li:nth-child(8)')).bottom - (await box('#messages li')).top <= (await box('#messages')).height);
    await browser.click('[data-restart]');
    await isAt(0);
  },

  async 'the page shows stored values, matchIndex, leases and memberships'() {
    for (const [number, moves, facts] of [
      [10, ['elect S0', 'ask C0 put x 7', 'run 300'], /x=7.*matchIndex S1 1, S2 1.*store x = "7"/s],
      [22, ['elect S0', 'settle'], /holds a lease/],
      [24, ['elect S0', 'ask S0 change S0,S1,S2 S3', 'run 300'], /voters .*S2.*learners .*S3/s],
    ]) {
      await choose(number);
      await type(moves);
      await isAt(moves.length);
      assert.match(await text('#machines'), facts);
    }
  },

  async 'progress outlives the server, and an outdated solution is reported'() {
    await stopPlay(play);
    const file = JSON.parse(fs.readFileSync(progress));
    delete file.puzzles[7];
    // A stored solution that does not solve its puzzle.
    file.puzzles[13] = { solution: ['elect S2', 'ask C0 put x 1', 'settle'] };
    fs.writeFileSync(progress, JSON.stringify(file));
    await open(24);
    await isAt(3);
    assert.match(await text('#puzzles'), /1\. Alder \(Raft\) ✓\s+2\. Birch \(Raft\)\s+3\. Cedar \(Raft\) ✓/);
    await choose(13);
    await browser.shows('#notices', 'Your saved solution does not work');
    await stopPlay(play);
    delete file.puzzles[13];
    fs.writeFileSync(progress, JSON.stringify(file));
  },

  async 'no step of a stored solution is told to start again'() {
    await open(1, 'other-progress.json');
    const guided = [];
    for (const [number, { solution }] of Object.entries(stored)) {
      if (number !== '1') await choose(number);
      if (!await text('#advice')) continue;
      guided.push(number);
      for (const [index, move] of solution.entries()) {
        assert.doesNotMatch(await text('#advice'), /Start again/, `puzzle ${number}, before ${move}`);
        await type([move]);
        await isAt(index + 1);
      }
      await browser.shows('#failure', 'Solved');
    }
    assert.deepEqual(guided, ['1', '2']);
  },

  async 'typed moves may differ in case, spaces and units, and a lost game is told to start again'() {
    await choose(2);
    await browser.click('[data-restart]');
    await isAt(0);
    await type(['Elect s0', 'Ask s0 SUBMIT s1', 'settle s0, s1', 'run 0.1s', 'partition S0, s1']);
    await isAt(5);
    assert.deepEqual(await browser.evaluate('[...document.querySelectorAll("#moves button")].map(({ title }) => title)'),
      ['', 'elect S0', 'ask S0 submit s1', 'settle S0 S1', 'run 100', 'partition S0,S1']);
    assert.match(await text('#advice'), /Start again/);
  },

  async 'a phone shows the goal and the success without scrolling'() {
    await browser.open(play.address, 390, 780);
    await browser.click('[data-restart]');
    await isAt(0);
    await type(stored[2].solution);
    await browser.shows('#banner', 'Get two leaders in the same term. ✓ Solved');
    const { top, bottom } = await box('#banner');
    assert.ok(top >= 0 && top < bottom && bottom < 780);
    await stopPlay(play);
  },
};

browser.runChecks(checks);
