/* eslint-env node */
// class-page.js BROWSER PAGE: opens the page of labs report in a narrow window.
const assert = require('node:assert/strict');
const { pathToFileURL } = require('node:url');
const { Browser } = require('./browser');

const [program, page] = process.argv.slice(2);
const browser = new Browser(program, 'profile');

browser.runChecks({
  async 'the histogram and the table of tests fit a phone'() {
    await browser.open(pathToFileURL(page).href, 390, 780, '.student');
    const edges = await browser.evaluate('[...document.querySelectorAll(".histogram i, td")].map((each) => each.getBoundingClientRect().right)');
    assert.ok(edges.length > 11);
    assert.deepEqual(edges.filter((edge) => edge > 390), []);
  },
});
