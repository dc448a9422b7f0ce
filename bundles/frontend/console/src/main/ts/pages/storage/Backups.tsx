import type { VNode } from 'preact';
import { route } from '../../api/http';
import type { GuestResource } from '../../api/resources';
import { Action } from '../../ui/Action';
import { Section } from '../../ui/Layout';
import { Notice } from '../../ui/Status';
import { privilegeOn, titleOf } from '../guest/guest';
import { Volumes } from './StorageContent';
import { storagesFor, usePlace } from './choices';

export default function Backups({ guest }: { guest: GuestResource }): VNode {
  const { node, vmid } = guest;
  const storages = storagesFor(usePlace(node), 'backup');
  const backUp = (storage: string) => (
    <Action
      label="Back up"
      title={`Back up ${titleOf(guest)} to ${storage}`}
      needs={privilegeOn(guest, 'VM.Backup')}
      request={() => ({ method: 'POST', path: route`nodes/${node}/vzdump`, params: { vmid, storage } })}
    >
      <p>
        {guest.type === 'lxc' ? 'A running container is shut down briefly.' : 'A running VM keeps running.'} A stopped guest
        cannot start until the backup is complete.
      </p>
    </Action>
  );
  return (
    <>
      {storages.length === 0 && (
        <Notice tone="info">No storage that you can see on {node} allows the content type backup.</Notice>
      )}
      {storages.map((storage) => (
        <Section key={storage.id} title={`Backups on ${storage.storage}`} actions={backUp(storage.storage)}>
          <Volumes storage={storage} backupsOf={vmid} />
        </Section>
      ))}
    </>
  );
}
