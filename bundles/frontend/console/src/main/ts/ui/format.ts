/** Values as text. A missing value becomes an empty text. */

const UNITS = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'];

export function bytes(value: number | undefined): string {
  if (value === undefined) {
    return '';
  }
  const power = Math.max(0, Math.min(UNITS.length - 1, Math.floor(Math.log2(Math.max(1, value)) / 10)));
  return `${Number((value / 1024 ** power).toFixed(power === 0 ? 0 : 1))} ${UNITS[power]}`;
}

/** Formats a share between 0 and 1. */
export function percent(share: number | undefined): string {
  return share === undefined ? '' : `${Number((share * 100).toFixed(1))}%`;
}

/** Formats seconds with the two largest units, such as "3 d 4 h". */
export function duration(seconds: number | undefined): string {
  if (seconds === undefined) {
    return '';
  }
  const whole = Math.round(seconds);
  const parts = [
    [Math.floor(whole / 86_400), 'd'],
    [Math.floor(whole / 3600) % 24, 'h'],
    [Math.floor(whole / 60) % 60, 'min'],
    [whole % 60, 's'],
  ] as const;
  const first = parts.findIndex(([value]) => value > 0);
  const shown = parts.slice(first, first + 2).filter(([value]) => value > 0);
  return first < 0 ? '0 s' : shown.map((part) => part.join(' ')).join(' ');
}

/** Formats seconds since 1970 in the browser's time zone. */
export function time(seconds: number | undefined): string {
  if (seconds === undefined) {
    return '';
  }
  const date = new Date(seconds * 1000);
  return new Date(date.getTime() - date.getTimezoneOffset() * 60_000).toISOString().slice(0, 19).replace('T', ' ');
}

export function count(value: number, noun: string, plural = `${noun}s`): string {
  return `${value.toLocaleString('en')} ${value === 1 ? noun : plural}`;
}

export function list(items: string[], word: 'and' | 'or' = 'and'): string {
  return items.length < 2 ? items.join('') : `${items.slice(0, -1).join(', ')} ${word} ${items.at(-1)}`;
}

/** Turns a message of the API into a sentence. */
export function sentence(text: string): string {
  return /[.!?]$/.test(text) || text === '' ? text : `${text}.`;
}

export function yesNo(value: number | boolean | undefined): string {
  return value ? 'Yes' : 'No';
}

/** Returns whether the text contains every word of the search, in any case. */
export function matches(text: string, search: string): boolean {
  const lower = text.toLowerCase();
  return search
    .toLowerCase()
    .split(/\s+/)
    .every((word) => lower.includes(word));
}

/** Formats bytes per second. */
export function rate(value: number): string {
  return `${bytes(value)}/s`;
}

export function decimal(value: number): string {
  return String(Number(value.toFixed(2)));
}
