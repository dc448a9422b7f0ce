import type { VNode } from 'preact';
import { route } from '../../api/http';
import type { NodeResource } from '../../api/resources';
import { Section } from '../../ui/Layout';
import { Enforcement } from './Enforcement';
import { Firewall } from './Firewall';
import type { Scope } from './scope';

export default function NodeFirewall({ node: { node } }: { node: NodeResource }): VNode {
  const scope: Scope = {
    kind: 'node',
    name: `node ${node}`,
    route: route`nodes/${node}/firewall`,
    file: `nodes/${node}/host.fw`,
    needs: ['Sys.Modify', `/nodes/${node}`],
  };
  return (
    <Firewall scope={scope}>
      <Section title="State">
        <Enforcement node={node} />
      </Section>
    </Firewall>
  );
}
