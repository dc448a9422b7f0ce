import type { VNode } from 'preact';
import { Action } from '../../ui/Action';
import { formatProperties, parseProperties } from '../../ui/settings';
import { SIZE } from '../guest/fields';
import { guestCommand, pathOf, privilegeOn, titleOf } from '../guest/guest';
import { sourceFields, usePlace } from '../storage/choices';
import { attachmentOf } from './AddDevice';
import { changing, type Configuration } from './configuration';
import { kindOf } from './keys';

interface Props {
  config: Configuration;
  /** The drive's key. */
  name: string;
}

function Resize({ config: { guest, current }, name }: Props): VNode {
  const before = parseProperties(current[name] ?? '').size;
  return (
    <Action
      label="Resize"
      title={`Resize ${name} of ${titleOf(guest)}`}
      needs={privilegeOn(guest, 'VM.Config.Disk')}
      fields={[{ ...SIZE, label: 'New size (GiB)', help: before && `The current size is ${before}.` }]}
      request={({ size }) => ({
        method: 'PUT',
        path: `${pathOf(guest)}/resize`,
        params: { disk: name, size: `${size}G`, digest: current.digest },
      })}
      cli={({ size }) => guestCommand(guest, 'resize', {}, name, size ? `${size}G` : 'SIZE')}
    >
      <p>
        A disk cannot shrink again.{guest.type === 'qemu' && ' Afterwards, extend the partition and the file system in the VM.'}
      </p>
    </Action>
  );
}

function Medium({ config, name }: Props): VNode {
  const drive = parseProperties(config.next[name] ?? '', 'file');
  const change = changing(config, 'CDROM', ({ iso }) => ({
    [name]: formatProperties({ ...drive, file: iso || 'none', size: '' }, 'file'),
  }));
  const where = `${name} of ${titleOf(config.guest)}`;
  return (
    <>
      <Action
        label="Insert"
        title={`Insert a CD into ${where}`}
        fields={sourceFields(usePlace(config.guest.node), 'iso')}
        {...change}
      />
      {drive.file !== 'none' && <Action label="Eject" title={`Eject the CD from ${where}`} {...change} />}
    </>
  );
}

function Attach({ config, name }: Props): VNode {
  const [position, attach] = attachmentOf(config);
  return (
    <Action
      label="Attach"
      title={`Attach ${name} to ${titleOf(config.guest)}`}
      fields={[position]}
      {...changing(config, 'Disk', (values) => attach(config.next[name] ?? '', values))}
    />
  );
}

const ACTIONS: Record<string, ((props: Props) => VNode)[]> = {
  disk: [Resize],
  rootfs: [Resize],
  mp: [Resize],
  cdrom: [Medium],
  unused: [Attach],
};

/** The actions on the volume that a key names, if it names one. */
export function DriveActions(props: Props): VNode {
  return (
    <>
      {ACTIONS[kindOf(props.name, props.config.next[props.name])]?.map((One, index) => (
        <One key={index} {...props} />
      ))}
    </>
  );
}
