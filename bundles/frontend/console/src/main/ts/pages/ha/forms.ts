/** Converts between the forms of HA and the parameters of its API. */

import type { Params } from '../../api/http';
import type { Need } from '../../api/rights';
import { filled, valuesOf, type Field, type Values } from '../../ui/fields';
import type { HaResource } from './status';

export const MANAGES_HA: Need = ['Sys.Console', '/'];

/** The keys that HA reads itself, with their defaults. */
export const RESOURCE_DEFAULTS: Values = {
  state: 'started',
  max_restart: '',
  max_relocate: '',
  failback: '1',
  group: '',
  comment: '',
};

const REPLY_KEYS = ['sid', 'type', 'digest', 'errors'];

/** Returns the options of a resource's type, such as its agent. */
export function optionsOf(resource: HaResource): Values {
  const isOption = (key: string) => !Object.hasOwn(RESOURCE_DEFAULTS, key) && !REPLY_KEYS.includes(key);
  return Object.fromEntries(Object.entries(valuesOf(resource)).filter(([key]) => isOption(key)));
}

export function formatOptions(options: Values): string {
  return Object.entries(options)
    .map((option) => option.join('='))
    .join('\n');
}

function pairsOf(text: string): [string, string][] {
  const lines = text.split('\n').map((line) => line.trim());
  return lines.filter(Boolean).map((line) => {
    const [key = '', ...value] = line.split('=');
    return [key, value.join('=')];
  });
}

export function parseOptions(text: string): Values {
  return Object.fromEntries(pairsOf(text));
}

/** Returns the first problem of a text with one option per line. `taken` has the keys that other fields set. */
export function checkOptions(text: string, taken: string[] = []): string {
  const keys = new Set<string>();
  for (const [key, value] of pairsOf(text)) {
    if (!/^[A-Za-z][\w-]*$/.test(key) || value === '') {
      return `Write “${key}” as KEY=VALUE, with no space before the equals sign.`;
    }
    if (Object.hasOwn(RESOURCE_DEFAULTS, key) || taken.includes(key)) {
      return `Set ${key} in its own field. For an agent's parameter of that name, write OCF_RESKEY_${key}.`;
    }
    if (keys.has(key)) {
      return `${key} is set twice.`;
    }
    keys.add(key);
  }
  return '';
}

/** Returns the options that differ; a removed one is empty. */
export function changedOptions(before: Values, after: Values): Values {
  const all = { ...Object.fromEntries(Object.keys(before).map((key) => [key, ''])), ...after };
  return Object.fromEntries(Object.entries(all).filter(([key, value]) => value !== before[key]));
}

export function nameField(name: string, taken: (name: string, values: Values) => boolean): Field {
  const check = (value: string, values: Values) => {
    if (!/^[A-Za-z0-9][\w.-]*$/.test(value)) {
      return 'Use letters, digits, “_”, “.” and “-”, and begin with a letter or digit.';
    }
    return taken(value, values) ? 'This name is already in use.' : '';
  };
  return { name, label: 'Name', required: true, check };
}

const priorityOf = (node: string) => `priority ${node}`;

/** Converts a list such as `n1:2,n2` to the values of {@link nodeFields}. */
export function nodeValues(list = ''): Values {
  const entries = list
    .split(',')
    .filter(Boolean)
    .map((entry) => entry.split(':'));
  return {
    nodes: entries.map(([node]) => node).join(','),
    ...Object.fromEntries(entries.map(([node = '', priority = '']) => [priorityOf(node), priority])),
  };
}

/** Describes a choice of nodes, and a priority for each chosen one. */
export function nodeFields(nodes: string[], initial: Values): Field[] {
  const chosen = (values: Values) => (values.nodes ?? '').split(',').filter(Boolean);
  return [
    {
      name: 'nodes',
      label: 'Nodes',
      type: 'multi',
      required: true,
      options: nodes,
      help: 'The node with the highest priority is preferred.',
    },
    ...[...new Set([...nodes, ...chosen(initial)])].map((node): Field => ({
      name: priorityOf(node),
      label: `Priority of ${node}`,
      type: 'number',
      placeholder: '0',
      when: (values) => chosen(values).includes(node),
      check: (value) => (/^\d+$/.test(value) ? '' : 'Enter a whole number, 0 or more.'),
    })),
  ];
}

/** Joins the chosen nodes and their priorities into the parameter `nodes`. */
export function withPriorities(values: Values): Values {
  const others = Object.fromEntries(Object.entries(values).filter(([name]) => !name.startsWith(priorityOf(''))));
  const nodes = values.nodes?.split(',').map((node) => [node, values[priorityOf(node)]].filter(Boolean).join(':'));
  return nodes ? { ...others, nodes: nodes.join(',') } : others;
}

/** Returns the values that are neither empty nor the default. */
export function withoutDefaults(values: Values, defaults: Values): Params {
  return Object.fromEntries(Object.entries(filled(values)).filter(([name, value]) => value !== defaults[name]));
}
