package org.quorate.guest.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.guest.service.TestNode.ROOT;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.guest.GuestException;
import org.quorate.ha.HighAvailability;
import org.quorate.tree.AbsentNode;

class ColdStartTest {
    private final TestNode node;

    ColdStartTest(@TempDir Path root) throws IOException {
        node = new TestNode(root);
        node.tree.texts().put("datacenter.cfg", "max_workers: 1\n");
        node.vm(100, "onboot: 1");
        node.vm(101, "onboot: 1", "startup: order=10,down=7");
        node.vm(102, "lock: backup", "onboot: 1", "startup: 9,up=20");
        node.vm(103, "onboot: 1", "startup: order=10");
        node.vm(104, "onboot: 0");
        node.vm(105, "onboot: 1", "template: 1");
        node.vm(106, "onboot: 1");
        node.tree.texts().put("ha/resources.cfg", "vm: 106\n");
        coldStart();
    }

    private void coldStart() {
        node.restart();
        node.manager.coldStart();
        node.awaitAll();
    }

    private void reboot() throws IOException {
        Files.writeString(node.root.resolve("boot_id"), "second\n");
    }

    @Test
    void theFirstRunOnAMachineStartsNothing() {
        coldStart();
        assertThat(node.runtime.calls).isEmpty();
    }

    @Test
    void startsInOrderOncePerBootAndStopsInReverse() throws Exception {
        var pauses = new ArrayList<Long>();
        node.pause = time -> pauses.add(time.toSeconds());
        node.tree.texts().put("nodes/n1/config", "startall-onboot-delay: 30\n");
        reboot();
        coldStart();
        assertThat(node.runtime.calls).containsExactly("start 102", "start 101", "start 103", "start 100");
        assertThat(pauses).containsExactly(30L, 20L, 3L, 3L);
        node.runtime.calls.clear();
        node.power(100, "stop");
        coldStart();
        node.power(104, "start");
        node.tree.setQuorate(false);
        assertThat(node.await(node.manager.stopAll(ROOT, Map.of()))).isEqualTo("OK");
        assertThat(node.runtime.calls)
                .containsExactly(
                        "start 104", "shutdown 104 180", "shutdown 103 180", "shutdown 101 7", "shutdown 102 180");
    }

    @Test
    void waitsForQuorumAndSkipsGuestsThatHaveMovedOrWereStopped() throws Exception {
        reboot();
        node.restart();
        node.tree.setQuorate(false);
        node.power(103, "stop");
        node.tree.onSync = () -> node.tree.move("nodes/n1/qemu-server/101.conf", "nodes/n2/qemu-server/101.conf");
        node.pause = _ -> node.tree.setQuorate(true);
        coldStart();
        assertThat(node.runtime.calls).containsExactly("start 102", "start 100");
    }

    @Test
    void continuesAfterARestartOfTheNode() throws Exception {
        reboot();
        node.pause = _ -> {
            throw new InterruptedException();
        };
        coldStart();
        node.runtime.guests.clear();
        node.pause = _ -> {};
        coldStart();
        assertThat(node.runtime.calls).containsExactly("start 102", "start 101", "start 103", "start 100");
    }

    @Test
    void leavesTheStartToProxmox() throws Exception {
        reboot();
        Files.createSymbolicLink(
                Files.createDirectories(node.root.resolve("run/systemd/units"))
                        .resolve("invocation:pve-guests.service"),
                Path.of("id"));
        coldStart();
        assertThat(node.runtime.calls).isEmpty();
    }

    @Test
    void aFailureDoesNotEndTheRun() throws Exception {
        assertThat(node.await(node.manager.startAll(ROOT, Map.of("force", "1", "vms", "102,104"))))
                .startsWith("VM 102 did not start");
        assertThat(node.runtime.calls).containsExactly("start 104");
    }

    @Test
    void continuesIfTheNodeStoppedItsStorageServiceFirst() throws Exception {
        node.vm(100, "ide0: local:100/a.raw", "onboot: 1");
        node.pause = _ -> {
            node.hasStorage = false;
            if (isLogged("VM 100 waits")) {
                throw new InterruptedException();
            }
        };
        reboot();
        coldStart();
        assertThat(node.runtime.guests).doesNotContainKey(100L);
        node.pause = _ -> {};
        node.hasStorage = true;
        coldStart();
        assertThat(node.runtime.calls).containsExactly("start 102", "start 101", "start 103", "start 100");
    }

