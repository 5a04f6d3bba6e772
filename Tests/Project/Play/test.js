/* eslint-env node */
// test.js LABS BROWSER: plays Lab 2 as a student would. play.sh prepares the solution in the current folder.
const assert = require('node:assert/strict');
const { spawnSync } = require('node:child_process');
const fs = require('node:fs');
const os = require('node:os');
const path = require('node:path');
const { Browser, startPlay, stopPlay } = require('./browser');
const checkGuards = require('./guards');

const [labs, program] = process.argv.slice(2);
const graders = ['--graders', labs.replace(/labs$/, 'QuorumPackageTests.xctest')];
const browser = new Browser(program, 'profile');
const core = 'solution/Lab2Raft/RaftCore.swift';
const correct = fs.readFileSync(core, 'utf8');
const buildSeconds = 600;
const hostile = '</script><img/src=x/onerror=window.top.isHacked=1><!--';

const texts = (selector) => browser.evaluate(`[...document.querySelectorAll('${selector}')].map((each) => each.textContent)`);
const roles = () => texts('#machines .role');
const position = async () => Number((await texts('#moves [aria-current] b'))[0]);
const isAt = (number) => browser.until(`document.querySelector('#moves [aria-current] b').textContent === '${number}'`);
/** Each server's log as its terms, with a ! after each committed entry. */
const logs = () => browser.evaluate(`[...document.querySelectorAll('#machines .log')].map((log) => [...log.children]
  .map((entry) => (entry.firstChild?.textContent ?? '') + (entry.classList.contains('committed') ? '!' : '')).join(''))`);
/** The timeline is drawn, from a record with this text. */
async function timelineHas(text) {
  await browser.evaluate('scrollTo(0, 400)');
  await browser.until(`document.querySelector('#servers td') && document.getElementById('record').textContent.includes('${text}')`, { isInFrame: true });
  await browser.evaluate('scrollTo(0, 0)');
}

/** Presses keys that make one move. */
async function makeMove(...keys) {
  const before = await position();
  await browser.press(...keys);
  await isAt(before + 1);
}
const typeMove = (move) => makeMove(':', ...move, 'Enter', 'Escape');

async function goTo(number) {
  await browser.click(`#moves [data-go="${number}"]`);
  await isAt(number);
}

async function beginLesson(number) {
  await browser.evaluate('document.getElementById("lesson").selectedIndex = 0');
  await browser.press('l', ...Array(number).fill('ArrowDown'), 'Escape');
  await browser.shows('#title', `Lab2${'ABC'[number - 1]}`);
  await isAt(0);
}

async function makeSteps(count) {
  for (let step = 0; step < count; step++) {
    const done = (await texts('#guidance .done')).length;
    await browser.press('n');
    await browser.until(`document.querySelectorAll('#guidance .done').length > ${done} || document.querySelector('#notices .bad')`);
    assert.deepEqual(await texts('#notices .bad'), []);
  }
}

async function save(form, name, answer) {
  await browser.press('w');
  await browser.click(`[value=${form}]`);
  await browser.evaluate(`Object.assign(document.forms.saving.elements.name, { value: '${name}' }).focus()`);
  await browser.evaluate('document.forms.saving.elements.points.value = 7');
  await browser.press('Enter');
  await browser.shows('#saved', answer);
}

