import type { VNode } from 'preact';
import { belowProxmox } from '../../api/host';
import { useQuery } from '../../api/query';
import { useClusterStatus, type StatusEntry } from '../../api/resources';
import type { ElementOf, ItemOf, Reply } from '../../api/routes';
import { link } from '../../frame/links';
import { Command } from '../../ui/Copy';
import { Facts, Loaded, Section } from '../../ui/Layout';
import { Notice, Status } from '../../ui/Status';
import { Table, type Column } from '../../ui/Table';
import { CreateJoinInformation, LeaveCluster, RemoveNode } from './MemberActions';
import { Standalone } from './Standalone';
import './cluster.css';

type Member = ElementOf<Configuration['nodelist']>;
/** The reply of `/cluster/config/join`. */
type Configuration = Reply<'GET cluster/config/join'> & { totem: { config_version?: string; transport?: string } };
type Release = ItemOf<'GET cluster/versions'>;

const LINKS = [0, 1, 2, 3, 4, 5, 6, 7];

function NodeTable({ members, status, local }: { members: Member[]; status: StatusEntry[]; local: string }): VNode {
  const releases = useQuery<Release[]>('cluster/versions').data;
  const isOnline = ({ name }: Member) => status.some((entry) => entry.type === 'node' && entry.name === name && entry.online);
  const versionOf = ({ name }: Member) => {
    const release = releases?.find(({ node }) => node === name);
    return release?.version ?? (release?.online ? '0.1.0 or pmxcfs' : undefined);
  };
  const columns: Column<Member>[] = [
    {
      title: 'Name',
      value: ({ name }) => name,
      cell: ({ name }) => (
        <>
          <a href={link(['node', name])}>{name}</a> {name === local && <span class="quiet">(this node)</span>}
        </>
      ),
    },
    {
      title: 'State',
      value: (member) => Number(isOnline(member)),
      cell: (member) => (isOnline(member) ? <Status tone="good">online</Status> : <Status tone="bad">offline</Status>),
    },
    { title: 'ID', value: ({ nodeid }) => Number(nodeid) },
    { title: 'Votes', value: (member) => Number(member.quorum_votes) },
    ...LINKS.filter((number) => members.some((member) => member[`ring${number}_addr`])).map((number) => ({
      title: `Link ${number}`,
      value: (member: Member) => member[`ring${number}_addr`],
    })),
    { title: 'Version', value: versionOf },
  ];
  return (
    <Table
      label="Nodes"
      rows={members}
      columns={columns}
      id={({ name }) => name}
      actions={
        belowProxmox ? undefined : ({ name }) => (name === local ? <LeaveCluster node={name} /> : <RemoveNode node={name} />)
      }
    />
  );
}

function Cluster({ cluster, status, local }: { cluster: StatusEntry; status: StatusEntry[]; local: string }): VNode {
  return (
    <Loaded query={useQuery<Configuration>('cluster/config/join')}>
      {({ nodelist, totem }) => (
        <>
          <Section
            title={`Cluster ${cluster.name}`}
            actions={!belowProxmox && <CreateJoinInformation quorate={Boolean(cluster.quorate)} />}
          >
            <Facts
              items={{
                Quorum: <Status tone={cluster.quorate ? 'good' : 'bad'}>{cluster.quorate ? 'Quorate' : 'Not quorate'}</Status>,
                Transport: totem.transport ?? 'knet',
                'Configuration version': totem.config_version,
                [`Fingerprint of ${local}`]: (
                  <code>{nodelist.find(({ name }) => name === local)?.pve_fp ?? 'no certificate'}</code>
                ),
              }}
            />
          </Section>
          <Section title="Nodes">
            <NodeTable members={nodelist} status={status} local={local} />
            {belowProxmox && <p class="quiet">Add and remove nodes with Proxmox VE.</p>}
            <Command text="pvecm status" />
          </Section>
        </>
      )}
    </Loaded>
  );
}

export default function Members(): VNode {
  return (
    <Loaded query={useClusterStatus()}>
      {(status) => {
        const cluster = status.find(({ type }) => type === 'cluster');
        const local = status.find((entry) => entry.local)?.name ?? '';
        if (belowProxmox && !cluster) {
          return (
            <Notice tone="info">This node is standalone. Create or join a cluster in the web interface of Proxmox VE.</Notice>
          );
        }
        return cluster ? <Cluster cluster={cluster} status={status} local={local} /> : <Standalone node={local} />;
      }}
    </Loaded>
  );
}
