import type { VNode } from 'preact';
import type { GuestResource } from '../../api/resources';
import { Loaded, Section } from '../../ui/Layout';
import { GuestSettings } from './GuestSettings';
import { useConfiguration } from './configuration';
import { optionsOf } from './options';

export default function GuestOptions({ guest }: { guest: GuestResource }): VNode {
  return (
    <Section title="Options">
      <Loaded query={useConfiguration(guest)}>
        {(config) => <GuestSettings config={config} settings={optionsOf(config)} />}
      </Loaded>
    </Section>
  );
}
