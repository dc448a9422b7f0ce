import type { VNode } from 'preact';
import { command } from '../../api/commands';
import { useQuery } from '../../api/query';
import { ROOT_EQUIVALENT } from '../../api/rights';
import { requestTo } from '../../api/routes';
import { Action } from '../../ui/Action';
import { Loaded, Section } from '../../ui/Layout';
import { Notice } from '../../ui/Status';
import { Table, type Column } from '../../ui/Table';
import type { Field, Values } from '../../ui/fields';
import { changeOf, commandOf, fieldsOf, initialOf, type Setting, type Settings } from './settingsForm';

const INSTANCE: Field = {
  name: 'configuration name',
  label: 'Configuration name',
  required: true,
  check: (value) => (/^[\w.-]+$/.test(value) ? '' : "Use letters, digits, '.', '_' and '-'."),
};

function columnsOn(node: string): Column<Setting>[] {
  const sources: Record<string, string> = {
    default: 'Default',
    product: 'Default of the product',
    local: `Local file on ${node}`,
    cluster: 'All nodes',
    node: `Only ${node}`,
  };
  return [
    { title: 'Key', value: ({ key }) => key },
    { title: `Value on ${node}`, wrap: true, value: ({ value }) => value },
    { title: 'Source', value: ({ source }) => sources[source] ?? source },
    { title: 'Description', wrap: true, value: ({ name, description }) => description || name },
  ];
}

function Actions({ settings: { pid, factory, keys } }: { settings: Settings }): VNode {
  const target = (values: Values) => (factory ? `${pid}~${values[INSTANCE.name]}` : pid);
  return (
    <>
      <Action
        label={factory ? 'Add configuration' : 'Edit settings'}
        title={`Settings of ${pid}`}
        confirm="Save"
        needs={ROOT_EQUIVALENT}
        fields={[...(factory ? [INSTANCE] : []), ...fieldsOf(keys)]}
        initial={initialOf(keys)}
        request={(values) => requestTo('PUT cluster/plugin-settings/{pid}', { pid: target(values), ...changeOf(keys, values) })}
        cli={(values) => commandOf(target(values), keys, values)}
      >
        <p>The values apply on all nodes at once. For an empty field, each node uses its local value or the default.</p>
      </Action>
      {!factory && (
        <Action
          label="Reset settings"
          title={`Reset the settings of ${pid}`}
          kind="danger"
          needs={ROOT_EQUIVALENT}
          request={() => requestTo('DELETE cluster/plugin-settings/{pid}', { pid })}
          cli={() => command(['quorate', 'plugin', 'settings', 'reset', pid])}
        >
          <p>The values and secrets that are stored for all nodes are removed.</p>
        </Action>
      )}
    </>
  );
}

function SettingsSection({ settings }: { settings: Settings }): VNode {
  const { pid, name, factory, node, keys, notes } = settings;
  return (
    <Section title={`Settings of ${name ? `${name} (${pid})` : pid}`} actions={<Actions settings={settings} />}>
      {notes.map((note) => (
        <Notice key={note} tone="warn">
          {note}
        </Notice>
      ))}
      {factory ? (
        <p class="quiet">The plugin accepts several configurations of this kind.</p>
      ) : (
        <Table label={`Keys of ${pid}`} rows={keys} columns={columnsOn(node)} id={({ key }) => key} />
      )}
    </Section>
  );
}

/** One section for each PID of a plugin. */
export function PluginSettings(): VNode {
  return (
    <Loaded query={useQuery<Settings[]>('cluster/plugin-settings', { seconds: 5 })}>
      {(all) => all.map((settings) => <SettingsSection key={settings.pid} settings={settings} />)}
    </Loaded>
  );
}
