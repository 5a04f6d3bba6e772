/* eslint-env node */
// Starts labs play and a headless Chromium, and controls the browser through the DevTools protocol on a pipe.
const { spawn } = require('node:child_process');
const { once } = require('node:events');
const fs = require('node:fs');
const { setTimeout: sleep } = require('node:timers/promises');

const children = [];
process.on('exit', () => children.forEach((child) => child.kill()));

/** @returns the process, and the address that it printed */
async function startPlay(labs, words, options = {}, command = 'play') {
  const child = spawn(labs, [command, ...words], { stdio: ['ignore', 'pipe', 'inherit'], ...options });
  children.push(child);
  const address = await new Promise((resolve, reject) => {
    child.stdout.once('data', (text) => resolve(`${text}`.match(/http:\S+/)[0]));
    child.once('exit', (status) => reject(new Error(`labs play ended with status ${status}`)));
  });
  return { child, address };
}

async function stopPlay({ child }) {
  child.kill('SIGINT');
  return (await once(child, 'exit'))[0];
}

class Browser {
  constructor(program, profile) {
    const flags = ['--headless', '--no-sandbox', '--disable-gpu', '--hide-scrollbars', '--remote-debugging-pipe', '--no-first-run',
      '--disable-background-networking', '--disable-component-update', '--disable-sync', '--no-proxy-server',
      '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1', `--user-data-dir=${profile}`, 'about:blank'];
    this.child = spawn(program, flags, { stdio: ['ignore', 'ignore', 'ignore', 'pipe', 'pipe'] });
    children.push(this.child);
    /** Uncaught exceptions, and what the content security policy refused. */
    this.errors = [];
    this.waiting = [];
    let rest = '';
    this.child.stdio[4].setEncoding('utf8').on('data', (text) => {
      const messages = (rest + text).split('\0');
      rest = messages.pop();
      for (const { id, result, error, method, params } of messages.map((message) => JSON.parse(message))) {
        if (error) this.waiting[id].reject(new Error(error.message)); else this.waiting[id]?.resolve(result);
        if (method === 'Runtime.exceptionThrown') this.errors.push(params.exceptionDetails.exception?.description);
        if (method === 'Log.entryAdded' && params.entry.source === 'security') this.errors.push(params.entry.text);
      }
    });
  }

  send(method, params = {}, sessionId = this.session) {
    return new Promise((resolve, reject) => {
      const id = this.waiting.push({ resolve, reject }) - 1;
      this.child.stdio[3].write(`${JSON.stringify({ id, method, params, sessionId })}\0`);
    });
  }

  async open(url, width = 1366, height = 768, awaited = '#moves li') {
    if (!this.session) {
      const { targetId } = await this.send('Target.createTarget', { url: 'about:blank' });
      this.session = (await this.send('Target.attachToTarget', { targetId, flatten: true })).sessionId;
      for (const domain of ['Runtime', 'Log']) await this.send(`${domain}.enable`);
    }
    await this.send('Emulation.setDeviceMetricsOverride', { width, height, deviceScaleFactor: 1, mobile: false });
    await this.evaluate('window.isOld = true');
    await this.send('Page.navigate', { url });
    await this.until(`!window.isOld && document.querySelector('${awaited}')`);
  }

  /** Evaluates in the timeline's frame. In a saved page, that has another origin and a process of its own. */
  async evaluateInFrame(expression) {
    const frame = (await this.send('Target.getTargets')).targetInfos.find(({ type }) => type === 'iframe');
    if (!frame) return this.evaluate(`((document) => document && ${expression})(document.querySelector('iframe')?.contentDocument)`);
    const { sessionId } = await this.send('Target.attachToTarget', { targetId: frame.targetId, flatten: true });
    return this.evaluate(expression, sessionId);
  }

  async evaluate(expression, session) {
    const { result, exceptionDetails } = await this.send('Runtime.evaluate', { expression, returnByValue: true, awaitPromise: true }, session);
    if (exceptionDetails) throw new Error(`${expression}: ${exceptionDetails.exception?.description}`);
    return result.value;
  }

  /** Waits until an expression is true. The limit only ends a test that would otherwise hang. */
  async until(expression, { seconds = 60, isInFrame = false } = {}) {
    for (const end = Date.now() + 1000 * seconds; Date.now() < end; await sleep(40)) {
      if (await this[isInFrame ? 'evaluateInFrame' : 'evaluate'](`Boolean(${expression})`)) return;
      if (this.errors.length) throw new Error(this.errors.join('\n'));
    }
    throw new Error(`never true: ${expression}\n${await this.evaluate('document.body.innerText')}`);
  }

  shows(selector, text, seconds) {
    return this.until(`document.querySelector(${JSON.stringify(selector)})?.textContent.includes(${JSON.stringify(text)})`, { seconds });
  }

  async press(...keys) {
    for (const key of keys) {
      const code = { Enter: 13, Escape: 27, Tab: 9, ArrowLeft: 37, ArrowUp: 38, ArrowRight: 39, ArrowDown: 40 }[key];
      const text = key === 'Enter' ? '\r' : code ? undefined : key;
      for (const type of ['keyDown', 'keyUp']) await this.send('Input.dispatchKeyEvent', { type, key, text, windowsVirtualKeyCode: code });
    }
  }

  async click(selector) {
    const target = `document.querySelector(${JSON.stringify(selector)})`;
    await this.until(`${target}?.checkVisibility()`);
    const { x, y, width, height } = await this.evaluate(`${target}.scrollIntoView({ block: 'nearest' }), ${target}.getBoundingClientRect().toJSON()`);
    for (const type of ['mousePressed', 'mouseReleased']) {
      await this.send('Input.dispatchMouseEvent', { type, x: x + width / 2, y: y + height / 2, button: 'left', clickCount: 1 });
    }
  }

  async screenshot(path, options = {}) {
    await this.evaluate('Promise.all(document.getAnimations().map(({ finished }) => finished.catch(() => {}))).then(() => {})');
    fs.writeFileSync(path, (await this.send('Page.captureScreenshot', options)).data, 'base64');
  }

  /** Runs named checks in order, and ends the process at the first that fails. */
  async runChecks(checks) {
    try {
      for (const [name, check] of Object.entries(checks)) {
        await check();
        if (this.errors.length) throw new Error(this.errors.join('\n'));
        console.log(`ok: ${name}`);
      }
      await this.close();
    } catch (error) {
      console.log(`error: ${error.stack}`);
      process.exit(1);
    }
  }

  async close() {
    this.session = undefined;
    this.send('Browser.close');
    await once(this.child, 'exit');
  }
}

module.exports = { Browser, startPlay, stopPlay };
