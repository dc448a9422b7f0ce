/** Builds the form for the parameters of a device or a connection from its agent's description. */

import type { ElementOf, ItemOf } from '../../api/routes';
import type { Field, Values } from '../../ui/fields';
import { sentence } from '../../ui/format';
import type { Line } from './fence';

export type Parameter = ElementOf<Agent['parameters']>;

/** One implementation of an agent. A built-in agent precedes the program of the same name. */
export type Agent = ItemOf<'GET cluster/fence/agents/{agent}'>;
export type Place = 'device' | 'connection';

export const NO_LINE: Line = { options: {}, hidden: [] };

/** An agent may have a parameter with the name of one of the API's, such as `device`. */
const VALUE = 'value ';
const REMOVE = 'remove ';

/** Up to this number, all parameters of an agent are shown at once. */
const FEW = 6;

const USUAL = { device: ['ip', 'username', 'password'], connection: ['plug', 'nodename'] };

const OWN: Field[] = [
  {
    name: `${VALUE}action`,
    label: 'After fencing',
    placeholder: 'Default',
    options: [
      { value: 'reboot', label: 'Power the node on again' },
      { value: 'off', label: 'Leave the node off' },
    ],
  },
  {
    name: `${VALUE}unfence`,
    label: 'Unfence at start',
    placeholder: 'Default',
    options: [
      { value: '1', label: 'Yes' },
      { value: '0', label: 'No' },
    ],
  },
];

export function initialValues({ options }: Line): Values {
  return Object.fromEntries(Object.entries(options).map(([key, value]) => [VALUE + key, value]));
}

/** Lists each parameter once: those of the agents, then other keys of the line, such as aliases and mistakes. */
function parametersOf(agents: Agent[], line: Line): Parameter[] {
  const written = [...Object.keys(line.options), ...line.hidden].map((name) => ({
    name,
    description: '',
    required: 0,
    secret: Number(line.hidden.includes(name)),
  }));
  // What only the fallback program requires is optional.
  const declared = agents.flatMap(({ parameters }, index) =>
    parameters.map((one) => (index === 0 ? one : { ...one, required: 0 })),
  );
  return [...declared, ...written].filter(
    ({ name }, index, all) =>
      !['action', 'unfence', 'node'].includes(name) && all.findIndex((other) => other.name === name) === index,
  );
}

/** Describes the fields. Rarely used parameters appear on request, or when they have a value. */
export function parameterFields(agents: Agent[], line: Line, place: Place, inherited: Line = NO_LINE): Field[] {
  const parameters = parametersOf(agents, line);
  const isSet = ({ options, hidden }: Line, name: string) => Object.hasOwn(options, name) || hidden.includes(name);
  const isUsual = ({ name, required }: Parameter) =>
    isSet(line, name) || (!isSet(inherited, name) && (USUAL[place].includes(name) || required > 0 || parameters.length <= FEW));
  const onRequest = (name: string) => (values: Values) => values.all === '1' || Boolean(values[name]);

  const fieldsOf = (parameter: Parameter): Field[] => {
    const { name, description, required, secret } = parameter;
    const stored = line.hidden.includes(name);
    const elsewhere = place === 'device' ? 'on each connection' : 'on the device';
    const value: Field = {
      name: VALUE + name,
      label: name,
      type: secret || stored ? 'password' : 'text',
      placeholder: inherited.options[name] ?? parameter.default,
      help: [
        sentence(description.charAt(0).toUpperCase() + description.slice(1)),
        stored ? 'Leave empty to keep the stored value.' : required && !secret ? `Required here or ${elsewhere}.` : '',
      ]
        .join(' ')
        .trim(),
      when: stored ? (values) => values[REMOVE + name] !== '1' : isUsual(parameter) ? undefined : onRequest(VALUE + name),
    };
    const removal: Field = { name: REMOVE + name, label: `Remove ${name}`, type: 'checkbox' };
    // Only a device has a private file for secrets.
    return [...(value.type === 'password' && place === 'connection' ? [] : [value]), ...(stored ? [removal] : [])];
  };
  return [
    ...parameters.filter(isUsual).flatMap(fieldsOf),
    OWN[0]!,
    { name: 'all', label: 'Show all parameters', type: 'checkbox' },
    { ...OWN[1]!, when: (values) => isSet(line, 'unfence') || onRequest(`${VALUE}unfence`)(values) },
    ...parameters.filter((one) => !isUsual(one)).flatMap(fieldsOf),
  ];
}

/** Returns the parameter `options` for what was changed. The values of the fields in `masked` are replaced. */
export function changedOptions(line: Line, values: Values, masked: string[] = []): string | undefined {
  const initial = initialValues(line);
  const changes = Object.entries(values).flatMap(([field, value]) => {
    if (field.startsWith(REMOVE) && value === '1') {
      return [`${field.slice(REMOVE.length)}=`];
    }
    const changed = field.startsWith(VALUE) && value !== (initial[field] ?? '');
    return changed ? [`${field.slice(VALUE.length)}=${masked.includes(field) ? 'SECRET' : value}`] : [];
  });
  return changes.join('\n') || undefined;
}
