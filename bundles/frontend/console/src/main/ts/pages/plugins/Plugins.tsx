import type { VNode } from 'preact';
import { command } from '../../api/commands';
import { useQuery } from '../../api/query';
import { ROOT_EQUIVALENT } from '../../api/rights';
import { requestTo } from '../../api/routes';
import { Action } from '../../ui/Action';
import { Command } from '../../ui/Copy';
import { featurePlaceholder, Loaded, Section } from '../../ui/Layout';
import { Status } from '../../ui/Status';
import { Table, type Column } from '../../ui/Table';
import { Install } from './Install';
import { PluginSettings } from './PluginSettings';
import { Rollouts } from './Rollouts';
import { pluginsOf, toneOfState, type Plugin, type PluginRow } from './status';

const SOURCES: Record<string, string> = { cluster: 'Rollout', deploy: 'deploy directory', 'built-in': 'Built in' };

const COLUMNS: Column<PluginRow>[] = [
  { title: 'Node', value: (row) => row.node },
  { title: 'Version', value: (row) => row.version },
  { title: 'State', value: (row) => row.state, cell: ({ state }) => <Status tone={toneOfState(state)}>{state}</Status> },
  { title: 'Source', value: ({ source }) => SOURCES[source] ?? source },
  { title: 'Last fault or reason', wrap: true, value: (row) => row.detail },
];

function PluginSection({ plugin: { name, rows, tone, verdict, rolledOut } }: { plugin: Plugin }): VNode {
  const common = { needs: ROOT_EQUIVALENT, unavailable: !rolledOut && 'This bundle was not installed by a rollout.' };
  const actions = (
    <>
      <Action
        {...common}
        label="Roll back"
        title={`Roll back ${name}`}
        request={() => requestTo('POST cluster/plugins/{name}/rollback', { name })}
        cli={() => command(['quorate', 'plugin', 'rollback', name])}
      >
        <p>
          All nodes return to what they had before the last installation. After a first installation, this removes the plugin.
        </p>
      </Action>
      <Action
        {...common}
        label="Remove"
        title={`Remove ${name}`}
        kind="danger"
        request={() => requestTo('DELETE cluster/plugins/{name}', { name })}
        cli={() => command(['quorate', 'plugin', 'remove', name])}
      >
        <p>The plugin and its JAR files are removed from all nodes. A built-in bundle that it replaced is restored.</p>
      </Action>
    </>
  );
  return (
    <Section title={name} actions={actions}>
      <Status tone={tone}>{verdict}</Status>
      <Table label={`${name} by node`} rows={rows} columns={COLUMNS} id={({ node, source }) => `${node} ${source}`} />
    </Section>
  );
}

export default function Plugins(): VNode {
  const query = useQuery<PluginRow[]>('cluster/plugins', { seconds: 5 });
  const placeholder = featurePlaceholder(query);
  if (placeholder) {
    return placeholder;
  }
  return (
    <>
      <Section title="Plugins" actions={<Install />}>
        <Loaded query={query}>
          {(rows) => (
            <p class="quiet">
              {rows.length === 0
                ? 'No plugin is installed.'
                : 'Built-in bundles are listed only if they were replaced or have a fault.'}
            </p>
          )}
        </Loaded>
        <Command text="quorate plugin list" />
      </Section>
      {pluginsOf(query.data ?? []).map((plugin) => (
        <PluginSection key={plugin.name} plugin={plugin} />
      ))}
      <PluginSettings />
      <Rollouts />
    </>
  );
}
