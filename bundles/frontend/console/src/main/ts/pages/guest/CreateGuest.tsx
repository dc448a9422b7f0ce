import type { VNode } from 'preact';
import { command } from '../../api/commands';
import { route, type Params } from '../../api/http';
import { useQuery } from '../../api/query';
import { useNodes, useResources } from '../../api/resources';
import type { Reply } from '../../api/routes';
import { Action } from '../../ui/Action';
import { filled, optionsFrom, type Field, type Values } from '../../ui/fields';

const isVm = ({ type }: Values) => type === 'qemu';
const isContainer = ({ type }: Values) => type === 'lxc';
const hasDisk = ({ storage }: Values) => Boolean(storage);

/** Translates the form to the keys of a guest's configuration. */
function settings(values: Values): Params {
  const { name = '', hostname = '', cores = '', memory = '', storage, size, ide2, bridge, ostemplate = '', start } = values;
  const disk = storage ? `${storage}:${size}` : '';
  const common = { cores, memory, start: start === '1' ? '1' : '' };
  return filled(
    isVm(values)
      ? {
          name,
          ...common,
          scsi0: disk,
          ide2: ide2 ? `${ide2},media=cdrom` : '',
          net0: bridge ? `virtio,bridge=${bridge}` : '',
          serial0: 'socket',
        }
      : { ostemplate, hostname, ...common, rootfs: disk, net0: bridge ? `name=eth0,bridge=${bridge},ip=dhcp` : '' },
  );
}

/** Creates a VM or a container with the common settings. The guest's configuration page has the others. */
export function CreateGuest({ node }: { node?: string }): VNode {
  const nodes = useNodes().filter(({ status }) => status === 'online');
  const resources = useResources().data ?? [];
  const nextId = useQuery<Reply<'GET cluster/nextid'>>('cluster/nextid', { seconds: 0 }).data;

  const storages = (values: Values, content: string) =>
    resources.flatMap((one) =>
      one.type === 'storage' && one.node === values.node && one.content.split(',').includes(content) ? [one.storage] : [],
    );
  const volumes = (content: string) => (values: Values) =>
    values.source && values.node
      ? optionsFrom<Reply<'GET nodes/{node}/storage/{storage}/content'>>(
          route`nodes/${values.node}/storage/${values.source}/content?content=${content}`,
          (all) => all.map(({ volid }) => volid),
        )
      : [];
  const bridges = (values: Values) =>
    values.node
      ? optionsFrom<Reply<'GET nodes/{node}/network'>>(route`nodes/${values.node}/network?type=bridge`, (all) =>
          all.map(({ iface }) => iface),
        )
      : [];

  const types = [
    { value: 'qemu', label: 'Virtual machine' },
    { value: 'lxc', label: 'Container' },
  ];
  const fields: Field[] = [
    { name: 'type', label: 'Type', required: true, options: types },
    { name: 'node', label: 'Node', required: true, options: nodes.map((one) => one.node) },
    { name: 'vmid', label: 'ID', type: 'number', required: true },
    { name: 'name', label: 'Name', when: isVm },
    { name: 'hostname', label: 'Host name', when: isContainer },
    { name: 'cores', label: 'Cores', type: 'number' },
    { name: 'memory', label: 'Memory (MiB)', type: 'number' },
    {
      name: 'source',
      label: 'Install from',
      placeholder: 'No storage',
      options: (values) => storages(values, isVm(values) ? 'iso' : 'vztmpl'),
    },
    { name: 'ide2', label: 'ISO image', options: volumes('iso'), when: (values) => isVm(values) && Boolean(values.source) },
    { name: 'ostemplate', label: 'Template', required: true, options: volumes('vztmpl'), when: isContainer },
    {
      name: 'storage',
      label: 'Disk storage',
      placeholder: 'No disk',
      options: (values) => storages(values, isVm(values) ? 'images' : 'rootdir'),
    },
    { name: 'size', label: 'Disk size (GiB)', type: 'number', required: true, when: hasDisk },
    { name: 'bridge', label: 'Network bridge', placeholder: 'No network', options: bridges },
    { name: 'start', label: 'Start at once', type: 'checkbox' },
  ];
  return (
    <Action
      label="Create guest"
      confirm="Create"
      needs={['VM.Allocate', '/vms']}
      fields={fields}
      initial={{
        type: 'qemu',
        node: node ?? nodes[0]?.node ?? '',
        vmid: nextId ?? '',
        cores: '1',
        memory: '512',
        size: '8',
      }}
      request={(values) => ({
        method: 'POST',
        path: route`nodes/${values.node ?? ''}/${values.type ?? ''}`,
        params: { vmid: values.vmid, ...settings(values) },
      })}
      cli={(values) => {
        const { ostemplate, ...options } = settings(values);
        const words = isVm(values)
          ? ['qm', 'create', values.vmid ?? '']
          : ['pct', 'create', values.vmid ?? '', String(ostemplate ?? 'TEMPLATE')];
        return `${command(words, options)}  # on ${values.node}`;
      }}
    />
  );
}
