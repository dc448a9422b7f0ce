/** Fields that select a storage or a volume. */

import { route } from '../../api/http';
import { compareText, useResources, type StorageResource } from '../../api/resources';
import type { ItemOf } from '../../api/routes';
import { optionsFrom, type Field, type Values } from '../../ui/fields';

export type Volume = ItemOf<'GET nodes/{node}/storage/{storage}/content'>;

/** The content type of a guest's disks. */
export const DISK_CONTENT = { qemu: 'images', lxc: 'rootdir' };

/** A node with the cluster's storages. Without `node`, the form's field of that name applies. */
export interface Place {
  node?: string;
  storages: StorageResource[];
}

export function usePlace(node?: string): Place {
  return { node, storages: (useResources().data ?? []).filter((one) => one.type === 'storage') };
}

export function storagePath({ node, storage }: Pick<StorageResource, 'node' | 'storage'>): string {
  return route`nodes/${node}/storage/${storage}`;
}

/** Returns the node's storages that allow one of the content types, with the available ones first. */
export function storagesFor({ node, storages }: Place, ...contents: string[]): StorageResource[] {
  const rank = ({ status }: StorageResource) => Number(status !== 'available');
  return storages
    .filter((one) => one.node === node && one.content.split(',').some((content) => contents.includes(content)))
    .sort((a, b) => rank(a) - rank(b) || compareText(a.storage, b.storage));
}

/** Returns the required field `storage`. */
export function storageField(place: Place, ...contents: string[]): Field {
  const options = ({ node }: Values) =>
    storagesFor({ ...place, node: place.node ?? node }, ...contents).map(({ storage }) => storage);
  return { name: 'storage', label: 'Storage', required: true, options, preset: (values) => options(values)[0] };
}

/** Returns the field `storage` for the disks of a copy, which stay on their storages by default. */
export function copyStorageField(place: Place, type: keyof typeof DISK_CONTENT): Field {
  return { ...storageField(place, DISK_CONTENT[type]), required: false, preset: undefined, placeholder: 'Same as the original' };
}

/** Cloud images are often named `.img`, and are then stored with the ISO images. */
const SOURCES = {
  iso: { label: 'ISO image', contents: ['iso'], pattern: /:iso\// },
  image: { label: 'Disk image', contents: ['import', 'iso'], pattern: /:(import\/.*\.(qcow2|raw|vmdk)|iso\/.*\.img)$/i },
  ostemplate: { label: 'Template', contents: ['vztmpl'], pattern: /:vztmpl\// },
};

/** Returns a field for a storage, and the field `name` for a file on that storage. */
export function sourceFields(place: Place, name: keyof typeof SOURCES, when?: Field['when']): Field[] {
  const { label, contents, pattern } = SOURCES[name];
  const options = (values: Values) => {
    const [node, storage] = [place.node ?? values.node, values[`${name}-storage`]];
    return node && storage
      ? optionsFrom<Volume[]>(`${storagePath({ node, storage })}/content`, (all) =>
          all.map(({ volid }) => volid).filter((volid) => pattern.test(volid)),
        )
      : [];
  };
  return [
    { ...storageField(place, ...contents), name: `${name}-storage`, label: 'Source storage', when },
    { name, label, required: true, options, when, help: 'To add a file, upload it on the Content page of the storage.' },
  ];
}
