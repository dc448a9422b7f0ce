/** Whether the node runs below Proxmox VE, which then manages guests, storage, HA, the firewall and the membership. */
export const belowProxmox: boolean =
  typeof document !== 'undefined' && document.querySelector<HTMLMetaElement>('meta[name=below-proxmox]')?.content === 'true';
