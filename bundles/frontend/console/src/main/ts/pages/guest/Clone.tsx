import type { VNode } from 'preact';
import { useOnlineNodes, type GuestResource } from '../../api/resources';
import { Action } from '../../ui/Action';
import { filled, type Field } from '../../ui/fields';
import { copyStorageField, usePlace } from '../storage/choices';
import { NAME, useIdField } from './fields';
import { guestCommand, pathOf, privilegeOn, titleOf, unlessStopped } from './guest';

export function Clone({ guest }: { guest: GuestResource }): VNode {
  const fields: Field[] = [
    useIdField('newid'),
    NAME[guest.type],
    copyStorageField(usePlace(guest.node), guest.type),
    {
      name: 'target',
      label: 'Target node',
      options: useOnlineNodes(guest.node),
      placeholder: guest.node,
      help: 'Another node needs shared storage.',
    },
  ];
  return (
    <Action
      label="Clone"
      title={`Clone ${titleOf(guest)}`}
      needs={privilegeOn(guest, 'VM.Clone')}
      unavailable={unlessStopped(guest)}
      fields={fields}
      request={(values) => ({ method: 'POST', path: `${pathOf(guest)}/clone`, params: { ...filled(values), full: 1 } })}
      cli={({ newid = '', ...values }) => guestCommand(guest, 'clone', { ...filled(values), full: 1 }, newid)}
    >
      <p>The clone gets a full copy of each disk, and new MAC addresses.</p>
    </Action>
  );
}

export function MakeTemplate({ guest }: { guest: GuestResource }): VNode {
  return (
    <Action
      label="Convert to template"
      title={`Convert ${titleOf(guest)} to a template`}
      confirm="Convert"
      needs={privilegeOn(guest, 'VM.Allocate')}
      request={() => ({ method: 'POST', path: `${pathOf(guest)}/template` })}
      cli={() => guestCommand(guest, 'template')}
    >
      <p>A template can be cloned, but not started. This cannot be undone.</p>
    </Action>
  );
}