let play;
const checks = {
  async 'the page shows five followers'() {
    play = await startPlay(labs, ['Lab2']);
    await browser.open(play.address);
    assert.deepEqual(await roles(), Array(5).fill('follower, term 0'));
  },

  async 'bad requests and a port in use are refused'() {
    await checkGuards(play.address);
    assert.match(`${spawnSync(labs, ['play', 'Lab2', '--port', new URL(play.address).port]).stderr}`, /Name another with --port/);
  },

  async 'keys make moves, and undo and redo them'() {
    await makeMove('1', 'o');
    assert.deepEqual(await texts('#actions .buttons kbd'), [...'oextcp']);
    assert.match((await texts('#messages li'))[0], /S1 → S\d RequestVote.*term.*1/);
    for (const keys of ['jy', 'h', 'h', 'd', 'x', 's', '1a', '2c', '3p', '0m1mi', 'H']) await makeMove(...keys);
    const kinds = await browser.evaluate('[...document.querySelectorAll("#moves button")].map(({ title }) => title.split(" ")[0]).join(" ")');
    assert.equal(kinds, ' timeout duplicate hold release deliver drop settle ask crash pause partition heal');
    const reached = await roles();
    assert.deepEqual(reached.slice(1, 4), ['leader, term 1', 'down, term 1', 'paused, term 1']);
    await browser.press('u', 'u', 'u', 'ArrowLeft');
    await isAt(8);
    assert.equal((await roles())[2], 'follower, term 1');
    await goTo(1);
    assert.equal((await roles())[1], 'candidate, term 1');
    await browser.press(...'U'.repeat(11));
    await isAt(12);
    assert.deepEqual(await roles(), reached);
    await browser.press('Tab');
    assert.equal(await browser.evaluate('getComputedStyle(document.activeElement).outlineStyle'), 'solid');
    await browser.press('Escape', '?');
    await browser.until('document.getElementById("help").open');
    await browser.press('Escape', ':', ...'run 5; crash S9; run 6', 'Enter');
    await browser.shows('#notices .bad', "No move was made, because of 'crash S9'");
    assert.equal(await position(), 12);
    await browser.evaluate('document.forms.typed.reset()');
  },

  async 'a run until a pause is one move'() {
    await goTo(0);
    await browser.evaluate('document.getElementById("speed").value = 1');
    await browser.click('#run');
    await browser.shows('#machines', 'leader');
    await browser.press('r');
    await browser.shows('#run', 'Run');
    assert.equal((await texts('#moves li')).length, 2);
    await timelineHas('leader');
  },

  async 'a lesson follows the state, in whatever order the messages arrive'() {
    await beginLesson(1);
    await browser.press(':', ...'partition S0;timeout S4;timeout S3', 'Enter');
    await isAt(3);
    assert.equal((await texts('#guidance .done')).length, 2);
    await browser.press('Escape');
    for (const link of ['S3>S1', 'S4>S2']) await browser.click(`[data-move="deliver ${link}:RequestVote#1"]`);
    await isAt(5);
    assert.equal((await texts('#guidance .done')).length, 3);
    await goTo(0);
    assert.equal((await texts('#guidance .done')).length, 0);
  },

  async 'the first two lessons split a vote and lose a command'() {
    await beginLesson(1);
    await makeSteps(4);
    assert.deepEqual((await roles()).slice(0, 4), ['candidate', 'candidate', 'follower', 'follower'].map((role) => `${role}, term 1`));
    await makeSteps(1);
    assert.match(`${await roles()}`, /leader/);
    await beginLesson(2);
    await makeSteps(4);
    assert.deepEqual((await logs()).slice(0, 3), ['1', '1', '2!']);
    await makeSteps(1);
    assert.deepEqual(await logs(), Array(5).fill('2!'));
  },

  async 'text from lab code stays text, and the page survives a trap and a hang'() {
    await typeMove(`ask S2 submit ${hostile}`);
    await timelineHas('was given');
    await typeMove(`ask S2 submit trap${hostile}`);
    await browser.shows('#failure', `planted trap${hostile}`);
    await save('page', 'Hostile', 'Saved');
    await browser.press('Escape', 'u');
    await browser.until('!document.querySelector("#failure h2")');
    await typeMove('ask S2 submit hang');
    await browser.shows('#failure', 'blocked');
    async function isHarmless() {
      await timelineHas('isHacked');
      assert.equal(await browser.evaluate('Boolean(window.isHacked || document.querySelector("img"))'), false);
      await browser.until('document.querySelector("#servers td") && !document.querySelector("img")', { isInFrame: true });
    }
    await isHarmless();
    await browser.open(`file://${process.cwd()}/Hostile.html`);
    await browser.click('#moves li:last-child button');
    await browser.shows('#failure', `planted trap${hostile}`);
    await isHarmless();
    await browser.open(play.address);
  },

  async 'a move is timed after 200 others'() {
    await goTo(0);
    const times = await browser.evaluate(`(async () => {
      const times = { move: [], undo: [] };
      const current = () => document.querySelector('#moves [aria-current]');
      async function time(button) {
        const [before, start] = [current(), performance.now()];
        button.click();
        do await new Promise(requestAnimationFrame); while (current() === before);
        await new Promise((resolve) => setTimeout(resolve));
        return Math.round(performance.now() - start);
      }
      for (let count = 0; count < 220; count++) {
        times.move.push(await time(document.querySelector('#messages [data-move^=deliver]') ?? document.querySelector('[data-move^=timeout]')));
      }
      for (let count = 0; count < 20; count++) times.undo.push(await time(document.getElementById('undo')));
      return times;
    })()`);
    for (const [kind, all] of Object.entries(times)) {
      const sorted = all.slice(-20).sort((one, other) => one - other);
      console.log(`${kind}, from click to paint: median ${sorted[10]} ms, longest ${sorted[19]} ms`);
    }
    assert.equal(await position(), 200);
  },

  async 'the reference survives Figure 8'() {
    await beginLesson(3);
    await makeSteps(3);
    assert.deepEqual(await logs(), ['1', '1', '1', '', '2']);
    await makeSteps(1);
    assert.deepEqual((await logs()).slice(1), ['2', '2', '2', '2']);
    assert.deepEqual(await texts('#failure h2'), []);
  },

  async 'build errors appear, and without the term check Figure 8 fails'() {
    fs.writeFileSync(core, `${correct}\nlet mistake: Int = "<img>"\n`);
    await browser.shows('#notices pre', 'RaftCore.swift', buildSeconds);
    assert.doesNotMatch(`${await texts('#notices pre')}`, /emit-module|graders|`-/);
    await browser.press('u');
    await isAt(18);
    await makeMove('U');
    fs.writeFileSync(core, correct.replace(' && log.term(at: index) == term {', ' {'));
    await browser.shows('#notices', 'first differs at move 14: settle S0 S1 S2', buildSeconds);
    await browser.shows('#failure', 'committedOldTerm');
    assert.deepEqual([await position(), (await logs())[0], await texts('#notices .bad')], [14, '1!', []]);
    await timelineHas('committedOldTerm');
  },

  async 'the moves are saved in three ways, and a file is replaced only on request'() {
    fs.writeFileSync('Figure8.moves.json', 'mine');
    await save('moves', 'Figure8', 'exists already');
    assert.equal(fs.readFileSync('Figure8.moves.json', 'utf8'), 'mine');
    await browser.click('#replace');
    await browser.shows('#saved', 'Saved');
    for (const form of ['page', 'test']) {
      await browser.press('Escape');
      await save(form, 'Figure8', 'Saved');
    }
    assert.equal(await stopPlay(play), 0);
    await browser.shows('#notices', 'does not answer');
  },

  async 'the saved page steps through the moves without a server'() {
    await browser.open(`file://${process.cwd()}/Figure8.html`);
    await makeMove('ArrowRight');
    assert.equal((await roles())[0], 'leader, term 1');
    await browser.shows('#notes', '(d) S4 can still win');
    await goTo(14);
    await browser.shows('#failure', 'committedOldTerm');
    await timelineHas('committedOldTerm');
  },

  async 'a game starts from saved moves, and from a moment of a test'() {
    const saved = await startPlay(labs, ['Figure8.moves.json', ...graders]);
    await browser.open(saved.address);
    await browser.shows('#failure', 'committedOldTerm');
    await stopPlay(saved);
    const moment = await startPlay(labs, ['testReElection', '--seed', '1', '--at', '1s', ...graders]);
    await browser.open(moment.address);
    assert.deepEqual(await texts('#clock'), ['1.000 s']);
    await browser.press(':', ...'run 200; run 300', 'Enter', 'Escape');
    await isAt(2);
    assert.deepEqual(await texts('#clock'), ['1.500 s']);
    await stopPlay(moment);
  },

  async 'an installed labs saves moves outside a kit, but no hidden test'() {
    const prefix = fs.mkdtempSync(`${os.tmpdir()}/quorum-`);
    process.once('exit', () => fs.rmSync(prefix, { recursive: true }));
    fs.cpSync(labs, `${prefix}/bin/labs`);
    for (const part of ['Package.swift', 'Labs', 'Sources/Tools', 'Sources/Kit/Analysis/RunRecord']) {
      fs.cpSync(path.join(__dirname, '../../..', part), `${prefix}/share/quorum/${part}`, { recursive: true });
    }
    fs.writeFileSync(`${prefix}/share/quorum/.checksum`, 'kit');
    const env = { ...process.env, XDG_CACHE_HOME: `${prefix}/cache`, LAB_SOLUTION: '' };
    const installed = await startPlay(`${prefix}/bin/labs`, ['Lab2', ...graders], { cwd: prefix, env });
    await browser.open(installed.address);
    await makeMove('1', 'o');
    await save('test', 'Outside', 'cached copy of the installed kit');
    await browser.press('Escape');
    await save('moves', 'Outside', 'Saved');
    assert.deepEqual(['cache/quorum/kit/Tests', 'Outside.moves.json'].map((each) => fs.existsSync(`${prefix}/${each}`)), [false, true]);
    await stopPlay(installed);
  },

  // This comes last, because it builds the graders with the skeleton.
  async 'an unwritten Raft is told so'() {
    const skeleton = await startPlay(labs, ['Lab2'], { env: { ...process.env, LAB_SOLUTION: '' } });
    await browser.open(skeleton.address);
    await browser.shows('#notices', 'Your Raft is not written yet');
    await stopPlay(skeleton);
  },
};

browser.runChecks(checks);
