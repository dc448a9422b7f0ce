import type { VNode } from 'preact';
import type { Params } from '../../api/http';
import { useQuery } from '../../api/query';
import type { GuestResource } from '../../api/resources';
import { denial } from '../../api/rights';
import type { ItemOf } from '../../api/routes';
import { Action, type ActionProps } from '../../ui/Action';
import { Command } from '../../ui/Copy';
import { Loaded, Section } from '../../ui/Layout';
import { Status } from '../../ui/Status';
import { Table, type Column } from '../../ui/Table';
import type { Field, Values } from '../../ui/fields';
import { guestCommand, pathOf, privilegeOn, titleOf } from './guest';

type Setting = ItemOf<'GET nodes/{node}/qemu/{vmid}/pending'> & { value?: string | number; pending?: string | number };

const COMMON_KEYS = ['description', 'tags', 'cores', 'memory', 'onboot', 'startup', 'net0', 'net1', 'protection'];
const KEYS = {
  qemu: ['name', ...COMMON_KEYS, 'boot', 'bios', 'sockets', 'scsi0', 'scsi1', 'ide2', 'serial0'],
  lxc: ['hostname', ...COMMON_KEYS, 'swap', 'mp0'],
};

/** The API checks the privilege of each key; a user with none of them cannot change anything. */
const PRIVILEGES = ['Options', 'CPU', 'Memory', 'Disk', 'Network', 'HWType', 'CDROM'].map((area) => `VM.Config.${area}`);

const COLUMNS: Column<Setting>[] = [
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

export default function GuestConfig({ guest }: { guest: GuestResource }): VNode {
  const query = useQuery<Setting[]>(`${pathOf(guest)}/pending`);
  const digest = query.data?.find(({ key }) => key === 'digest')?.value;
  const needs = privilegeOn(guest, PRIVILEGES.find((name) => !denial(privilegeOn(guest, name))) ?? 'VM.Config.Options');
  const setting = (params: (values: Values) => Params): Pick<ActionProps<unknown>, 'needs' | 'request' | 'cli'> => ({
    needs,
    request: (values) => ({ method: 'PUT', path: `${pathOf(guest)}/config`, params: { ...params(values), digest } }),
    cli: (values) => guestCommand(guest, 'set', params(values)),
  });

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
          options: KEYS[guest.type].filter((key) => !query.data?.some((one) => one.key === key)),
        },
        { ...valueField('value'), help: 'A new disk has the form STORAGE:SIZE, in GiB.' },
      ]}
      {...setting(({ key, value }) => (key ? { [key]: value } : {}))}
    />
  );
  const actions = ({ key, value, pending, delete: removed }: Setting) => (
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
    <Section title="Configuration" actions={add}>
      <Loaded query={query}>
        {(all) => (
          <Table
            label="Settings"
            rows={all.filter(({ key }) => key !== 'digest')}
            columns={COLUMNS}
            id={({ key }) => key}
            actions={actions}
          />
        )}
      </Loaded>
      <Command text={guestCommand(guest, 'pending')} />
    </Section>
  );
}
