import type { VNode } from 'preact';
import type { Params } from '../../api/http';
import type { GuestResource } from '../../api/resources';
import { denial } from '../../api/rights';
import { Action } from '../../ui/Action';
import { Command } from '../../ui/Copy';
import { Loaded, Section } from '../../ui/Layout';
import { Status } from '../../ui/Status';
import { Table, type Column } from '../../ui/Table';
import type { Field, Values } from '../../ui/fields';
import { guestCommand, privilegeOn, titleOf } from '../guest/guest';
import { AREAS, changing, useConfiguration, type Configuration, type Entry } from './configuration';

const COMMON_KEYS = ['description', 'tags', 'cores', 'memory', 'onboot', 'startup', 'net0', 'net1', 'protection'];
const KEYS = {
  qemu: ['name', ...COMMON_KEYS, 'boot', 'bios', 'sockets', 'scsi0', 'scsi1', 'ide2', 'serial0'],
  lxc: ['hostname', ...COMMON_KEYS, 'swap', 'mp0'],
};

const COLUMNS: Column<Entry>[] = [
  { title: 'Key', value: (setting) => setting.key },
  { title: 'Value', wrap: true, value: (setting) => setting.value },
  {
    title: 'Pending',
    wrap: true,
    cell: (setting) =>
      (setting.delete || setting.pending !== undefined) && (
        <Status tone="warn">{setting.delete ? 'removed' : setting.pending}</Status>
      ),
  },
];

function valueField(key: string): Field {
  return { name: key, label: 'Value', type: key === 'description' ? 'textarea' : 'text', required: true };
}

function Keys({ config }: { config: Configuration }): VNode {
  const { guest, entries } = config;
  // The API checks the privilege of each key; a user with none of them cannot change anything.
  const area = AREAS.find((name) => !denial(privilegeOn(guest, `VM.Config.${name}`))) ?? 'Options';
  const setting = (params: (values: Values) => Params) => changing(config, area, params);

  const add = (
    <Action
      label="Add setting"
      title={`Add a setting to ${titleOf(guest)}`}
      confirm="Save"
      fields={[
        {
          name: 'key',
          label: 'Key',
          type: 'text',
          required: true,
          options: KEYS[guest.type].filter((key) => !entries.some((one) => one.key === key)),
        },
        { ...valueField('value'), help: 'A new disk has the form STORAGE:SIZE, in GiB.' },
      ]}
      {...setting(({ key, value }) => (key ? { [key]: value } : {}))}
    />
  );
  const actions = ({ key, value, pending, delete: removed }: Entry) => (
    <>
      <Action
        label="Edit"
        title={`Edit ${key} of ${titleOf(guest)}`}
        confirm="Save"
        fields={[valueField(key)]}
        initial={{ [key]: String(pending ?? value ?? '') }}
        {...setting((values) => values)}
      />
      {removed || pending !== undefined ? (
        <Action label="Revert" title={`Revert the pending change of ${key}`} {...setting(() => ({ revert: key }))} />
      ) : (
        <Action label="Remove" title={`Remove ${key} from ${titleOf(guest)}`} kind="danger" {...setting(() => ({ delete: key }))}>
          {key.startsWith('unused') && <p>The volume and its data are deleted permanently.</p>}
        </Action>
      )}
    </>
  );
  return (
    <Section title="All keys" actions={add}>
      <Table
        label="Settings"
        rows={entries.filter(({ key }) => key !== 'digest')}
        columns={COLUMNS}
        id={({ key }) => key}
        actions={actions}
      />
      <Command text={guestCommand(guest, 'pending')} />
    </Section>
  );
}

/** The configuration as it is stored, including the keys that have no form. */
export default function AllKeys({ guest }: { guest: GuestResource }): VNode {
  return <Loaded query={useConfiguration(guest)}>{(config) => <Keys config={config} />}</Loaded>;
}
