import type { VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { ROOT_EQUIVALENT } from '../../api/rights';
import { requestTo, type Reply } from '../../api/routes';
import { Action } from '../../ui/Action';
import { Section } from '../../ui/Layout';
import { Notice, Status } from '../../ui/Status';
import { duration, sentence } from '../../ui/format';

export const COROSYNC = 'cluster/config/corosync';

export type PendingTrial = NonNullable<Reply<'GET cluster/config/corosync'>['trial']>;

/** Counts down between two reads. */
function useRemaining({ remaining }: PendingTrial): number {
  const [shown, setShown] = useState(remaining);
  useEffect(() => {
    const end = performance.now() + remaining * 1000;
    const update = () => setShown(Math.max(0, (end - performance.now()) / 1000));
    const timer = setInterval(update, 1000);
    update();
    return () => clearInterval(timer);
  }, [remaining]);
  return shown;
}

export function Trial({ trial }: { trial: PendingTrial }): VNode {
  const { version, objections } = trial;
  const remaining = useRemaining(trial);
  const actions = (
    <>
      <Action
        label="Confirm"
        title={`Confirm version ${version}`}
        kind="primary"
        needs={ROOT_EQUIVALENT}
        fields={[
          {
            name: 'force',
            label: 'Force',
            type: 'checkbox',
            help: 'Confirm even if a node is missing or the ring has not switched.',
          },
        ]}
        request={(params) => requestTo('POST cluster/config/corosync/confirm', params)}
        cli={({ force }) => `pvecm config confirm${force === '1' ? ' --force' : ''}`}
      >
        <p>The configuration becomes permanent on all nodes.</p>
      </Action>
      <Action
        label="Revert"
        title={`Revert version ${version}`}
        needs={ROOT_EQUIVALENT}
        request={() => requestTo('POST cluster/config/corosync/revert', {})}
        cli={() => 'pvecm config revert'}
      >
        <p>The nodes return to the previous configuration.</p>
      </Action>
    </>
  );
  return (
    <Section title={`Version ${version} awaits confirmation`} actions={actions}>
      <Notice tone="warn">
        The nodes revert in <strong role="timer">{duration(remaining)}</strong> unless the change is confirmed.
      </Notice>
      {objections.length === 0 && <Status tone="good">Ready to confirm</Status>}
      {objections.map((objection) => (
        <Status key={objection} tone="warn">
          Not ready to confirm: {sentence(objection)}
        </Status>
      ))}
    </Section>
  );
}
