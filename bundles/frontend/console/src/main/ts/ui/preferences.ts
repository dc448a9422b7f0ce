/** Choices that the browser remembers. */

import { computed, effect, signal, type Signal } from '@preact/signals';

/** Creates a stored choice. The first value is the default. */
export function preference<T extends string>(name: string, values: readonly [T, ...T[]]): Signal<T> {
  const key = `quorate.${name}`;
  const choice = signal(values.find((value) => value === localStorage.getItem(key)) ?? values[0]);
  effect(() => localStorage.setItem(key, choice.value));
  return choice;
}

export const theme = preference('theme', ['system', 'light', 'dark']);

const darkQuery = matchMedia('(prefers-color-scheme: dark)');
const systemIsDark = signal(darkQuery.matches);
darkQuery.addEventListener('change', (event) => (systemIsDark.value = event.matches));

export const isDark = computed(() => (theme.value === 'system' ? systemIsDark.value : theme.value === 'dark'));

effect(() => {
  document.documentElement.dataset.theme = isDark.value ? 'dark' : 'light';
});

/** Returns the current value of a variable in theme.css, for libraries that draw on a canvas. */
export function themeColor(name: string): string {
  return getComputedStyle(document.documentElement).getPropertyValue(`--${name}`).trim();
}
