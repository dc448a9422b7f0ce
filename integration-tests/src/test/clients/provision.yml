# Takes an image to a running VM; with --tags delete, deletes that VM. The variable "image" is the path of a disk image named cloud.img.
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
    - name: upload
      community.general.proxmox_template:
        <<: *login
        node: n1
        content_type: iso
        src: "{{ image }}"
    - name: create the template
      community.general.proxmox_kvm:
        <<: *login
        node: n1
        vmid: 900
        name: golden
        memory: 32
        kvm: false
        template: true
        scsihw: virtio-scsi-single
        scsi: {scsi0: "local:0,import-from=local:iso/cloud.img,iothread=1"}
        ide: {ide2: "local:cloudinit"}
    - name: clone
      community.general.proxmox_kvm:
        <<: *login
        node: n1
        clone: golden
        newid: 901
        name: web1
        format: qcow2
    - name: configure  # The module reports every update as a change.
      community.general.proxmox_kvm:
        <<: *login
        node: n1
        name: web1
        update: true
        memory: 48
        protection: true
        tags: [prod, web]
        ciuser: deploy
        cipassword: first secret
        sshkeys: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAABAgMEBQYHCAkKCwwNDg8QERITFBUWFxgZGhscHR4f deploy
    - name: resize
      community.general.proxmox_disk:
        <<: *login
        name: web1
        disk: scsi0
        size: 1G
        state: resized
    - name: start
      community.general.proxmox_kvm:
        <<: *login
        name: web1
        state: started
    - tags: [never, delete]
      block:
        - name: unprotect
          community.general.proxmox_kvm:
            <<: *login
            node: n1
            name: web1
            update: true
            protection: false
        - name: delete twice
          community.general.proxmox_kvm:
            <<: *login
            name: web1
            state: absent
            force: true
          loop: [first, second]
