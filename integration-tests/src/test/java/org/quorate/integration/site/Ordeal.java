package org.quorate.integration.site;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.integration.site.Network.LINK0;
import static org.quorate.integration.site.Network.LINK1;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import org.quorate.integration.corosync.Command;
import org.quorate.integration.nodes.Await;

/**
 * Takes writing guests with local disks through backup, cloning, live migration, replication, resizing, failover and failback, each step
 * with all guests at once. Afterwards they run on n2 under HA, and have the IDs from 100.
 */
final class Ordeal {
    /** The first disk has 48 MiB of constant data, which then take 12 s. The writer dirties at most 2 MiB/s. */
    private static final int MIB_PER_SECOND = 4;

    /** On a busy build machine, a node can be evicted briefly. */
    private static final Duration LONG_FENCE_DELAY = Duration.ofMinutes(5);

    private static final int CONCURRENT_RUNS = 2;
    private static final String MIGRATE =
            "qm migrate %d n2 --online --with-local-disks --bwlimit " + 1024 * MIB_PER_SECOND;

    private final Site site;
    private final Node n1;
    private final Node n2;
    private final List<Subject> subjects = new ArrayList<>();

    /** A guest, and what it must remember. */
    private static final class Subject {
        final int id;
        final Hardware hardware;
        final Guest guest;
        String image = "";
        long found;
        long replicated;
        List<String> abandoned = List.of();

        Subject(Hardware hardware, Guest guest) {
            id = guest.id();
            this.hardware = hardware;
            this.guest = guest;
        }
    }

    Ordeal(Site site, List<Hardware> rows) {
        this.site = site;
        n1 = site.node(1);
        n2 = site.node(2);
        for (var row : rows) {
            subjects.add(new Subject(
                    row, row.configure(site.guest(100 + subjects.size())).createOn(n1)));
        }
    }

    /**
     * Fails at the first bad block, and if a VM has exited or rebooted unasked.
     *
     * @param complete whether to include backup, cloning and an interrupted migration, which cost two further boots and a restart of a node
     */
    void run(boolean complete) {
        start();
        if (complete) {
            forEach(this::returnToALiveBackup);
            forEach(this::replaceWithACopy);
            killTheSourceOfMigrations();
        }
        migrate();
        subjects.stream().gather(Gatherers.windowFixed(CONCURRENT_RUNS)).forEach(this::killTheSourceOfReplication);
        replicateChanges();
        forEach(this::grow);
        failOver();
        failBack();
    }

    /** Runs only the backups of the running guests. They stay on n1. */
    void runLiveBackups() {
        start();
        forEach(this::returnToALiveBackup);
    }

    private void start() {
        forEach(vm -> {
            n1.run("qm start " + vm.id);
            vm.guest.awaitProgress();
            lowerPriority(vm, n1);
            vm.image = vm.guest.imageChecksum();
        });
    }

    /** Backs a guest up while it writes, and restores that archive over it. The writer accepts only a prefix of its writes. */
    private void returnToALiveBackup(Subject vm) {
        long before = vm.guest.awaitProgress().writes();
        var backup = n1.start("vzdump %d --mode snapshot --bwlimit %d".formatted(vm.id, 1024 * MIB_PER_SECOND));
        backup.await("took a snapshot");
        long after = vm.guest.awaitProgress().writes();
        var archive = Pattern.compile("created (\\S+)")
                .matcher(backup.output())
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
        assertThat(verify(vm, n1).writes()).isGreaterThan(after);
        n1.run("""
                id=%d archive=%s
                quorate guest verify-backup $archive
                qm stop $id
                qmrestore $archive $id --force 1
                pvesm free $archive
                qm start $id""".formatted(vm.id, archive));
        vm.found = vm.guest.awaitProgress().found();
        assertThat(vm.found).as("the last write in the archive").isBetween(before, after);
        verify(vm, n1);
    }

    /** Backs a guest up, restores it as a template on another storage, and clones that back to its ID. */
    private void replaceWithACopy(Subject vm) {
        long written = vm.guest.awaitProgress().writes();
        n1.run("""
                id=%d template=$((id + 800))
                nic=$(sed -n 's/^net0: //p' /etc/pve/qemu-server/$id.conf)
                qm shutdown $id
                vzdump $id --compress 1
                qm destroy $id
                cd /var/lib/vz/dump
                qmrestore vzdump-qemu-$id-*.qva $template --storage shared
                qm move-disk $template %s0 local-dir --delete 1
                qm template $template
                qm clone $template $id --storage local-dir
                qm destroy $template
                qm set $id --net0 "$nic"
                qm start $id""".formatted(vm.id, vm.hardware.bus()));
        vm.found = vm.guest.awaitProgress().found();
        assertThat(vm.found).as("the last write on the copy").isGreaterThanOrEqualTo(written);
        verify(vm, n1);
    }

