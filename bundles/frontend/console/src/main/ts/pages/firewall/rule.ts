/** Converts between rules and the values of their form. */

import type { Params } from '../../api/http';
import type { ItemOf } from '../../api/routes';
import { changes, valuesOf, type Values } from '../../ui/fields';

const OPTIONAL = ['macro', 'iface', 'source', 'dest', 'proto', 'sport', 'dport', 'icmp-type', 'log', 'comment'] as const;

export type Rule = ItemOf<'GET cluster/firewall/rules'>;

/** The form has a field `group`, which the API calls `action`. */
export function formOf(rule: Rule): Values {
  return { ...valuesOf(rule), ...(rule.type === 'group' && { group: rule.action, action: 'ACCEPT' }) };
}

/** Returns all parameters of a rule. Those of hidden fields are empty. */
export function parametersOf({ group, ...values }: Values): Values {
  return { ...Object.fromEntries(OPTIONAL.map((name) => [name, ''])), ...values, action: group ?? values.action ?? '' };
}

/** Returns the parameters that turn a rule into the one of the form. */
export function updateOf(rule: Rule, values: Values): Params {
  return { ...changes(valuesOf(rule), parametersOf(values)), digest: rule.digest };
}

/** Returns `moveto` for the position that a rule should have afterwards. The API counts before it removes the rule. */
export function moveTarget(from: number, to: number): number {
  return to > from ? to + 1 : to;
}

/** Describes the traffic that a rule matches, such as "tcp, port 22". */
export function trafficOf(rule: Rule): string {
  const parts = [
    rule.macro,
    rule.proto,
    rule['icmp-type'],
    rule.dport && `port ${rule.dport}`,
    rule.sport && `from port ${rule.sport}`,
  ];
  return parts.filter(Boolean).join(', ');
}

export function summaryOf(rule: Rule): string {
  const parts = [
    rule.type.toUpperCase(),
    rule.action,
    trafficOf(rule),
    rule.source && `from ${rule.source}`,
    rule.dest && `to ${rule.dest}`,
  ];
  return parts.filter(Boolean).join(' ');
}
