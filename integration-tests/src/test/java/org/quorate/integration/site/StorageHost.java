package org.quorate.integration.site;

import java.util.Arrays;
import java.util.stream.Collectors;

/**
 * Gives n3 stand-ins for DRBD's units, and the storage {@code late}, which is not mounted after a boot. Its VMs have the IDs 150 to 159,
 * and no operating system. Closing removes all of that.
 */
final class StorageHost implements AutoCloseable {
    private static final String RUNNING =
            "pgrep -a qemu-system | grep -oP 'qemu/\\K15.(?=/pid)' | sort | xargs || true";

    private final Site site;
    private final Node node;

    StorageHost(Site site) {
        this.site = site;
        node = site.node(3);
        node.run("""
                cat >/etc/systemd/system/drbd.service <<'END'
                [Unit]
                After=network-online.target
                [Service]
                Type=oneshot
                RemainAfterExit=yes
                ExecStart=/bin/sh -c 'while [ -e /root/hold-storage ]; do sleep 0.2; done'
                ExecStop=/bin/sh -c 'echo %n $$(pgrep -c -r D,R,S qemu-system) >>/root/storage-stops'
                [Install]
                WantedBy=multi-user.target
                END
                cp /etc/systemd/system/drbd{,@}.service
                systemctl enable --now drbd.service drbd@r0.service
                mkdir -p /srv/late /srv/late.disk
                mount --bind /srv/late.disk /srv/late
                printf '\\ndir: late\\n\\tpath /srv/late\\n\\tcontent images\\n' >>/etc/pve/storage.cfg""");
    }

    Node node() {
        return node;
    }

    /** Creates a VM that is paused from its start, unless the options say otherwise, so that a shutdown does not wait for it. */
    void createVm(int id, String storage, String options) {
        var freeze = options.contains("--freeze") ? "" : "--freeze 1";
        node.run("qm create %d --memory 32 --scsi0 %s:0.001 %s %s".formatted(id, storage, freeze, options));
    }

    /** Adds the HA service {@code ocf:daemon} on n3, whose agent leaves a process behind. */
    void addDaemon() {
        site.nodes().forEach(each -> each.run("""
                install -D /dev/stdin /usr/lib/ocf/resource.d/site/daemon <<'END'
                #!/bin/sh
                case $1 in
                start) sleep infinity & echo $! >/run/daemon.pid ;;
                stop) pkill -F /run/daemon.pid; rm -f /run/daemon.pid ;;
                monitor) pgrep -F /run/daemon.pid || exit 7 ;;
                meta-data) echo '<resource-agent name="daemon"/>' ;;
                esac
                END"""));
        node.run("quorate shell -c 'ha:add ocf:daemon agent=site:daemon'");
        node.await("ha-manager status", "ocf:daemon \\(n., started");
        node.run("ha-manager relocate ocf:daemon n3");
    }

    /** Reboots, and returns when the node is quorate and can write while DRBD's units are still starting. */
    void rebootWithStorageHeld() {
        node.attempt("rm -f /root/storage-stops; touch /root/hold-storage /run/before-reboot; systemctl reboot");
        node.await(
                "test ! -e /run/before-reboot; hostname >/etc/pve/local/probe; rm /etc/pve/local/probe; echo written",
                "^written");
    }

    void releaseStorage() {
        node.run("rm /root/hold-storage");
    }

    /** Returns a line for each of DRBD's units, with the number of VMs that ran when it was stopped. */
    String guestsAtStorageStop() {
        return node.run("LC_ALL=C sort /root/storage-stops");
    }

    String runningVms() {
        return node.run(RUNNING).strip();
    }

    void awaitRunningVms(int... ids) {
        node.await(RUNNING, Arrays.stream(ids).mapToObj(Integer::toString).collect(Collectors.joining(" ", "^", "\n")));
    }

    /** Returns the nice value, OOM score, I/O class and control groups of a process. */
    String priorities(String pidFile) {
        return node.run(
                "pid=$(cat %s); echo $(ps -o ni= $pid) $(cat /proc/$pid/oom_score_adj) $(ionice -p $pid) $(cat /proc/$pid/cgroup)"
                        .formatted(pidFile));
    }

    /** Covers the disk of a VM on {@code late} with a FUSE file. */
    void serveOverFuse(int id) {
        node.run("""
                disk=/srv/late/images/%1$d/vm-%1$d-disk-0.raw
                cp $disk /root/served.raw
                qemu-storage-daemon --daemonize --pidfile /run/served.pid --blockdev file,node-name=disk,filename=/root/served.raw \\
                    --export fuse,id=disk,node-name=disk,mountpoint=$disk,writable=on >/dev/null 2>&1""".formatted(id));
    }

    /** Stops the server of that file, and covers the whole storage with a FUSE mount whose server never reads a request. */
    void hangLateStorage() {
        node.run("""
                pkill -STOP -F /run/served.pid
                exec 7<>/dev/fuse
                mount -i -t fuse -o fd=7,rootmode=40000,user_id=0,group_id=0 silent /srv/late
                setsid tail -f /dev/null </dev/null >/dev/null 2>&1 &
                echo $! >/run/silent.pid""");
    }

    void resumeLateStorage() {
        node.run("umount -lc /srv/late; pkill -F /run/silent.pid; rm /run/silent.pid; pkill -CONT -F /run/served.pid");
    }

    @Override
    public void close() {
        node.attempt("""
                set +e
                rm -f /root/hold-storage /etc/pve/datacenter.cfg
                pkill -F /run/silent.pid; pkill -CONT -F /run/served.pid; pkill -F /run/served.pid
                rm -f /run/silent.pid /run/served.pid
                systemctl disable --now drbd.service drbd@r0.service
                rm -f /etc/systemd/system/drbd{,@}.service /run/systemd/system/quorate.service.d/protection.conf /etc/pve/ha/resources.cfg
                sed '/^dir: late/,$d' /etc/pve/storage.cfg >/root/storage.cfg; cp /root/storage.cfg /etc/pve/storage.cfg""");
        node.await("ha-manager status 2>&1 | grep -c '^service' || true", "^0\n");
        for (var each : site.nodes()) {
            each.attempt("""
                    set +e
                    for pid in /var/lib/quorate/run/qemu/15?/pid; do pkill -KILL -F $pid; done
                    rm -f /etc/pve/local/qemu-server/15?.conf
                    while umount -lc /srv/late; do :; done
                    rm -rf /srv/disks/images/15? /share/storage/images/15? /share/late /srv/late.disk""");
        }
    }
}