    /** Resizes a replicated disk while the guest writes to it. */
    private void grow(Subject vm) {
        n2.run("qm resize %d %s0 +16M".formatted(vm.id, vm.hardware.bus()));
        vm.replicated = verify(vm, n2).writes();
        replicate(vm, n2);
    }

    private void killTheSourceOfMigrations() {
        var migrations =
                subjects.stream().map(vm -> n1.start(MIGRATE.formatted(vm.id))).toList();
        migrations.forEach(migration -> migration.await("(scsi|virtio|sata|ide)0: mirrored"));
        kill(n1);
        migrations.forEach(
                migration -> assertThat(migration.finish().exitCode()).isNotZero());
        n1.await("cat /etc/pve/nodes/n1/qemu-server/*.conf | grep -c ^lock: || true", "^0\n");
        n2.await("pvesm list local-dir | grep -c vm- || true", "^0\n");
        for (var node : List.of(n1, n2)) {
            node.await("ls /var/lib/quorate/state/migrations | wc -l", "^0\n");
        }
        forEach(vm -> verify(vm, n1));
    }

    private void migrate() {
        forEach(vm -> {
            var log = n1.run(MIGRATE.formatted(vm.id));
            assertThat(log.lines().filter(line -> line.contains(vm.hardware.bus() + "0: mirrored")))
                    .as("progress reports, one every 2 s")
                    .hasSizeGreaterThan(5);
            verify(vm, n2);
        });
    }

    private void killTheSourceOfReplication(List<Subject> batch) {
        for (var vm : batch) {
            // The repetition skips what the first run has copied, so that run must leave most of the disk.
            n2.run("pvesr create-local-job %d-0 n1 --schedule 2099-01-01 --rate 1".formatted(vm.id));
        }
        for (var vm : batch) {
            n2.await("pvesr log %d-0".formatted(vm.id), "(scsi|virtio|sata|ide)0: comparing all blocks");
        }
        assertThat(n2.run("pvesr status").lines().filter(line -> line.contains("SYNCING")))
                .hasSameSizeAs(batch);
        batch.forEach(vm -> n2.run("pvesr update %d-0 --rate %d".formatted(vm.id, MIB_PER_SECOND)));
        kill(n2);
        forEach(batch, vm -> {
            var sent = Pattern.compile(vm.hardware.bus() + "0: sent (\\d+) KiB")
                    .matcher(awaitCopy(vm, n2, "0"))
                    .results();
            assertThat(sent.map(match -> Integer.parseInt(match.group(1))))
                    .singleElement()
                    .matches(kibibytes -> kibibytes > 10 * 1024 * MIB_PER_SECOND, "more than 10 s of data");
        });
    }

    private void replicateChanges() {
        forEach(vm -> {
            vm.replicated = verify(vm, n2).writes();
            n2.run("pvesr update %d-0 --delete rate".formatted(vm.id));
            // swtpm writes its state outside QEMU, so that volume has no dirty bitmap.
            assertThat(replicate(vm, n2))
                    .contains(vm.hardware.bus() + "0: sending the changes")
                    .doesNotContainPattern("(?<!tpmstate0): comparing");
        });
    }

    /** Isolates n2, so that its guests keep writing until the fence device cuts the power. */
    private void failOver() {
        subjects.forEach(vm -> n2.run("ha-manager add vm:" + vm.id));
        subjects.forEach(vm -> awaitStarted(vm, n2));
        site.enableFencing(Duration.ofSeconds(2));
        n2.faults().cut(LINK0, LINK1);
        Await.within(Duration.ofMinutes(3), "n2 is fenced", () -> !n2.isOn());
        subjects.forEach(vm -> awaitStarted(vm, n1));
        site.delayFencing(LONG_FENCE_DELAY);
        forEach(vm -> {
            vm.abandoned = checksums(vm, "disk");
            vm.found = vm.guest.awaitProgress().found();
            assertThat(vm.found).as("the last write on the replicas").isGreaterThanOrEqualTo(vm.replicated);
            assertThat(vm.guest.run("blockdev --getsize64 /run/boot-disk")).isEqualTo((80 << 20) + "\n");
            verify(vm, n1);
        });
    }

