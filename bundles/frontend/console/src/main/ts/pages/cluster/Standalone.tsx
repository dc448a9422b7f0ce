import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { command } from '../../api/commands';
import { requestTo } from '../../api/routes';
import { Action } from '../../ui/Action';
import { Buttons, Columns, Section } from '../../ui/Layout';
import { Notice } from '../../ui/Status';
import type { Field, Values } from '../../ui/fields';
import { Restart } from './Restart';
import { checkJoinInformation, joinCommand, joinParams, nodeParams } from './joining';

const advanced = (values: Values) => values.advanced === '1';
const manual = (values: Values) => values.method === 'password';

function nodeFields(secondLinkHelp: string): Field[] {
  return [
    {
      name: 'link0',
      label: 'Link 0',
      help: "This node's address in the cluster network. Default: the address of its host name.",
    },
    { name: 'link1', label: 'Link 1', help: secondLinkHelp },
    { name: 'advanced', label: 'More options', type: 'checkbox' },
    ...[2, 3, 4, 5, 6, 7].map((link) => ({ name: `link${link}`, label: `Link ${link}`, when: advanced })),
    { name: 'nodeid', label: 'Node ID', type: 'number', placeholder: 'The lowest free ID', when: advanced },
    { name: 'votes', label: 'Votes', type: 'number', placeholder: '1', when: advanced },
  ];
}

const CREATE_FIELDS: Field[] = [
  { name: 'clustername', label: 'Cluster name', required: true, help: 'At most 15 letters, digits and inner hyphens.' },
  ...nodeFields('Its address in a second network, for redundancy.'),
];

const JOIN_FIELDS: Field[] = [
  {
    name: 'method',
    label: 'Join with',
    required: true,
    options: [
      { value: 'token', label: 'Join information' },
      { value: 'password', label: 'Address and password' },
    ],
  },
  {
    name: 'information',
    label: 'Join information',
    type: 'textarea',
    required: true,
    help: 'Copy it from this page on a member of the cluster.',
    check: checkJoinInformation,
    when: (values) => !manual(values),
  },
  { name: 'hostname', label: 'Member', required: true, placeholder: 'HOST or HOST:PORT', when: manual },
  {
    name: 'fingerprint',
    label: 'Fingerprint',
    required: true,
    help: "This page on the member shows its certificate's fingerprint.",
    when: manual,
  },
  { name: 'password', label: 'Password', type: 'password', required: true, help: 'Of root@pam on the member.', when: manual },
  ...nodeFields('Needed if the cluster has this link.'),
  {
    name: 'force',
    label: 'Force',
    type: 'checkbox',
    help: 'Join even if a check fails, and move conflicting files aside.',
    when: advanced,
  },
];

/** The two ways into a cluster. A task can still fail after its request has succeeded, so the forms keep their last values. */
export function Standalone({ node }: { node: string }): VNode {
  const [created, setCreated] = useState<Values>({});
  const [joined, setJoined] = useState<Values>({ method: 'token' });
  return (
    <>
      <Notice tone="info">{node} is standalone: it belongs to no cluster.</Notice>
      <Columns>
        <Section title="Start a new cluster">
          <p>This node becomes the first member, and keeps its guests, users and files.</p>
          <Buttons>
            <Action
              label="Create cluster"
              kind="primary"
              needs="root"
              fields={CREATE_FIELDS}
              initial={created}
              request={(values) => requestTo('POST cluster/config', { clustername: values.clustername, ...nodeParams(values) })}
              cli={(values) => command(['pvecm', 'create', values.clustername || 'NAME'], nodeParams(values))}
              onDone={(_, values) => setCreated(values)}
            >
              <p>
                The node restarts its cluster services. The console loses its connection for a moment, and reconnects by itself.
              </p>
            </Action>
          </Buttons>
        </Section>
        <Section title="Join an existing cluster">
          <p>This node takes over the cluster's users and files. If it has guests, run pvecm add --keep-guests instead.</p>
          <Buttons>
            <Action<string>
              label="Join cluster"
              needs="root"
              fields={JOIN_FIELDS}
              initial={joined}
              request={(values) => requestTo('POST cluster/config/join', joinParams(values))}
              cli={joinCommand}
              onDone={(_, values) => setJoined({ ...values, password: '' })}
              result={(upid) => (
                <Restart upid={upid}>Log in as a user of the cluster. This node's previous users no longer exist.</Restart>
              )}
            >
              <Notice tone="warn">
                Joining replaces the cluster file system of {node}, including its users, storage definitions and certificate. The
                node restarts, and you must log in again as a user of the cluster.
              </Notice>
            </Action>
          </Buttons>
        </Section>
      </Columns>
    </>
  );
}
