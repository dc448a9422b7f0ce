import type { VNode } from 'preact';
import { useQuery } from '../../api/query';
import { denial, ROOT_EQUIVALENT } from '../../api/rights';
import { requestTo, type ElementOf, type Reply } from '../../api/routes';
import { Action } from '../../ui/Action';
import { Command } from '../../ui/Copy';
import { Diff, Editor } from '../../ui/Editor';
import { Columns, Facts, Loaded, Section } from '../../ui/Layout';
import { Notice, Status } from '../../ui/Status';
import { Table, type Column } from '../../ui/Table';
import type { Field } from '../../ui/fields';
import { sentence } from '../../ui/format';
import { DiscardButton, obstacleOf, Outdated, Problems } from './Drafting';
import { COROSYNC, Trial } from './Trial';
import { useEditing, useLiveCheck, type Draft, type Stored } from './editing';
import { fileLink } from './files';
import { withNextVersion } from './version';

type State = Reply<'GET cluster/config/corosync'>;
type Step = ElementOf<Plan['steps']>;
type Plan = Reply<'POST cluster/config/corosync/plan'>;

const COLUMNS: Column<Step>[] = [
  { title: 'When', cell: (step) => step.moment },
  { title: 'Step', wrap: true, cell: (step) => step.what },
  { title: 'From', cell: (step) => step.before },
  { title: 'To', cell: (step) => step.after },
];

const WINDOW: Field = {
  name: 'confirm-within',
  label: 'Confirm within',
  required: true,
  options: [
    { value: '120', label: '2 minutes' },
    { value: '600', label: '10 minutes' },
    { value: '3600', label: '1 hour' },
    { value: 'never', label: 'No trial: apply permanently' },
  ],
  help: 'Without a confirmation, each node reverts by itself, even if the change has cut it off.',
};

const proposalOf = ({ text, base }: Draft) => withNextVersion(text, base.content);

const hasErrors = (plan?: Plan) => plan?.problems.some(({ severity }) => severity === 'error') ?? false;

function Steps({ plan }: { plan: Plan }): VNode {
  return (
    <>
      <Problems problems={plan.problems} />
      {!hasErrors(plan) && (
        <Table
          label="Steps"
          rows={plan.steps}
          columns={COLUMNS}
          id={(step) => plan.steps.indexOf(step)}
          empty="Nothing changes for the running nodes."
        />
      )}
    </>
  );
}

function ConfigEditor({ stored, onTrial }: { stored: Stored; onTrial: boolean }): VNode {
  const editing = useEditing('corosync.conf', stored, proposalOf);
  const { draft } = editing;
  const content = draft && !onTrial && !editing.outdated ? proposalOf(draft) : null;
  const plan = useLiveCheck<Plan>(content, (text) => requestTo('POST cluster/config/corosync/plan', { content: text }));
  if (onTrial) {
    return (
      <Section title="Configuration on trial">
        <Editor label="Content" text={stored.content} />
      </Section>
    );
  }
  const actions = (
    <>
      <Action
        label="Apply"
        title="Apply corosync.conf on all nodes"
        kind="primary"
        wide
        unavailable={
          obstacleOf(editing) ||
          (plan.pending ? 'The plan is being computed.' : hasErrors(plan.data) && 'Correct the errors first.')
        }
        fields={[WINDOW]}
        initial={{ [WINDOW.name]: '120' }}
        request={({ [WINDOW.name]: seconds }) =>
          requestTo('PUT cluster/config/corosync', {
            content: content ?? '',
            digest: stored.digest,
            [WINDOW.name]: seconds === 'never' ? undefined : seconds,
          })
        }
        cli={({ [WINDOW.name]: seconds }) =>
          `pvecm config apply FILE${seconds === 'never' ? '' : ` --confirm-within ${seconds}s`}  # raise config_version in FILE first`
        }
      >
        <Diff label="Your changes" before={stored.content} after={content ?? ''} />
        {plan.data && <Steps plan={plan.data} />}
      </Action>
      <DiscardButton editing={editing} />
    </>
  );
  return (
    <Columns>
      <Section title="Configuration" actions={actions}>
        <p class="quiet">
          The console raises <code>config_version</code> for you. {draft && <Status tone="warn">Unapplied changes</Status>}
        </p>
        {draft && editing.outdated && <Outdated editing={editing} draft={draft} />}
        <Editor label="Content" text={editing.text} onChange={editing.change} problems={plan.data?.problems} />
      </Section>
      <Section title="Plan">
        {content === null ? (
          <p class="quiet">The steps appear here when you edit the configuration.</p>
        ) : (
          <Loaded query={plan}>{(data) => <Steps plan={data} />}</Loaded>
        )}
        <Command text="pvecm config plan FILE" />
      </Section>
    </Columns>
  );
}

export default function Corosync(): VNode {
  return (
    <Loaded query={useQuery<State>(COROSYNC, { seconds: 3 })}>
      {({ version, content, digest, trial, outcome, refused }) =>
        version === undefined ? (
          <Notice tone="info">This node is not part of a cluster, so it has no corosync.conf.</Notice>
        ) : (
          <>
            {trial && <Trial trial={trial} />}
            <Section title="corosync.conf" actions={<a href={fileLink('corosync.conf')}>History</a>}>
              <Facts items={{ 'Version in use': version, 'Last trial': !trial && outcome }} />
              {refused.map((reason) => (
                <Notice key={reason} tone="warn">
                  Not in use: {sentence(reason)}
                </Notice>
              ))}
              {content === undefined && (
                <Notice tone="info">The content is not shown, because it can contain secrets. {denial(ROOT_EQUIVALENT)}</Notice>
              )}
            </Section>
            {content !== undefined && <ConfigEditor stored={{ content, digest }} onTrial={trial !== undefined} />}
          </>
        )
      }
    </Loaded>
  );
}
