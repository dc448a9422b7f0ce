/** Checks a file before the browser spends minutes sending it. */

import type { StorageResource } from '../../api/resources';
import type { Values } from '../../ui/fields';
import { bytes, list } from '../../ui/format';

/** By content type. */
export const EXTENSIONS: Record<string, string[]> = {
  iso: ['.iso', '.img'],
  vztmpl: ['.tar', '.tar.gz', '.tar.xz', '.tar.zst', '.tar.bz2'],
  import: ['.qcow2', '.raw', '.vmdk'],
};

/** By the number of hexadecimal digits. */
const ALGORITHMS: Record<number, string> = { 32: 'md5', 40: 'sha1', 56: 'sha224', 64: 'sha256', 96: 'sha384', 128: 'sha512' };

export function extensionsOf({ content }: StorageResource): string[] {
  return content.split(',').flatMap((type) => EXTENSIONS[type] ?? []);
}

export function contentOf(name: string): string | undefined {
  return Object.keys(EXTENSIONS).find((type) => EXTENSIONS[type]?.some((extension) => name.toLowerCase().endsWith(extension)));
}

/** Returns the parameters for a digest, or for a line of a file such as SHA256SUMS; undefined for other text. */
export function checksumOf(text: string): Values | undefined {
  const checksum = /^[0-9a-f]+(?=\s|$)/.exec(text.trim().toLowerCase())?.[0] ?? '';
  const algorithm = ALGORITHMS[checksum.length];
  return algorithm ? { 'checksum-algorithm': algorithm, checksum } : undefined;
}

/** Returns why the storage cannot take the file; empty if it can. */
export function problemOfUpload(storage: StorageResource, file: File | undefined): string {
  const content = file && contentOf(file.name);
  if (!content) {
    return `Select a file whose name ends in ${list(extensionsOf(storage), 'or')}.`;
  }
  if (!storage.content.split(',').includes(content)) {
    return `${storage.storage} does not allow the content type ${content}. Add it on the Storage page of the datacenter.`;
  }
  const free = storage.maxdisk ? storage.maxdisk - (storage.disk ?? 0) : Infinity;
  return file.size > free ? `The file has ${bytes(file.size)}, but only ${bytes(free)} are free on ${storage.storage}.` : '';
}
