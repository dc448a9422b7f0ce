/** Reads the replies of a guest agent. The guest controls them, so they can have any shape. */

function pluck(list: unknown, key: string): unknown[] {
  return Array.isArray(list) ? list.flatMap((item: Record<string, unknown> | null) => item?.[key] ?? []) : [];
}

/** Returns the addresses of `network-get-interfaces`, without loopback and link-local ones. */
export function addressesOf(interfaces: unknown): string[] {
  return pluck(pluck(interfaces, 'ip-addresses'), 'ip-address')
    .filter((address) => typeof address === 'string')
    .filter((address) => !/^(127\.|169\.254\.|::1$|fe80:)/i.test(address));
}
