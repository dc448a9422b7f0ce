/** The forms of each type of target, and of matchers. */

import { flag, labeled, optionsFrom, whole, type Field } from '../../ui/fields';
import type { Entry } from './entries';

export const ROOT = 'cluster/notifications';

export interface Kind {
  noun: string;
  path: string;
  fields: Field[];
}

const SENDER = { name: 'from-address', label: 'Sender' };

const RECIPIENTS: Field[] = [
  { name: 'mailto', label: 'Recipients', help: 'Addresses, separated by commas.' },
  { name: 'mailto-user', label: 'Users', help: 'Users whose addresses receive the mail, such as root@pam.' },
];

export const TARGETS: Record<string, Kind> = {
  smtp: {
    noun: 'SMTP target',
    path: `${ROOT}/endpoints/smtp`,
    fields: [
      { name: 'server', label: 'Server', required: true },
      {
        name: 'mode',
        label: 'Encryption',
        placeholder: 'Default (TLS)',
        options: labeled({ tls: 'TLS', starttls: 'STARTTLS', insecure: 'None' }),
      },
      whole('port', 'Port', 1, 'By encryption: 465, 587 or 25'),
      { name: 'username', label: 'User name' },
      { name: 'password', label: 'Password', type: 'password', help: 'An empty field keeps a stored password.' },
      { ...SENDER, required: true },
      ...RECIPIENTS,
    ],
  },
  sendmail: { noun: 'sendmail target', path: `${ROOT}/endpoints/sendmail`, fields: [SENDER, ...RECIPIENTS] },
  webhook: {
    noun: 'webhook',
    path: `${ROOT}/endpoints/webhook`,
    fields: [
      { name: 'url', label: 'URL', required: true },
      { name: 'method', label: 'Method', required: true, options: ['post', 'put', 'get'], preset: () => 'post' },
      {
        name: 'header',
        label: 'Headers',
        type: 'textarea',
        help: 'One per line, such as Content-Type: application/json.',
        check: (value) =>
          value.split('\n').every((line) => /^\s*([\w.-]+:|$)/.test(line)) ? '' : 'Write each line as NAME: VALUE.',
      },
      { name: 'body', label: 'Body', type: 'textarea', help: 'It can contain {{ title }}, {{ message }} and {{ severity }}.' },
      { name: 'secret', label: 'Stored secrets', type: 'multi' },
      {
        name: 'secret-name',
        label: 'New secret',
        help: 'A name for {{ secrets.NAME }} in the URL, a header or the body.',
        check: (value) => (/^[\w.-]+$/.test(value) ? '' : "Use only letters, digits, '_', '.' and '-'."),
      },
      {
        name: 'secret-value',
        label: 'Secret value',
        type: 'password',
        required: true,
        when: (values) => Boolean(values['secret-name']),
      },
    ],
  },
};

export const RULES: Field[] = [
  { name: 'match-severity', label: 'Severities', type: 'textarea', help: 'One rule per line, such as warning,error.' },
  { name: 'match-field', label: 'Fields', type: 'textarea', help: 'Such as exact:type=fencing,quorum or regex:hostname=^db.' },
  { name: 'match-calendar', label: 'Periods', type: 'textarea', help: 'Such as mon..fri 8:00-17:30.' },
];

export const MATCHER: Kind = {
  noun: 'matcher',
  path: `${ROOT}/matchers`,
  fields: [
    {
      name: 'target',
      label: 'Targets',
      type: 'multi',
      options: optionsFrom<Entry[]>(`${ROOT}/targets`, (all) => all.map(({ name }) => name)),
    },
    ...RULES,
    { name: 'mode', label: 'Rules that must match', placeholder: 'Default (all)', options: ['all', 'any'] },
    flag('invert-match', 'Invert the result'),
  ],
};
