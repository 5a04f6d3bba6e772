/* global above, box, canvas, gutter, pen, scrolledAway, theme */
/* exported drawLabels, keepClear, label, widthOf */
// Places the text of the timeline so that no two labels overlap. Drawing code only requests labels. They are placed at the
// end, most important first, and a label that does not fit in the remaining space is shortened or omitted.

const fonts = {
  tiny: '9px system-ui, sans-serif', small: '10px system-ui, sans-serif', normal: '11px system-ui, sans-serif',
  smallBold: 'bold 10px system-ui, sans-serif', bold: 'bold 11px system-ui, sans-serif', mark: 'bold 12px system-ui, sans-serif',
};

/** Lower ranks are placed first. Ranks up to `axis` belong to the time axis, which covers the lanes when they scroll. */
const ranks = { mark: 0, axis: 1, number: 2, cause: 3, selection: 4, state: 5, detail: 6, message: 7 };
/** The least horizontal distance between two labels, in pixels. */
const labelGap = 3;
/** A shortened label with fewer letters than this says nothing. */
const fewestLetters = 5;

/** The labels requested for the current frame. */
let labels = [];

/** Keeps all labels that are placed after those of a rank off an area. */
function keepClear(area, rank) {
  labels.push({ text: '', area, rank });
}

function widthOf(text, font) {
  pen.font = font;
  return pen.measureText(text).width;
}

/**
 * Requests a label between `left` and `right`.
 * @param text a string, which may be cut short, or a list of alternatives from longest to shortest, which are never cut
 * @param style.canSlide whether it may start further right, because it describes the whole span and not one instant
 * @param style.fill the colour of a box behind it
 * @param style.hasHalo whether an outline separates it from the lines that cross it
 * @param style.anchor the point that it describes, to which a line then leads
 * @param style.elsewhere other places to try: each has `left` and `baseline`, and may have `right` and `isRightAligned`
 */
function label(text, left, right, baseline, style = {}) {
  const places = [{ left, right, baseline }, ...style.elsewhere ?? []].map((place) => ({
    ...place, left: Math.max(place.left, gutter()) + 3, right: Math.min(place.right ?? Infinity, canvas.clientWidth) - 2,
  })).filter((place) => place.right - place.left >= 5);
  if (!text || !places.length) return;
  labels.push({ text, ...places[0], places, colour: theme.ink, font: fonts.small, rank: ranks.detail, alpha: pen.globalAlpha, ...style });
}

/** The longest form of a text that fits into a width in the current font, if any. */
function fitted(text, width) {
  const fits = (form) => pen.measureText(form).width <= width;
  if (Array.isArray(text)) return text.find(fits);
  if (fits(text)) return text;
  const letters = [...text];
  for (let count = Math.floor(letters.length * width / pen.measureText(text).width); count >= fewestLetters; count--) {
    const form = `${letters.slice(0, count).join('').trimEnd()}…`;
    if (fits(form)) return form;
  }
  return undefined;
}

/** The parts of an area's width that no obstacle touches, from left to right. */
function gapsIn({ left, right, top, bottom }, obstacles) {
  const gaps = [];
  const touching = obstacles.filter((other) => other.top < bottom && top < other.bottom
    && other.left - labelGap < right && left < other.right + labelGap);
  for (const other of touching.sort((one, another) => one.left - another.left)) {
    gaps.push({ left, width: other.left - labelGap - left });
    left = Math.max(left, other.right + labelGap);
  }
  return [...gaps, { left, width: right - left }];
}

function drawLabels() {
  const axisBottom = scrolledAway() + above;
  // Placed labels by horizontal strip, so that a long run does not compare every pair.
  const strips = [];
  const stripsOf = ({ top, bottom }) => [...new Set([top, bottom].map((y) => strips[Math.max(y >> 5, 0)] ??= []))];
  for (const request of labels.sort((one, other) => one.rank - other.rank)) {
    if (request.area) {
      for (const strip of stripsOf(request.area)) strip.push(request.area);
      continue;
    }
    pen.font = request.font;
    const extent = pen.measureText([request.text].flat().join(''));
    const padding = request.rank === ranks.number ? 3 : request.fill ? 1 : 0;
    const forms = request.places.flatMap((place) => {
      const area = {
        ...place, top: place.baseline - extent.actualBoundingBoxAscent - padding, bottom: place.baseline + extent.actualBoundingBoxDescent + padding,
      };
      if (request.rank > ranks.axis && area.top < axisBottom) return [];
      const gaps = gapsIn(area, stripsOf(area).flat());
      return (request.canSlide ? gaps : [gaps.at(place.isRightAligned ? -1 : 0)]).flatMap(({ left, width }) => {
        const text = width > 0 && fitted(request.text, width);
        if (!text) return [];
        const size = pen.measureText(text).width;
        const start = place.isRightAligned ? left + width - size : left;
        return [{ ...area, text, left: start, right: start + size }];
      });
    });
    if (!forms.length) continue;
    const placed = { ...request, ...forms.reduce((best, form) => (form.text.length > best.text.length ? form : best)) };
    // The box behind a label is wider than its text.
    const taken = request.fill ? { ...placed, left: placed.left - 2, right: placed.right + 2 } : placed;
    for (const strip of stripsOf(placed)) strip.push(taken);
    drawLabel(placed);
  }
  pen.globalAlpha = 1;
}

function drawLabel({ text, left, right, top, bottom, baseline, colour, fill, hasHalo, alpha, rank, anchor }) {
  if (anchor) {
    Object.assign(pen, { strokeStyle: colour, lineWidth: 1, globalAlpha: alpha });
    pen.beginPath();
    pen.moveTo(...anchor);
    pen.lineTo(Math.min(Math.max(anchor[0], left - 2), right + 2), Math.min(Math.max(anchor[1], top), bottom));
    pen.stroke();
  }
  if (fill && rank === ranks.mark) box(left - 3, baseline - 13, right - left + 8, 18, fill);
  else if (fill) box(left - 2, top, right - left + 4, bottom - top, fill, (rank === ranks.number ? 1 : 0.9) * alpha);
  pen.globalAlpha = alpha;
  if (hasHalo) {
    Object.assign(pen, { strokeStyle: theme.lane, lineWidth: 3, lineJoin: 'round' });
    pen.strokeText(text, left, baseline);
  }
  pen.fillStyle = colour;
  pen.fillText(text, left, baseline);
}
