import type { VNode } from 'preact';
import { command, pvesh } from '../../api/commands';
import { route, type ApiRequest, type Params } from '../../api/http';
import { useQuery } from '../../api/query';
import { isGuest, nameOf, useResources } from '../../api/resources';
import { denial, ROOT_EQUIVALENT } from '../../api/rights';
import { requestTo, type ItemOf, type Reply } from '../../api/routes';
import { Action } from '../../ui/Action';
import { changes, filled, optionsFrom, valuesOf, type Field, type Values } from '../../ui/fields';
import {
  changedOptions,
  checkOptions,
  formatOptions,
  MANAGES_HA,
  nameField,
  optionsOf,
  parseOptions,
  RESOURCE_DEFAULTS,
  withoutDefaults,
} from './forms';
import type { HaNode, HaResource, Service } from './status';

type ServiceType = ItemOf<'GET cluster/ha/types'>;

const GUEST = 'guest';

const FIELDS: Field[] = [
  {
    name: 'state',
    label: 'Requested state',
    required: true,
    options: [
      { value: 'started', label: 'Started' },
      { value: 'stopped', label: 'Stopped' },
      { value: 'disabled', label: 'Disabled: stopped, and never recovered' },
      { value: 'ignored', label: 'Ignored: not managed' },
    ],
  },
  { name: 'max_restart', label: 'Restarts', type: 'number', placeholder: '1', help: 'Further start attempts on the same node.' },
  { name: 'max_relocate', label: 'Relocations', type: 'number', placeholder: '1', help: 'Further nodes to try.' },
  { name: 'failback', label: 'Failback', type: 'checkbox', help: 'Move to a node with a higher priority when one is available.' },
  {
    name: 'group',
    label: 'Group',
    placeholder: 'None',
    options: optionsFrom<Reply<'GET cluster/ha/groups'>>('cluster/ha/groups', (groups) => groups.map(({ group }) => group)),
  },
  { name: 'comment', label: 'Comment' },
];

const isGuestId = (sid: string) => /^(vm|ct):/.test(sid);
const pathOf = (sid: string) => route`cluster/ha/resources/${sid}`;
const ownValues = (values: Values) => Object.fromEntries(FIELDS.map(({ name }) => [name, values[name] ?? '']));

/** `ha-manager` takes no options of a type, so the default `pvesh` command is shown for those. */
function forGuests(sid: string, verb: string, params: (values: Values) => Params): ((values: Values) => string) | undefined {
  return isGuestId(sid) ? (values) => command(['ha-manager', verb, sid], params(values)) : undefined;
}

function optionFields({ type, options }: ServiceType): Field[] {
  const when = (values: Values) => values.kind === type;
  const names = options.map(({ name }) => name);
  return [
    ...options.map((option) => ({
      name: `option ${option.name}`,
      label: option.name,
      required: Boolean(option.required),
      placeholder: option.default,
      help: option.description,
      when,
    })),
    {
      name: 'options',
      label: 'Other options',
      type: 'textarea',
      help: 'One KEY=VALUE per line.',
      check: (text) => checkOptions(text, names),
      when,
    },
  ];
}

export function AddResource({ services }: { services: Service[] }): VNode {
  const { data, error } = useQuery<ServiceType[]>('cluster/ha/types', { seconds: 60, events: false });
  const restricted = denial(ROOT_EQUIVALENT) !== '';
  const types = restricted ? [] : (data ?? []).filter(({ type }) => !isGuestId(`${type}:`));
  const managed = new Set(services.filter(({ config }) => config).map(({ sid }) => sid));
  const guests = (useResources().data ?? [])
    .filter(isGuest)
    .filter(({ template }) => !template)
    .map((guest) => ({ value: `${guest.type === 'qemu' ? 'vm' : 'ct'}:${guest.vmid}`, label: nameOf(guest) }))
    .filter(({ value }) => !managed.has(value));
  const fields: Field[] = [
    {
      name: 'kind',
      label: 'Type',
      required: true,
      options: [
        { value: GUEST, label: 'Virtual machine or container' },
        ...types.map(({ type, description }) => ({ value: type, label: `${type}: ${description}` })),
      ],
      help: restricted
        ? 'Other types need Permissions.Modify on /, because their agents run as root.'
        : error && `Other types cannot be listed: ${error.message}`,
    },
    {
      name: 'sid',
      label: 'Guest',
      required: true,
      options: guests,
      help: guests.length === 0 ? 'No guest is left to add.' : undefined,
      when: ({ kind }) => kind === GUEST,
    },
    { ...nameField('name', (name, { kind }) => managed.has(`${kind}:${name}`)), when: ({ kind }) => kind !== GUEST },
    ...types.flatMap(optionFields),
    ...FIELDS,
  ];
  const request = (values: Values): ApiRequest => {
    const declared = types.find(({ type }) => type === values.kind)?.options ?? [];
    const options = {
      ...filled(Object.fromEntries(declared.map(({ name }) => [name, values[`option ${name}`]?.trim() ?? '']))),
      ...parseOptions(values.options ?? ''),
    };
    const sid = values.sid ?? `${values.kind}:${values.name}`;
    const params = {
      sid,
      ...withoutDefaults(ownValues(values), RESOURCE_DEFAULTS),
      options: formatOptions(options) || undefined,
    };
    return requestTo('POST cluster/ha/resources', params);
  };
  return (
    <Action
      label="Add resource"
      confirm="Add"
      needs={MANAGES_HA}
      unavailable={!data && !error && 'The resource types are being read.'}
      fields={fields}
      initial={{ kind: GUEST, ...RESOURCE_DEFAULTS }}
      request={request}
      cli={(values) =>
        values.sid === undefined
          ? pvesh(request(values))
          : command(['ha-manager', 'add', values.sid || 'SID'], withoutDefaults(ownValues(values), RESOURCE_DEFAULTS))
      }
    />
  );
}

