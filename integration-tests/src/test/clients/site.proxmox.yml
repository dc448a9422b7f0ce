# PROXMOX_URL, PROXMOX_USER and PROXMOX_PASSWORD come from the environment.
plugin: community.general.proxmox
want_facts: true
qemu_extended_statuses: true
want_proxmox_nodes_ansible_host: true
strict: true
