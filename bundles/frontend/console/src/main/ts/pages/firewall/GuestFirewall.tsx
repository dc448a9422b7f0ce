import type { VNode } from 'preact';
import type { GuestResource } from '../../api/resources';
import { Section } from '../../ui/Layout';
import { pathOf, privilegeOn, titleOf } from '../guest/guest';
import { Enforcement } from './Enforcement';
import { Firewall } from './Firewall';
import type { Scope } from './scope';

export default function GuestFirewall({ guest }: { guest: GuestResource }): VNode {
  const scope: Scope = {
    kind: 'guest',
    name: titleOf(guest),
    route: `${pathOf(guest)}/firewall`,
    file: `firewall/${guest.vmid}.fw`,
    needs: privilegeOn(guest, 'VM.Config.Network'),
  };
  return (
    <Firewall scope={scope}>
      <Section title={`State on ${guest.node}`}>
        <Enforcement node={guest.node} vmid={guest.vmid} />
      </Section>
    </Firewall>
  );
}
