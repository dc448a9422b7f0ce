import type { VNode } from 'preact';
import { shellCommand } from '../../api/commands';
import { ROOT_EQUIVALENT } from '../../api/rights';
import { requestTo } from '../../api/routes';
import { Action } from '../../ui/Action';
import { Section } from '../../ui/Layout';
import { Notice } from '../../ui/Status';
import { Messages, Results } from './Results';
import { type Change } from './fence';

function Outcome({ change, success }: { change: Change; success: string }): VNode {
  return (
    <>
      {change.problems.length === 0 && <Notice tone="good">{success}</Notice>}
      <Messages tone="bad" messages={change.problems} />
      <Messages tone="warn" messages={change.warnings} />
      <Results probes={change.tests} />
    </>
  );
}

/** The staged change, with the buttons that test, discard and commit it. */
export function Pending({ change: { revision, difference, problems, warnings } }: { change: Change }): VNode {
  const invalid = problems.length > 0 && 'Correct the problems first.';
  const actions = (
    <>
      <Action
        label="Discard"
        title="Discard the pending changes"
        kind="danger"
        needs={ROOT_EQUIVALENT}
        request={() => requestTo('DELETE cluster/fence/pending', { revision })}
        cli={() => shellCommand('fence:discard')}
      >
        <p>The staged file and its secrets are deleted. The active configuration stays.</p>
      </Action>
      <Action<Change>
        label="Test changes"
        title="Test the pending changes"
        confirm="Test"
        needs={ROOT_EQUIVALENT}
        unavailable={invalid}
        request={() => requestTo('POST cluster/fence/pending/test', {})}
        cli={() => shellCommand('fence:pending', '-t')}
        result={(tested) => <Outcome change={tested} success="Nothing blocks the commit." />}
      >
        <p>This node queries the power state from every staged device. Nothing is switched.</p>
      </Action>
      <Action<Change>
        label="Commit"
        title="Commit the pending changes"
        kind="primary"
        needs={ROOT_EQUIVALENT}
        unavailable={invalid}
        fields={[
          {
            name: 'force',
            label: 'Force',
            type: 'checkbox',
            help: 'Commit even if a test fails. Use this only for a correct device that this node cannot reach.',
          },
        ]}
        request={({ force }) => requestTo('POST cluster/fence/pending/commit', { revision, force })}
        cli={({ force }) => shellCommand('fence:commit', ...(force === '1' ? ['-f'] : []))}
        result={(committed) => <Outcome change={committed} success="The change is active on all nodes." />}
      >
        <p>This node tests every device without switching it, and then activates the configuration on all nodes.</p>
      </Action>
    </>
  );
  return (
    <Section title="Pending changes" actions={actions}>
      {difference.length === 0 ? (
        <p class="quiet">The staged file does not differ from the active one.</p>
      ) : (
        <ul class="fence-difference" aria-label="Changed lines">
          {difference.map((line) => (
            <li key={line} class={line.startsWith('+') ? 'added' : 'removed'}>
              {line}
            </li>
          ))}
        </ul>
      )}
      <Messages tone="bad" messages={problems} />
      <Messages tone="warn" messages={warnings} />
    </Section>
  );
}
