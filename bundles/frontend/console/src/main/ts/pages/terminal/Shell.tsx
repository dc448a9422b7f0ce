import type { VNode } from 'preact';
import { command } from '../../api/commands';
import type { NodeResource } from '../../api/resources';
import { denial, ROOT_EQUIVALENT } from '../../api/rights';
import { here, navigate, parameter } from '../../frame/router';
import { TerminalPanel } from './TerminalPanel';

/** The Gogo shell or the system shell of a node. Each has its own session. */
export default function Shell({ node: { node, status } }: { node: NodeResource }): VNode {
  const kind = parameter('kind') === 'system' ? 'system' : 'shell';
  const isSystem = kind === 'system';
  const choices = (
    <select aria-label="Shell type" value={kind} onChange={(event) => navigate(here({ kind: event.currentTarget.value }))}>
      <option value="shell">Quorate shell</option>
      <option value="system">System shell</option>
    </select>
  );
  return (
    <TerminalPanel
      title={`Shell on ${node}`}
      name={`${kind} ${node}`}
      target={{ node, kind }}
      unavailable={denial(isSystem ? 'root' : ROOT_EQUIVALENT)}
      cli={isSystem ? command(['ssh', node]) : `quorate shell  # on ${node}`}
      choices={choices}
    >
      {isSystem ? (
        <p>A login shell of the user that runs the node. The cluster log records its start and end, but not its commands.</p>
      ) : (
        <p>
          The commands of the node and its plugins. Tab completes them, and <code>help</code> lists them. The cluster log records
          changes under your name.
        </p>
      )}
      {status !== 'online' && <p>This node is not a member of the cluster at the moment, so it may be unreachable.</p>}
    </TerminalPanel>
  );
}
