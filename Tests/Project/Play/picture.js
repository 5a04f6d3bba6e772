/* eslint-env node */
// picture.js LABS BROWSER PROFILE FILE: a screenshot of the lesson on Figure 8, after its step (c).
const { Browser, startPlay, stopPlay } = require('./browser');

const [labs, program, profile, file] = process.argv.slice(2);

(async () => {
  const play = await startPlay(labs, ['Lab2', '--no-browser']);
  const browser = new Browser(program, profile);
  await browser.open(play.address, 1280, 720);
  await browser.press('l', 'ArrowDown', 'ArrowDown', 'ArrowDown', 'Escape', ...'nnn0o0');
  await browser.shows('#moves [aria-current] b', '15');
  await browser.screenshot(file, { clip: { x: 0, y: 0, width: 1280, height: 698, scale: 1 } });
  await browser.close();
  await stopPlay(play);
  console.log(file);
})();
