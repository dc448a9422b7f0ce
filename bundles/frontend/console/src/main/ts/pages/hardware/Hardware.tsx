import type { VNode } from 'preact';
import type { GuestResource } from '../../api/resources';
import { Loaded, Section } from '../../ui/Layout';
import { AddDevice, AddDisk, AddNetwork } from './AddDevice';
import { GuestSettings } from './GuestSettings';
import { useConfiguration } from './configuration';
import { hardwareOf } from './devices';

const VM_DEVICES = ['CD drive', 'serial port', 'EFI disk', 'TPM'] as const;

export default function Hardware({ guest }: { guest: GuestResource }): VNode {
  const query = useConfiguration(guest);
  const { data } = query;
  const additions = data && (
    <>
      <AddDisk config={data} />
      <AddNetwork config={data} />
      {guest.type === 'qemu' && VM_DEVICES.map((noun) => <AddDevice key={noun} config={data} noun={noun} />)}
    </>
  );
  return (
    <Section title="Hardware" actions={additions}>
      <Loaded query={query}>{(config) => <GuestSettings config={config} settings={hardwareOf(config)} />}</Loaded>
    </Section>
  );
}
