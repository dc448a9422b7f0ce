import type { RenderableProps, VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import {
  isGuest,
  keywordsOf,
  nameOf,
  statusOf,
  TYPE_NAMES,
  useResources,
  type NodeResource,
  type PoolResource,
  type Resource,
} from '../../api/resources';
import { link, subjectOf } from '../../frame/links';
import { here, navigate, parameter } from '../../frame/router';
import { inOrder } from '../../frame/tree';
import { Command } from '../../ui/Copy';
import { Icon } from '../../ui/Icon';
import { Loaded, Section } from '../../ui/Layout';
import { shareOf, Status, toneOf, Usage } from '../../ui/Status';
import { Table, type Column } from '../../ui/Table';
import { duration } from '../../ui/format';

function usage(title: string, share: (resource: Resource) => number | undefined): Column<Resource> {
  return { title, value: share, cell: (resource) => <Usage share={share(resource)} /> };
}

/** A stopped guest reports zeros, and a VM does not know how full its disk is. */
const isActive = (resource: Resource) => !isGuest(resource) || resource.status !== 'stopped';

const COLUMNS: Column<Resource>[] = [
  {
    title: 'Name',
    value: nameOf,
    cell: (resource) => (
      <>
        <Icon name={resource.type} /> <a href={link(subjectOf(resource))}>{nameOf(resource)}</a>
      </>
    ),
  },
  { title: 'Type', value: (resource) => TYPE_NAMES[resource.type] },
  { title: 'Node', value: (resource) => (resource.type === 'pool' ? undefined : resource.node) },
  {
    title: 'Status',
    value: (resource) => (resource.type === 'pool' ? undefined : statusOf(resource)),
    cell: (resource) => resource.type !== 'pool' && <Status tone={toneOf(resource.status)}>{statusOf(resource)}</Status>,
  },
  usage('CPU', (resource) => (isActive(resource) ? resource.cpu : undefined)),
  usage('Memory', (resource) => (isActive(resource) ? shareOf(resource.mem, resource.maxmem) : undefined)),
  usage('Disk', (resource) =>
    isActive(resource) && resource.type !== 'qemu' ? shareOf(resource.disk, resource.maxdisk) : undefined,
  ),
  { title: 'Uptime', value: (resource) => resource.uptime, cell: (resource) => duration(resource.uptime || undefined) },
];

/** The resources of the datacenter, of a node or of a pool. */
export default function Resources({ node, pool }: RenderableProps<{ node?: NodeResource; pool?: PoolResource }>): VNode {
  const query = useResources();
  const all = useMemo(() => inOrder(query.data ?? []), [query.data]);
  const type = parameter('type');
  const rows = all
    .filter((one) => !type || one.type === type)
    .filter((one) => !node || (one.type !== 'pool' && one.type !== 'node' && one.node === node.node))
    .filter((one) => !pool || (isGuest(one) && one.pool === pool.pool));
  const types = (
    <select aria-label="Type" value={type} onChange={(event) => navigate(here({ type: event.currentTarget.value || undefined }))}>
      <option value="">All types</option>
      {Object.entries(TYPE_NAMES).map(([value, name]) => (
        <option key={value} value={value}>
          {name}
        </option>
      ))}
    </select>
  );
  return (
    <Section title="Resources" actions={types}>
      <Loaded query={query}>
        {() => (
          <Table label="Resources" rows={rows} columns={COLUMNS} id={(one) => one.id} empty="No resources." filter={keywordsOf} />
        )}
      </Loaded>
      <Command text="pvesh get /cluster/resources" />
    </Section>
  );
}