    @Test
    void startsAGuestWhoseMoveToThisNodeIsStillBeingReplayed() throws Exception {
        node.vm(100, "ide0: local:100/a.raw", "onboot: 1");
        node.tree.move("nodes/n1/qemu-server/100.conf", "nodes/n2/qemu-server/100.conf");
        node.tree.phase = () -> "merging the changes that this node made while it was separated";
        node.pause = _ -> {
            if (node.tree.phase.get().startsWith("merging")) {
                node.tree.move("nodes/n2/qemu-server/100.conf", "nodes/n1/qemu-server/100.conf");
                node.tree.phase = () -> "synced";
            }
        };
        reboot();
        coldStart();
        assertThat(node.runtime.guests).containsKey(100L);
    }

    @Test
    void aGuestWithLocalDisksWaitsIfAnotherNodeCouldHaveRestoredItsBackup() throws Exception {
        node.vm(100, "ide0: local:100/a.raw", "onboot: 1");
        node.tree.absent = List.of(new AbsentNode(2, "n2", true, true, false));
        var guard = new StaleCopyGuard(node.host, Optional::empty);
        var file = node.host.files().find(100).orElseThrow();
        node.tree.texts().put("storage.cfg", "dir: nas\n\tpath /mnt/nas\n\tshared 1\n\tcontent iso\n");
        assertThat(guard.obstacle(file)).isEmpty();

        node.tree.texts().put("storage.cfg", "dir: nas\n\tpath /mnt/nas\n\tshared 1\n\tcontent iso,backup\n");
        assertThat(guard.obstacle(file)).get().asString().startsWith("n2 may have newer files");
    }

    @Test
    void startsOnlyGuestsWithLocalDisksWhileAnAbsentNodeMayHaveNewerFiles() throws Exception {
        node.vm(100, "ide0: local:100/a.raw", "onboot: 1");
        node.vm(101, "ide0: local:101/a.raw", "onboot: 1");
        node.vm(103, "ide0: local:103/a.raw,shared=1", "onboot: 1");
        node.tree.texts().put("replication.cfg", "local: 101-0\n\ttarget n2\n");
        node.tree.absent = List.of(new AbsentNode(2, "n2", true, true, false));
        var early = new ArrayList<String>();
        node.pause = _ -> {
            if (!node.manager.check().isEmpty() && early.isEmpty()) {
                early.addAll(node.runtime.calls);
                early.add(node.manager.check().getFirst().message());
                // n2 returns with a copy in which one of the guests has moved.
                node.tree.move("nodes/n1/qemu-server/103.conf", "nodes/n2/qemu-server/103.conf");
                node.tree.absent = List.of();
            }
        };
        reboot();
        coldStart();
        assertThat(early)
                .satisfiesExactly(
                        call -> assertThat(call).isEqualTo("start 100"),
                        finding -> assertThat(finding).startsWith("onboot guests wait: n2 may have newer files"));
        assertThat(node.runtime.guests).containsOnlyKeys(100L, 101L, 102L);
    }

    @Test
    void aManualStartWarnsWhileAnAbsentNodeMayHaveNewerFiles() throws Exception {
        assertThat(node.power(100, "start")).isEqualTo("OK");
        assertThat(isLogged("WARN")).isFalse();
        node.tree.absent = List.of(new AbsentNode(2, "n2", true, true, false));
        assertThat(node.power(101, "start")).isEqualTo("OK");
        assertThat(isLogged("WARN: n2 may have newer files, in which VM 101 runs on another node"))
                .isTrue();
    }

    @Test
    void leavesTheLockOfAMigrationAlone() throws Exception {
        node.vm(100, "lock: migrate", "onboot: 1");
        reboot();
        coldStart();
        assertThat(node.runtime.guests).containsOnlyKeys(101L, 102L, 103L);
        assertThat(node.config(100)).contains("lock: migrate");
    }

