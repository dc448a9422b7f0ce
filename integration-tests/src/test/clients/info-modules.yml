- hosts: localhost
  gather_facts: false
  vars:
    ansible_python_interpreter: /usr/bin/python3
    login: &login
      api_host: "{{ lookup('env', 'PROXMOX_URL') | urlsplit('netloc') }}"
      api_user: root@pam
      api_password: "{{ lookup('env', 'PROXMOX_PASSWORD') }}"
      validate_certs: true
  tasks:
    - community.general.proxmox_user_info: *login
      register: users
    - community.general.proxmox_group_info: *login
      register: user_groups
    - community.general.proxmox_domain_info: *login
      register: realms
    - community.general.proxmox_storage_info: *login
      register: storages
    - community.general.proxmox_tasks_info:
        <<: *login
        node: n1
      register: tasks
    - ansible.builtin.assert:
        that:
          - (users.proxmox_users | selectattr('userid', 'eq', 'ann.lee@example.org@pve') | first).groups == ['staff']
          - user_groups.proxmox_groups[0].users == ['ann.lee@example.org@pve']
          - realms.proxmox_domains | map(attribute='realm') | sort == ['pam', 'pve']
          - "'iso' in (storages.proxmox_storages | selectattr('storage', 'eq', 'local') | first).content"
          - tasks.proxmox_tasks is sequence
