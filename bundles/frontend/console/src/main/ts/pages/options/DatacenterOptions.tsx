import type { VNode } from 'preact';
import { useQuery } from '../../api/query';
import { requestTo, type Reply } from '../../api/routes';
import { Action } from '../../ui/Action';
import { Command } from '../../ui/Copy';
import { Loaded, Section } from '../../ui/Layout';
import { SettingsTable } from '../../ui/SettingsTable';
import { flag, labeled, valuesOf, whole, type Values } from '../../ui/fields';
import { formatProperties, formOf, settingOf, updateOf, within, type Setting } from '../../ui/settings';

type Options = Reply<'GET cluster/options'>;

const NETWORK = 'Such as 192.0.2.0/24. Each node needs an address in it.';

/** The options that Quorate applies. */
const SETTINGS: Setting[] = [
  settingOf(
    { name: 'migration.network', label: 'Migration network', placeholder: 'Management addresses', help: NETWORK },
    {
      name: 'migration.type',
      label: 'Encryption',
      placeholder: 'Default (TLS)',
      options: labeled({ secure: 'TLS', insecure: 'None' }),
    },
  ),
  settingOf({ name: 'replication.network', label: 'Replication network', placeholder: 'As for migrations', help: NETWORK }),
  {
    label: 'Bandwidth limits (KiB/s)',
    fields: within('bwlimit', [
      whole('default', 'Default', 0, 'Unlimited'),
      whole('migration', 'Migration', 0),
      whole('clone', 'Clone', 0),
      whole('restore', 'Restore', 0),
    ]),
  },
  settingOf({
    name: 'ha.shutdown_policy',
    label: 'HA shutdown policy',
    placeholder: 'Default (conditional)',
    options: ['conditional', 'freeze', 'failover', 'migrate'],
    help: 'What happens to HA resources when their node shuts down.',
  }),
  settingOf(
    {
      name: 'crs.ha',
      label: 'HA placement',
      placeholder: 'Default (by number of guests)',
      options: labeled({ basic: 'By number of guests', static: 'By configured CPUs and memory', dynamic: 'By measured load' }),
    },
    flag('crs.ha-rebalance-on-start', 'Rebalance on start'),
    flag('crs.ha-auto-rebalance', 'Rebalance running guests'),
  ),
  {
    label: 'IDs of new guests',
    fields: [whole('next-id.lower', 'From', 100, '100'), whole('next-id.upper', 'Below', 101, '1000000')],
  },
  settingOf({ name: 'mac_prefix', label: 'MAC address prefix', help: 'One to three bytes, such as BC:24:11.' }),
  settingOf(whole('max_workers', 'Parallel bulk actions', 1, 'By number of CPUs')),
  settingOf({ name: 'email_from', label: 'Sender of mail', placeholder: 'root' }),
  settingOf({ name: 'description', label: 'Notes', type: 'textarea' }),
];

/** The API returns most property strings as objects, but takes them as text. */
function configOf(options: Options): Values {
  const text = (value: unknown) => (value instanceof Object ? formatProperties(valuesOf(value)) : String(value));
  return Object.fromEntries(Object.entries(options).map(([key, value]) => [key, text(value)]));
}

export default function DatacenterOptions(): VNode {
  const query = useQuery<Options>('cluster/options');
  const config = configOf(query.data ?? {});
  const edit = (setting: Setting) => (
    <Action
      label="Edit"
      title={setting.label}
      confirm="Save"
      needs={['Sys.Modify', '/']}
      {...formOf(setting, config)}
      request={(values) => requestTo('PUT cluster/options', { ...updateOf(setting, config, values), digest: config.digest })}
    />
  );
  return (
    <Section title="Options">
      <Loaded query={query}>{() => <SettingsTable label="Options" settings={SETTINGS} config={config} actions={edit} />}</Loaded>
      <Command text="quorate cluster options" />
    </Section>
  );
}
