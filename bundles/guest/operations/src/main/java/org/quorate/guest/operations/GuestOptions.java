package org.quorate.guest.operations;

/** The options that several operations list in {@link org.quorate.spi.operation.Keys}. Only a listed flag can omit its value. */
final class GuestOptions {
    static final String SKIP_LOCK = "skiplock: ignore the lock of the configuration";

    static final String SHUTDOWN = """
            timeout SECONDS: how long to wait for the shutdown
            forceStop: stop the guest after the timeout""";

    static final String SETTINGS = """
            memory MIB: memory
            cores COUNT: CPU cores
            onboot: start the guest when the node has booted and is quorate
            startup ORDER: order and delays, such as order=1,up=30
            description TEXT: comment
            protection: refuse to delete the guest and its disks
            template: mark the guest as a template, which cannot start""";

    static final String VM = """
            name NAME: name
            scsi0 VOLUME: disk; also ideN, sataN, scsiN and virtioN
            net0 NIC: network card, such as virtio,bridge=vmbr0
            serial0 socket: serial port for qm terminal
            boot ORDER: boot order, such as order=scsi0
            acpi: provide ACPI
            allow-ksm: let the kernel merge identical memory pages
            freeze: start with paused processors
            kvm: use hardware virtualization
            localtime: set the clock to local time
            reboot: with 0, a reboot stops the guest
            tablet: provide a USB tablet
            autostart: setting of Proxmox VE for restarts
            ciuser NAME: user that cloud-init creates
            cipassword TEXT: password of that user
            sshkeys FILE: public keys of that user
            ipconfig0 ADDRESS: address of net0, such as ip=dhcp
            ciupgrade: let cloud-init upgrade the packages
            keephugepages: setting of Proxmox VE for huge pages
            numa: setting of Proxmox VE for NUMA
            tdf: setting of Proxmox VE for time drift""";

    static final String CONTAINER = """
            hostname NAME: host name
            rootfs VOLUME: root file system
            mp0 VOLUME: mount point, such as local:1,mp=/data
            net0 NIC: network interface, such as name=eth0,bridge=vmbr0
            unprivileged: map the container's users to unprivileged ones
            console: provide /dev/console
            debug: setting of Proxmox VE for the start log""";

    static final String CREATE = """
            storage STORAGE: default storage for new volumes
            pool POOL: add the guest to this pool
            start: start the guest afterwards""";

    static final String CHANGE = """
            delete KEY,...: remove these keys
            force: with --delete, also delete the volume of a disk
            revert KEY,...: discard the pending changes of these keys
            digest DIGEST: refuse the change unless the file still has this digest""";

    static final String BANDWIDTH = "bwlimit KIB: limit the copy, in KiB/s (default: from datacenter.cfg)";
    static final String CREDENTIALS = """
            password TEXT: password of the container's root user
            ssh-public-keys FILE: public keys of that user""";
    static final String CLONE = """
            name NAME: name of a new virtual machine
            hostname NAME: host name of a new container
            description TEXT: comment
            storage STORAGE: storage for all copies (default: that of each disk)
            format FORMAT: raw, qcow2 or vmdk, for a virtual machine on file storage
            target NODE: node of the clone, which needs shared storage
            pool POOL: add the clone to this pool
            full: accepted for compatibility; every clone is full""";
    static final String BACKUP = """
            all: back up all guests of this node
            exclude VMID,...: back up all guests of this node except these
            pool POOL: back up the guests of this node that are in this pool
            job-id ID: job to name in events and notifications
            storage STORAGE: storage with the content type backup (default: local)
            dumpdir DIRECTORY: write to this directory instead
            compress METHOD: 1, gzip, lzo and zstd all select Deflate (default: 0)
            mode MODE: snapshot, suspend or stop, for a running guest (default: snapshot)
            stopwait MINUTES: how long to wait for a guest's shutdown (default: 10)
            tmpdir DIRECTORY: place for temporary data (default: alongside each volume)""";
    static final String RETENTION = """
            prune-backups RETENTION: archives to keep, such as keep-last=3,keep-weekly=4 (default: from the storage)
            maxfiles COUNT: deprecated; the same as keep-last
            remove: with 0, do not prune after the backup (default: 1)
            protected: protect the archive against pruning and deletion
            notes-template TEXT: notes, with {{guestname}}, {{vmid}}, {{node}} and {{cluster}}""";
    static final String RESTORE = """
            storage STORAGE: storage for all volumes (default: the original one of each)
            force: overwrite a stopped guest with this ID
            unique: generate new MAC addresses and a new SMBIOS UUID
            pool POOL: add the guest to this pool
            start: start the guest afterwards""";
    static final String MIGRATE = """
            online: migrate a running virtual machine live
            restart: shut a running container down, and start it on the target
            timeout SECONDS: how long to wait for that shutdown
            with-local-disks: copy disks that are not on shared storage
            targetstorage STORAGE: storage for copied volumes
            target-storage STORAGE: the same as --targetstorage
            bwlimit KIB: limit the transfer, in KiB/s
            migration_type TYPE: secure or insecure (default: from datacenter.cfg)
            migration_network CIDR: network for the transfer (default: from datacenter.cfg)""";

    static final String START_ALL = """
            vms VMID,...: start only these guests
            force: also start guests without onboot=1""";

    static final String STOP_ALL = """
            vms VMID,...: shut down only these guests
            timeout SECONDS: how long to wait for each guest
            force-stop: with 0, leave a guest running after the timeout (default: 1)""";

    private GuestOptions() {}
}
