const VERSION = /^([ \t]*config_version[ \t]*:[ \t]*)(\d+)(?=\s*$)/m;

/** Raises `config_version` in an edited corosync.conf above that of the original, unless the user has done so. */
export function withNextVersion(edited: string, original: string): string {
  const next = BigInt(VERSION.exec(original)?.[2] ?? 0) + 1n;
  return edited.replace(VERSION, (line, key: string, value: string) => (BigInt(value) < next ? `${key}${next}` : line));
}
