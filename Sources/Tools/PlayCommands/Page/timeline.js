/* global by, element, readable */
/* exported showTimeline */
// Shows the page of `labs replay --html` in a frame.

/** The timeline's heading and replay command are about tests, so they are hidden. */
const framedStyle = 'header, footer { display: none !important; } body { grid-template-rows: auto minmax(0, 1fr) !important; }';

/** Loads the new frame out of sight and then swaps it in, so that nothing flickers. */
function showTimeline(html) {
  const { nonce } = document.querySelector('script[type=module]');
  const script = html.lastIndexOf('<script type="module">') + '<script'.length;
  const trusted = `${readable(html.slice(0, script))} nonce="${nonce}"${html.slice(script)}`
    .replace('<style>', `<style nonce="${nonce}">${framedStyle}`);
  const address = URL.createObjectURL(new Blob([trusted], { type: 'text/html' }));
  const frame = element('iframe', { src: address, title: 'Timeline', class: 'loading' });
  frame.addEventListener('load', () => {
    while (frame.previousSibling) {
      URL.revokeObjectURL(frame.previousSibling.src);
      frame.previousSibling.remove();
    }
    frame.className = '';
  }, { once: true });
  by('timeline').append(frame);
}
