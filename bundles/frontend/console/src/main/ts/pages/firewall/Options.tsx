import type { VNode } from 'preact';
import { useQuery } from '../../api/query';
import { Action } from '../../ui/Action';
import { Facts, Loaded, Section } from '../../ui/Layout';
import { changes, type Field } from '../../ui/fields';
import { yesNo } from '../../ui/format';
import { effective, isFlag, SETTINGS, type Scope, type Setting } from './scope';

function fieldOf(setting: Setting): Field {
  const { name, label, options, fallback } = setting;
  return isFlag(setting)
    ? { name, label, type: 'checkbox' }
    : { name, label, options, required: options !== undefined, placeholder: fallback };
}

export function Options({ scope }: { scope: Scope }): VNode {
  const path = `${scope.route}/options`;
  const query = useQuery<Record<string, string | number>>(path);
  const settings = SETTINGS[scope.kind];
  const initial = Object.fromEntries(settings.map((setting) => [setting.name, effective(setting, query.data?.[setting.name])]));
  const edit = (
    <Action
      label="Edit options"
      title={`Edit the firewall options of ${scope.name}`}
      confirm="Save"
      needs={scope.needs}
      unavailable={!query.data && 'The options are being read.'}
      fields={settings.map(fieldOf)}
      initial={initial}
      request={(values) => ({ method: 'PUT', path, params: { ...changes(initial, values), digest: query.data?.digest } })}
    >
      {scope.kind === 'cluster' && (
        <p>Before you enable the firewall, add the networks from which you administer the cluster to the IP set management.</p>
      )}
    </Action>
  );
  const shown = (setting: Setting) => (isFlag(setting) ? yesNo(initial[setting.name] === '1') : initial[setting.name]);
  return (
    <Section title="Options" actions={edit}>
      <Loaded query={query}>
        {() => <Facts items={Object.fromEntries(settings.map((setting) => [setting.label, shown(setting)]))} />}
      </Loaded>
    </Section>
  );
}
