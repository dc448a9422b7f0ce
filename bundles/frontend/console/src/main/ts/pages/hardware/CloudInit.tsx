import type { VNode } from 'preact';
import type { GuestResource } from '../../api/resources';
import { Loaded, Section } from '../../ui/Layout';
import { Notice } from '../../ui/Status';
import { AddDevice } from './AddDevice';
import { GuestSettings } from './GuestSettings';
import { useConfiguration } from './configuration';
import { cloudInitOf, keysOfKind } from './options';

export default function CloudInit({ guest }: { guest: GuestResource }): VNode {
  const query = useConfiguration(guest);
  const { data } = query;
  const lacksDrive = data && keysOfKind(data.next, 'cloudinit').length === 0;
  return (
    <Section title="Cloud-init" actions={lacksDrive && <AddDevice config={data} noun="cloud-init drive" />}>
      <p class="quiet">A change applies at the next start. The VM then repeats its first boot, and creates new SSH host keys.</p>
      {lacksDrive && <Notice tone="info">These settings have no effect until the VM has a cloud-init drive.</Notice>}
      {data?.next.cicustom && <Notice tone="info">Snippets take precedence over these settings: {data.next.cicustom}</Notice>}
      <Loaded query={query}>{(config) => <GuestSettings config={config} settings={cloudInitOf(config)} />}</Loaded>
    </Section>
  );
}
