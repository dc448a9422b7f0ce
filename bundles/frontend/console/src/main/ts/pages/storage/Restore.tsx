import type { VNode } from 'preact';
import { route } from '../../api/http';
import { Action } from '../../ui/Action';
import { filled, flag } from '../../ui/fields';
import { useIdField } from '../guest/fields';
import { copyStorageField, usePlace } from './choices';

/** Creates a guest from a backup. */
export function Restore({ node, archive }: { node: string; archive: string }): VNode {
  const type = archive.includes('vzdump-lxc-') ? 'lxc' : 'qemu';
  const source = type === 'lxc' ? { ostemplate: archive, restore: 1 } : { archive };
  const fields = [
    useIdField('vmid'),
    copyStorageField(usePlace(node), type),
    { ...flag('unique', 'New MAC addresses'), help: 'Select this if the original guest stays in use.' },
  ];
  return (
    <Action
      label="Restore"
      title={`Restore ${archive}`}
      needs={['VM.Allocate', '/vms']}
      fields={fields}
      request={(values) => ({ method: 'POST', path: route`nodes/${node}/${type}`, params: { ...source, ...filled(values) } })}
    >
      <p>The backup becomes a new guest on {node}.</p>
    </Action>
  );
}
