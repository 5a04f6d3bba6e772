// Where a time is on the paper. Messages take a millisecond and time-outs three hundred, so quiet time is shortened: the longer
// nothing happens, the less of it is shown. Whatever comes first still stands first, and what is late is still far away.

/** Each time at which something happens, and its place in both scales. */
const moments = [...new Set(run.events.map((event) => event.t))].sort((one, other) => one - other);
if (moments[0] !== 0) moments.unshift(0);

/** A gap up to this long is shown in full: 1 ms, in which a message arrives. */
const usualGap = 1e6;
const shortened = moments.reduce((places, time, number) => {
  const gap = number ? time - moments[number - 1] : 0;
  places.push((places.at(-1) ?? 0) + (gap <= usualGap ? gap : usualGap * (1 + Math.log(gap / usualGap))));
  return places;
}, []);

let isShortened = true;

/** A value between two lists that grow together. */
function translate(value, from, to) {
  let [low, high] = [0, from.length - 1];
  if (value <= from[0]) return to[0] + value - from[0];
  if (value >= from[high]) return to[high] + value - from[high];
  while (high - low > 1) {
    const middle = (low + high) >> 1;
    if (from[middle] <= value) low = middle; else high = middle;
  }
  return to[low] + ((value - from[low]) / (from[high] - from[low])) * (to[high] - to[low]);
}

/** Evens out the distances between some times, so that a millisecond between two of them stays visible beside a second. */
function stretch(times) {
  const keys = [...new Set(times)].map((time) => translate(time, moments, shortened)).sort((one, other) => one - other);
  if (keys.length < 3) return;
  let sum = 0;
  const sums = keys.map((place, number) => (sum += number ? Math.max(place - keys[number - 1], usualGap / 20) ** 0.25 : 0));
  const stretched = sums.map((part) => keys[0] + (part / sum) * (keys.at(-1) - keys[0]));
  shortened.forEach((place, number) => { shortened[number] = translate(place, keys, stretched); });
}

const placeOf = (time) => (isShortened ? translate(time, moments, shortened) : time);
const timeOf = (place) => (isShortened ? translate(place, shortened, moments) : place);
