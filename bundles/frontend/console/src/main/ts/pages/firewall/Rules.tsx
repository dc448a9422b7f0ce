import type { VNode } from 'preact';
import type { Params } from '../../api/http';
import { useQuery } from '../../api/query';
import type { Reply } from '../../api/routes';
import { Action } from '../../ui/Action';
import { Loaded, Section } from '../../ui/Layout';
import { Status } from '../../ui/Status';
import { Table, type Column } from '../../ui/Table';
import { filled, optionsFrom, type Field, type Values } from '../../ui/fields';
import { formOf, moveTarget, parametersOf, summaryOf, trafficOf, updateOf, type Rule } from './rule';
import { ACTIONS, LOG_LEVELS, type Scope } from './scope';

const TYPES = [
  { value: 'in', label: 'Inbound' },
  { value: 'out', label: 'Outbound' },
  { value: 'group', label: 'Security group' },
];

const ORDER = {
  cluster: 'The first match decides. These rules apply to all nodes, after their own rules, and not to guests.',
  node: 'The first match decides. The rules of the datacenter follow these.',
  guest: 'The first match decides. The rules apply to network devices with firewall=1.',
};

const GROUPS = optionsFrom<Reply<'GET cluster/firewall/groups'>>('cluster/firewall/groups', (all) =>
  all.map(({ group }) => group),
);
const MACROS = optionsFrom<Reply<'GET cluster/firewall/macros'>>('cluster/firewall/macros', (all) =>
  all.map(({ macro, descr }) => ({ value: macro, label: `${macro} (${descr})` })),
);

const isPlain = ({ type }: Values) => type !== 'group';
const hasProtocol = (values: Values) => isPlain(values) && !values.macro;

function fieldsOf({ kind }: Scope): Field[] {
  return [
    { name: 'type', label: 'Type', required: true, options: TYPES },
    { name: 'action', label: 'Action', required: true, options: ACTIONS, when: isPlain },
    { name: 'group', label: 'Group', required: true, options: GROUPS, when: (values) => !isPlain(values) },
    { name: 'macro', label: 'Macro', options: MACROS, placeholder: 'None', when: isPlain },
    {
      name: 'proto',
      label: 'Protocol',
      type: 'text',
      options: ['tcp', 'udp', 'icmp', 'ipv6-icmp', 'sctp'],
      placeholder: 'any',
      when: hasProtocol,
    },
    {
      name: 'dport',
      label: 'Destination port',
      placeholder: 'any',
      help: 'Numbers, service names and FROM:TO, separated by commas.',
      when: hasProtocol,
    },
    {
      name: 'icmp-type',
      label: 'ICMP type',
      placeholder: 'any',
      when: (values) => hasProtocol(values) && (/icmp/i.test(values.proto ?? '') || !!values['icmp-type']),
    },
    { name: 'sport', label: 'Source port', placeholder: 'any', when: isPlain },
    {
      name: 'source',
      label: 'Source',
      placeholder: 'any',
      help: 'Addresses, networks, FROM-TO, aliases and +set, separated by commas.',
      when: isPlain,
    },
    { name: 'dest', label: 'Destination', placeholder: 'any', when: isPlain },
    { name: 'iface', label: 'Interface', placeholder: `any, or such as ${kind === 'guest' ? 'net0' : 'vmbr0'}` },
    { name: 'log', label: 'Log level', options: LOG_LEVELS.slice(1), placeholder: 'nolog', when: isPlain },
    { name: 'comment', label: 'Comment' },
    { name: 'enable', label: 'Enabled', type: 'checkbox' },
  ];
}

function RuleState({ rule: { enable, errors } }: { rule: Rule }): VNode {
  if (errors) {
    return <Status tone="bad">Invalid</Status>;
  }
  return enable ? <Status tone="good">On</Status> : <Status tone="quiet">Off</Status>;
}

const orAny = (rule: Rule, text?: string) => text || (rule.type !== 'group' && <span class="quiet">any</span>);

const COLUMNS: Column<Rule>[] = [
  { title: 'No.', cell: (rule) => rule.pos },
  { title: 'State', cell: (rule) => <RuleState rule={rule} /> },
  { title: 'Rule', cell: (rule) => `${rule.type.toUpperCase()} ${rule.action}${rule.iface ? ` on ${rule.iface}` : ''}` },
  { title: 'Traffic', cell: (rule) => orAny(rule, trafficOf(rule)) },
  { title: 'Source', cell: (rule) => orAny(rule, rule.source) },
  { title: 'Destination', cell: (rule) => orAny(rule, rule.dest) },
  { title: 'Comment', wrap: true, cell: (rule) => rule.comment },
];

function RuleActions({ scope, rule, rules }: { scope: Scope; rule: Rule; rules: Rule[] }): VNode {
  const { needs } = scope;
  const { pos, digest } = rule;
  const path = `${scope.route}/rules/${pos}`;
  const name = `rule ${pos} of ${scope.name}`;
  const put = (params: Params) => ({ method: 'PUT' as const, path, params: { ...params, digest } });
  const toggle = rule.enable ? 'Disable' : 'Enable';
  const summary = <p class="lines">{summaryOf(rule)}</p>;
  return (
    <>
      <Action
        label="Edit"
        title={`Edit ${name}`}
        confirm="Save"
        needs={needs}
        fields={fieldsOf(scope)}
        initial={formOf(rule)}
        request={(values) => put(updateOf(rule, values))}
      />
      <Action label={toggle} title={`${toggle} ${name}`} needs={needs} request={() => put({ enable: rule.enable ? 0 : 1 })}>
        {summary}
      </Action>
      <Action
        label="Move"
        title={`Move ${name}`}
        needs={needs}
        unavailable={rules.length < 2 && 'There is no other rule.'}
        fields={[
          {
            name: 'moveto',
            label: 'Position',
            required: true,
            options: () =>
              rules
                .filter((other) => other !== rule)
                .map((other) => ({
                  value: String(moveTarget(pos, other.pos)),
                  label: `${other.pos < pos ? 'Before' : 'After'} ${other.pos}: ${summaryOf(other)}`,
                })),
          },
        ]}
        request={put}
      >
        {summary}
      </Action>
      <Action
        label="Remove"
        title={`Remove ${name}`}
        kind="danger"
        needs={needs}
        request={() => ({ method: 'DELETE', path, params: { digest } })}
      >
        {summary}
      </Action>
    </>
  );
}

export function Rules({ scope }: { scope: Scope }): VNode {
  const query = useQuery<Rule[]>(`${scope.route}/rules`);
  const add = (
    <Action
      label="Add rule"
      title={`Add a rule to ${scope.name}`}
      confirm="Add"
      needs={scope.needs}
      unavailable={!query.data && 'The rules are being read.'}
      fields={fieldsOf(scope)}
      initial={{ type: 'in', action: 'ACCEPT', enable: '1' }}
      request={(values) => ({
        method: 'POST',
        path: `${scope.route}/rules`,
        params: { ...filled(parametersOf(values)), position: query.data?.length },
      })}
    />
  );
  return (
    <Section title="Rules" actions={add}>
      <p class="quiet">{ORDER[scope.kind]}</p>
      <Loaded query={query}>
        {(rules) => (
          <Table
            label="Rules"
            rows={rules}
            columns={COLUMNS}
            id={(rule) => rule.pos}
            empty="There are no rules."
            actions={(rule) => <RuleActions scope={scope} rule={rule} rules={rules} />}
          />
        )}
      </Loaded>
    </Section>
  );
}
