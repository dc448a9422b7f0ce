import type { VNode } from 'preact';
import { pvesh } from '../../api/commands';
import { route, withQuery } from '../../api/http';
import { useQuery } from '../../api/query';
import type { NodeResource } from '../../api/resources';
import type { ElementOf, ItemOf, Reply } from '../../api/routes';
import { here, parameter } from '../../frame/router';
import { Command } from '../../ui/Copy';
import { Facts, Loaded, Section } from '../../ui/Layout';
import { Status } from '../../ui/Status';
import { Table, type Column } from '../../ui/Table';
import { bytes } from '../../ui/format';

type Disk = ItemOf<'GET nodes/{node}/disks/list'>;
type Attribute = ElementOf<SmartReport['attributes']>;
type SmartReport = Reply<'GET nodes/{node}/disks/smart'>;

const ONCE = { seconds: 0, events: false };

function Health({ health = 'UNKNOWN' }: { health?: string }): VNode {
  return (
    <Status tone={health === 'UNKNOWN' ? 'quiet' : ['PASSED', 'OK'].includes(health) ? 'good' : 'bad'}>
      {health.toLowerCase()}
    </Status>
  );
}

const DISKS: Column<Disk>[] = [
  { title: 'Device', value: (disk) => disk.devpath },
  { title: 'Type', value: (disk) => disk.type },
  { title: 'Size', value: (disk) => disk.size, cell: (disk) => bytes(disk.size) },
  { title: 'Usage', value: (disk) => disk.used ?? 'unused' },
  { title: 'Model', value: (disk) => disk.model },
  { title: 'Serial number', value: (disk) => disk.serial },
  { title: 'Health', value: (disk) => disk.health, cell: (disk) => <Health health={disk.health} /> },
  { title: 'Details', cell: (disk) => <a href={here({ disk: disk.devpath })}>S.M.A.R.T. values</a> },
];

const ATTRIBUTES: Column<Attribute>[] = [
  { title: 'ID', value: (one) => one.id },
  { title: 'Attribute', value: (one) => one.name },
  { title: 'Value', value: (one) => one.value },
  { title: 'Worst', value: (one) => one.worst },
  { title: 'Threshold', value: (one) => one.threshold },
  { title: 'Raw value', value: (one) => one.raw },
];

function Smart({ path, disk }: { path: string; disk: string }): VNode {
  return (
    <Section title={`S.M.A.R.T. values of ${disk}`}>
      <Loaded query={useQuery<SmartReport>(withQuery(path, { disk }), ONCE)}>
        {({ health, attributes, text }) => (
          <>
            <Facts items={{ Health: <Health health={health} /> }} />
            {attributes && <Table label="Attributes" rows={attributes} columns={ATTRIBUTES} id={(one) => one.id} />}
            {text && <pre class="lines">{text}</pre>}
          </>
        )}
      </Loaded>
      <Command text={pvesh({ method: 'GET', path, params: { disk } })} />
    </Section>
  );
}

export default function Disks({ node }: { node: NodeResource }): VNode {
  const path = route`nodes/${node.node}/disks`;
  const disk = parameter('disk');
  return (
    <>
      <Section title="Disks">
        <Loaded query={useQuery<Disk[]>(`${path}/list`, ONCE)}>
          {(rows) => <Table label="Disks" rows={rows} columns={DISKS} id={(one) => one.devpath} empty="No disks." />}
        </Loaded>
        <Command text={pvesh({ method: 'GET', path: `${path}/list` })} />
      </Section>
      {disk && <Smart path={`${path}/smart`} disk={disk} />}
    </>
  );
}