    private boolean isLogged(String text) {
        return node.taskLog.stream().anyMatch(line -> line.contains(text));
    }

    private void unmountTheStorageOf(long... ids) {
        node.volumes.unmounted.add("local");
        for (long id : ids) {
            node.vm(id, "ide0: local:" + id + "/a.raw", node.config(id).strip());
        }
    }

    @Test
    void waitsUntilSystemdHasStartedTheStorageServices() throws Exception {
        node.jobs = "97 quorate-guests.service start waiting";
        var startedEarly = new ArrayList<String>();
        node.pause = _ -> {
            if (!node.jobs.isEmpty()) {
                startedEarly.addAll(node.runtime.calls);
                node.jobs = "";
            }
        };
        reboot();
        coldStart();
        assertThat(startedEarly).isEmpty();
        assertThat(node.taskLog.getFirst()).contains("quorate-guests.service has not started");
        assertThat(node.runtime.calls).containsExactly("start 102", "start 101", "start 103", "start 100");
    }

    @Test
    void guestsWithoutStorageStepAsideAndStartInTheirOrderWhenItAppears() throws Exception {
        unmountTheStorageOf(102, 103, 100);
        node.pause = _ -> node.volumes.unmounted.clear(); // after 101, and so in the middle of the first pass
        reboot();
        coldStart();
        assertThat(node.runtime.calls).containsExactly("start 101", "start 102", "start 103", "start 100");
        assertThat(node.taskLog).containsOnlyOnce("VM 102 waits for its storage: local is not mounted");
        assertThat(node.events).noneMatch(event -> event.startsWith("guest.failed"));
    }

    @Test
    void eachWaitIsAFindingUntilItEnds() throws Exception {
        node.jobs = "97 quorate-guests.service start waiting";
        unmountTheStorageOf(100);
        var seen = new ArrayList<String>();
        node.pause = _ -> {
            node.manager.check().forEach(finding -> seen.add(finding.message()));
            node.jobs = "";
            if (isLogged("VM 100 waits")) {
                node.volumes.unmounted.clear();
            }
        };
        reboot();
        coldStart();
        assertThat(seen).hasSize(2).endsWith("the onboot guest 100 waits for its storage: local is not mounted");
        assertThat(seen.getFirst()).contains("quorate-guests.service has not started");
        assertThat(node.manager.check()).isEmpty();
    }

    @Test
    void aWaitEndsWhenTheGuestIsStoppedOrLeavesTheNode() throws Exception {
        unmountTheStorageOf(100, 103);
        node.pause = _ -> {
            if (isLogged("VM 100 waits") && !node.config(103).isEmpty()) {
                node.tree.move("nodes/n1/qemu-server/103.conf", "nodes/n2/qemu-server/103.conf");
                try {
                    node.power(100, "stop");
                } catch (GuestException e) {
                    throw new AssertionError(e);
                }
            }
        };
        reboot();
        coldStart();
        assertThat(node.runtime.guests).containsOnlyKeys(101L, 102L);
    }

    @Test
    void aStartByHandFailsAtOnceAndNamesTheStorage() throws Exception {
        unmountTheStorageOf(104);
        assertThat(node.power(104, "start")).endsWith("does not exist; local is not mounted");
    }

    @Test
    void aGuestWhoseStorageHangsHoldsUpNeitherOtherGuestsNorHaAtAShutdown() throws Exception {
        reboot();
        coldStart();
        unmountTheStorageOf(100);
        var storage = new CountDownLatch(1);
        node.runtime.hanging.put(100L, storage);
        var runningForHa = new ArrayList<Long>();
        node.manager.ha = () -> Optional.of(TestNode.fake(HighAvailability.class, (method, _) -> {
            if (method.equals("followMachineShutdown")) {
                runningForHa.addAll(node.runtime.guests.keySet());
                storage.countDown();
            }
            return true;
        }));
        assertThat(node.await(node.manager.stopAll(ROOT, Map.of()))).isEqualTo("OK");
        assertThat(runningForHa).containsExactly(100L);
        assertThat(node.runtime.guests).isEmpty();
    }
}