function Edit({ resource }: { resource: HaResource }): VNode {
  const { sid, digest } = resource;
  const options = optionsOf(resource);
  const initial = { ...RESOURCE_DEFAULTS, ...valuesOf(resource), options: formatOptions(options) };
  const refusal = denial(ROOT_EQUIVALENT);
  const optionsField: Field = {
    name: 'options',
    label: 'Options',
    type: 'textarea',
    disabled: refusal !== '',
    help: refusal || 'One KEY=VALUE per line. After a change, the resource is stopped and started again.',
    check: (text) => (text === initial.options ? '' : checkOptions(text)),
  };
  const params = (values: Values) => ({
    ...changes(initial, ownValues(values)),
    options: (values.options !== undefined && formatOptions(changedOptions(options, parseOptions(values.options)))) || undefined,
  });
  return (
    <Action
      label="Edit"
      title={`Edit ${sid}`}
      confirm="Save"
      needs={MANAGES_HA}
      fields={isGuestId(sid) && !initial.options ? FIELDS : [...FIELDS, optionsField]}
      initial={initial}
      request={(values) => requestTo('PUT cluster/ha/resources/{sid}', { ...params(values), digest, sid })}
      cli={initial.options ? undefined : forGuests(sid, 'set', params)}
    />
  );
}

function Move({ service, nodes, verb }: { service: Service; nodes: HaNode[]; verb: 'migrate' | 'relocate' }): VNode {
  const { sid } = service;
  const label = verb === 'migrate' ? 'Migrate' : 'Relocate';
  const targets = nodes.filter(({ node, state }) => state === 'online' && node !== service.node).map(({ node }) => node);
  return (
    <Action
      label={label}
      title={`${label} ${sid}`}
      needs={MANAGES_HA}
      unavailable={targets.length === 0 && 'No other node is available.'}
      fields={[{ name: 'node', label: 'Target node', required: true, options: targets }]}
      initial={{ node: targets[0] ?? '' }}
      request={(params) => ({ method: 'POST', path: `${pathOf(sid)}/${verb}`, params })}
      cli={({ node = '' }) => command(['ha-manager', verb, sid, node])}
    >
      <p>
        {verb === 'migrate'
          ? 'A running VM keeps running while it moves.'
          : 'A running resource is stopped, and then started on the target node.'}
      </p>
    </Action>
  );
}

/** The buttons in the row of a resource. */
export function ResourceActions({ service, nodes }: { service: Service; nodes: HaNode[] }): VNode | null {
  const { sid, config } = service;
  return config ? (
    <>
      <Edit resource={config} />
      {config.type === 'vm' && <Move service={service} nodes={nodes} verb="migrate" />}
      <Move service={service} nodes={nodes} verb="relocate" />
      <Action
        label="Remove"
        title={`Remove ${sid} from HA`}
        kind="danger"
        needs={MANAGES_HA}
        fields={[
          {
            name: 'purge',
            label: 'Remove from rules',
            type: 'checkbox',
            help: 'A rule that is left with too few resources is deleted.',
          },
        ]}
        initial={{ purge: '1' }}
        request={(params) => requestTo('DELETE cluster/ha/resources/{sid}', { ...params, sid })}
      >
        <p>
          {isGuestId(sid)
            ? 'The guest stays as it is, but is no longer recovered after a failure.'
            : 'The resource is stopped, and its options are deleted.'}
        </p>
      </Action>
    </>
  ) : null;
}
