/* exported by, element, keyHint, patch, reveal, shape, termClass */
// Builds the page from elements and text nodes. No string is ever parsed as markup.

const by = (id) => document.getElementById(id);

function fill(made, attributes, children) {
  for (const [name, value] of Object.entries(attributes)) {
    // The content security policy refuses the attribute, but allows the property.
    if (name === 'style') made.style.cssText = value;
    else if (value !== undefined && value !== false) made.setAttribute(name, value);
  }
  made.append(...children.flat().filter(Boolean));
  return made;
}

const element = (name, attributes = {}, ...children) => fill(document.createElement(name), attributes, children);
const shape = (name, attributes = {}, ...children) => (
  fill(document.createElementNS('http://www.w3.org/2000/svg', name), attributes, children));
const keyHint = (key) => key && element('kbd', {}, key);

/** Scrolls a list to one of its items. `scrollIntoView` would also scroll the page away from the timeline. */
function reveal(item) {
  const list = item?.closest('#moves, #messages, #logs, #guidance, #task');
  if (!list) return;
  const [inner, outer] = [item.getBoundingClientRect(), list.getBoundingClientRect()];
  list.scrollTop += Math.min(inner.top - outer.top, Math.max(inner.bottom - outer.bottom, 0));
}

/** The class that gives a term the colour that it has in the timeline. */
const termClass = (term) => (term ? `term-${term % 21}` : '');

/**
 * Changes an element's children to match new ones. Those that stay are kept, so that focus, typed text and a click in
 * progress survive while the cluster runs. A child with a `data-key` matches only one with the same key.
 */
function patch(parent, children) {
  const wanted = children.flat().filter(Boolean);
  const keyOf = (node) => node.dataset?.key;
  const keys = new Set(wanted.map(keyOf));
  for (const old of [...parent.childNodes]) if (!keys.has(keyOf(old))) old.remove();
  wanted.forEach((next, index) => {
    const old = parent.childNodes[index];
    if (old?.nodeName !== next.nodeName || keyOf(old) !== keyOf(next)) parent.insertBefore(next, old ?? null);
    else if (next.nodeType === Node.TEXT_NODE) old.data === next.data || (old.data = next.data);
    else if (!old.isEqualNode(next)) {
      for (const name of old.getAttributeNames()) if (!next.hasAttribute(name)) old.removeAttribute(name);
      fill(old, Object.fromEntries([...next.attributes].map(({ name, value }) => [name, value])), []);
      patch(old, [...next.childNodes]);
    }
  });
  while (parent.childNodes.length > wanted.length) parent.lastChild.remove();
}
