import type { VNode } from 'preact';
import { useQuery } from '../../api/query';
import { ROOT_EQUIVALENT } from '../../api/rights';
import { requestTo } from '../../api/routes';
import { Action } from '../../ui/Action';
import { Loaded, Section } from '../../ui/Layout';
import { Notice, Status } from '../../ui/Status';
import { Table, type Column } from '../../ui/Table';
import { count, sentence, yesNo } from '../../ui/format';
import { AddEntry, EntryActions } from './EntryActions';
import type { Entry } from './entries';
import { MATCHER, ROOT, RULES, TARGETS } from './kinds';

interface Queue {
  target: string;
  queued: number;
  problem: string;
}

function Delivery({ name }: { name: string }): VNode {
  const { data, error } = useQuery<Queue[]>(`${ROOT}/status`);
  const queues = (data ?? []).filter(({ target }) => target === name);
  const problem = error?.message ?? queues.find((queue) => queue.problem)?.problem;
  return (
    <>
      {data && (
        <p>
          {count(
            queues.reduce((sum, { queued }) => sum + queued, 0),
            'message',
          )}
        </p>
      )}
      {problem && <Status tone="bad">{sentence(problem)}</Status>}
    </>
  );
}

function conditionOf(matcher: Entry): string {
  const rules = RULES.flatMap(({ name }) => matcher[name] ?? []).join(matcher.mode === 'any' ? ' or ' : ' and ') || 'Everything';
  return matcher['invert-match'] ? `Not (${rules})` : rules;
}

function columns(...own: Column<Entry>[]): Column<Entry>[] {
  return [
    { title: 'Name', value: (entry) => entry.name },
    { title: 'Enabled', value: (entry) => yesNo(!entry.disable) },
    ...own,
    { title: 'Comment', wrap: true, value: (entry) => entry.comment },
  ];
}

const TARGET_COLUMNS = columns(
  { title: 'Type', value: (target) => target.type },
  { title: 'Queue', wrap: true, cell: ({ name }) => <Delivery name={name} /> },
);

const MATCHER_COLUMNS = columns(
  { title: 'Matches', wrap: true, value: conditionOf },
  { title: 'Targets', value: ({ target }) => [target].flat().join(', ') },
);

function NotInstalled(): VNode {
  const install = (
    <Action
      label="Install notifications"
      confirm="Install"
      kind="primary"
      needs={ROOT_EQUIVALENT}
      request={() => requestTo('POST cluster/plugins/{name}', { name: 'notifications' })}
      cli={() => 'quorate plugin install notifications'}
    />
  );
  return (
    <Section title="Notifications" actions={install}>
      <Notice tone="info">
        The product notifications is not running on this node. It reports incidents by mail and webhook.
      </Notice>
    </Section>
  );
}

function targetActions(target: Entry) {
  const kind = TARGETS[target.type ?? ''];
  return kind ? <EntryActions kind={kind} entry={target} /> : <Status tone="warn">Not supported</Status>;
}

export default function Notifications(): VNode {
  const targets = useQuery<Entry[]>(`${ROOT}/targets`);
  const matchers = useQuery<Entry[]>(targets.data ? MATCHER.path : null);
  if (targets.error?.status === 404 || targets.error?.status === 501) {
    return <NotInstalled />;
  }
  return (
    <Loaded query={targets}>
      {(rows) => (
        <>
          <Section
            title="Targets"
            actions={Object.values(TARGETS).map((kind) => (
              <AddEntry key={kind.noun} kind={kind} />
            ))}
          >
            <p class="quiet">A target receives the messages of the matchers that name it.</p>
            <Table label="Targets" rows={rows} columns={TARGET_COLUMNS} id={({ name }) => name} actions={targetActions} />
          </Section>
          <Section title="Matchers" actions={<AddEntry kind={MATCHER} />}>
            <Loaded query={matchers}>
              {(all) => (
                <Table
                  label="Matchers"
                  rows={all}
                  columns={MATCHER_COLUMNS}
                  id={({ name }) => name}
                  actions={(entry) => <EntryActions kind={MATCHER} entry={entry} />}
                />
              )}
            </Loaded>
          </Section>
        </>
      )}
    </Loaded>
  );
}
