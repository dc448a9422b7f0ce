/** Numbers and times as people read them. */

/** Stands for what is not known. */
export const UNKNOWN = '–';

const MINUTE = 60;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;
const UNITS = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'];

export function percent(share, digits = 0) {
  return share === undefined ? UNKNOWN : `${(share * 100).toFixed(digits)} %`;
}

export function bytes(count) {
  if (count === undefined) {
    return UNKNOWN;
  }
  const unit = count < 1 ? 0 : Math.min(Math.floor(Math.log2(count) / 10), UNITS.length - 1);
  return `${(count / 1024 ** unit).toFixed(unit < 3 ? 0 : 1)} ${UNITS[unit]}`;
}

/** In the two largest units: `3 d 4 h`. */
export function duration(seconds) {
  if (seconds === undefined) {
    return UNKNOWN;
  }
  if (seconds < MINUTE) {
    return `${Math.max(0, Math.floor(seconds))} s`;
  }
  if (seconds < HOUR) {
    return `${Math.floor(seconds / MINUTE)} min`;
  }
  return seconds < DAY
    ? `${Math.floor(seconds / HOUR)} h ${Math.floor(seconds % HOUR / MINUTE)} min`
    : `${Math.floor(seconds / DAY)} d ${Math.floor(seconds % DAY / HOUR)} h`;
}

/** Microseconds, in milliseconds. */
export function roundTrip(micros) {
  return micros === undefined ? UNKNOWN : `${(micros / 1000).toFixed(micros < 10_000 ? 2 : 0)} ms`;
}

/** Seconds since 1970, in the time zone of the reader; the date only if it is not that of today. */
export function time(seconds, now = new Date()) {
  if (seconds === undefined || seconds === null) {
    return UNKNOWN;
  }
  const date = new Date(seconds * 1000);
  const clock = [date.getHours(), date.getMinutes(), date.getSeconds()].map(two).join(':');
  return date.toDateString() === now.toDateString()
    ? clock
    : `${date.getFullYear()}-${two(date.getMonth() + 1)}-${two(date.getDate())} ${clock}`;
}

function two(number) {
  return String(number).padStart(2, '0');
}

/** `n1, n2 and n3`. */
export function list(names, last = 'and') {
  return names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} ${last} ${names.at(-1)}`;
}

/** `1 node`, `2 nodes`. */
export function count(number, thing) {
  return `${number} ${thing}${number === 1 ? '' : 's'}`;
}