    private void failBack() {
        site.recover();
        site.delayFencing(LONG_FENCE_DELAY);
        forEach(vm -> {
            n1.await("pvesr status --guest " + vm.id, "local/n2");
            replicate(vm, n1);
        });
        n1.run("printf 'node-affinity: home\\n\\tresources %s\\n\\tnodes n2\\n' >/etc/pve/ha/rules.cfg"
                .formatted(subjects.stream().map(vm -> "vm:" + vm.id).collect(joining(","))));
        forEach(vm -> {
            awaitStarted(vm, n2);
            verify(vm, n2);
            assertThat(checksums(vm, "diverged"))
                    .as("the disks with the writes that were not copied")
                    .isNotEmpty()
                    .isEqualTo(vm.abandoned);
        });
        subjects.forEach(vm -> n2.await("quorate doctor", "vm-%d-diverged-1-disk-0".formatted(vm.id)));
    }

    /** Kills the node's process, and waits until systemd has replaced it. */
    private void kill(Node node) {
        var pid = node.run("pid=$(systemctl show -P MainPID quorate); kill -KILL $pid; echo $pid")
                .strip();
        node.await("test ! -e /proc/" + pid + "; systemctl is-active quorate", "^active");
        site.awaitHealthy();
    }

    /** Waits for a successful run that has begun after this call, and returns its log. */
    private static String replicate(Subject vm, Node node) {
        var second = node.run("date +%s").strip();
        node.await(
                "test $(date +%%s) -gt %s; pvesr schedule-now %d-0; echo scheduled".formatted(second, vm.id),
                "scheduled");
        return awaitCopy(vm, node, second);
    }

    private static String awaitCopy(Subject vm, Node node, String afterEpochSecond) {
        var time = "pvesr status --guest %d | grep -oP 'local/n. +\\K\\d\\S+' | tr _ ' '".formatted(vm.id);
        node.await(
                "time=$(%s); test $(date +%%s -d \"${time:?}\") -gt %s; echo copied".formatted(time, afterEpochSecond),
                "^copied");
        return node.run("pvesr log %d-0".formatted(vm.id));
    }

    private void awaitStarted(Subject vm, Node node) {
        n1.await("ha-manager status", "vm:%d \\(%s, started\\)".formatted(vm.id, node));
    }

    /** Checks that a guest has not rebooted, and that its disks hold its image and exactly its writes. */
    private static WriterStatus verify(Subject vm, Node node) {
        node.await("qm status " + vm.id, "running");
        lowerPriority(vm, node);
        var status = vm.guest.awaitProgress();
        System.out.println(vm.id + " on " + node + ": " + status);
        assertThat(status.messages()).isEmpty();
        assertThat(status.errors()).isZero();
        assertThat(status.found()).as("writes before this boot").isEqualTo(vm.found);
        assertThat(vm.guest.imageChecksum()).isEqualTo(vm.image);
        return status;
    }

    /**
     * Five emulated guests would otherwise leave a node too little of two cores to copy their disks as fast as they write. Call it after the
     * boot, because the BIOS polls for each read, which takes minutes at a low priority on a busy machine.
     */
    private static void lowerPriority(Subject vm, Node node) {
        node.run("""
                process=/proc/$(cat /var/lib/quorate/run/qemu/%d/pid)
                renice -n 10 -p $(ls $process/task) >/dev/null 2>&1 || true # A thread may have exited.
                test ! -e $process/autogroup || echo 10 >$process/autogroup || true""".formatted(vm.id));
    }

    /** Reads volumes of n2 from outside, so the node may be off. */
    private List<String> checksums(Subject vm, String kind) {
        var files = site.disks(n2).resolve("images/%d/vm-%d-%s-".formatted(vm.id, vm.id, kind));
        return Command.of("sh", "-c", "cksum \"$0\"* | cut -d' ' -f1,2", files.toString())
                .output()
                .lines()
                .toList();
    }

    private void forEach(Consumer<Subject> step) {
        forEach(subjects, step);
    }

    private static void forEach(List<Subject> some, Consumer<Subject> step) {
        try (var threads = Executors.newCachedThreadPool()) {
            some.stream()
                    .map(vm -> CompletableFuture.runAsync(() -> step.accept(vm), threads)
                            .exceptionally(failure -> {
                                throw new AssertionError("VM " + vm.id + ", " + vm.hardware, failure.getCause());
                            }))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }
}
