package org.quorate.guest.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.guest.GuestException;
import org.quorate.guest.migration.FakeCluster.Fault;
import org.quorate.pve.formats.GuestType;

/**
 * Runs the real source and target with a fault at every step. One fault of each step is followed by a second, which differs with
 * each rotation number; in the long run, every fault is.
 */
@Timeout(value = 30, unit = TimeUnit.MINUTES)
@Tag("slow")
class FaultTest {
    private static final boolean LONG = Boolean.getBoolean("quorate.long");
    private static final Map<String, String> ALL =
            Map.of("online", "1", "restart", "1", "with-local-disks", "1", "targetstorage", "other");

    enum Kind {
        OFFLINE,
        LIVE,
        LIVE_WITH_DISKS,
        RESTART
    }

    @TempDir
    private Path directory = Path.of("");

    private int runs;

    @ParameterizedTest
    @EnumSource
    void survivesAFaultAtEveryStep(Kind kind) throws Exception {
        var clean = run(kind, Map.of());
        assertThat(clean.owner).isSameAs(clean.target);
        int steps = clean.steps.size();
        var faults = Fault.values();
        var random = new Random(Long.getLong("quorate.rotation", 1));
        for (int step = 0; step < steps; step++) {
            var paired = faults[random.nextInt(faults.length)];
            for (var fault : faults) {
                run(kind, Map.of(step, fault));
                if (LONG || fault == paired) {
                    run(
                            kind,
                            Map.of(step, fault, step + 1 + random.nextInt(25), faults[random.nextInt(faults.length)]));
                }
            }
        }
        System.out.println(kind + ": " + steps + " steps, " + runs + " runs");
    }

    private FakeCluster run(Kind kind, Map<Integer, Fault> faults) throws Exception {
        var cluster =
                new FakeCluster(directory.resolve("" + runs++), kind == Kind.RESTART ? GuestType.LXC : GuestType.QEMU);
        var key = kind == Kind.RESTART ? "rootfs" : "scsi0";
        var original = (kind == Kind.LIVE ? "nfs" : "local") + ":100/vm-100-disk-7.raw";
        cluster.settings.put(key, original + ",size=4");
        if (kind != Kind.LIVE) {
            Files.writeString(cluster.source.path(original), "data");
        }
        if (kind != Kind.OFFLINE) {
            cluster.source.run();
        }
        cluster.faults.putAll(faults);
        try {
            cluster.migrate(ALL);
            assertThat(cluster.owner).isSameAs(cluster.target);
        } catch (GuestException | FakeNode.KilledException e) {
            assertThat(faults).as("%s", e).isNotEmpty();
        }
        var nodes = List.of(cluster.source, cluster.target);
        cluster.recover(runs % 2 == 0 ? nodes : nodes.reversed());
        cluster.faults.clear();
        cluster.recover(nodes);
        try {
            check(cluster, kind, key, faults);
        } catch (AssertionError e) {
            throw new AssertionError(faults + " " + cluster.steps + " " + cluster.log + e.getMessage(), e);
        }
        return cluster;
    }

    private static void check(FakeCluster cluster, Kind kind, String key, Map<Integer, Fault> faults)
            throws IOException {
        var owner = cluster.owner;
        var other = owner == cluster.source ? cluster.target : cluster.source;
        assertThat(cluster.violations).isEmpty();
        assertThat(cluster.settings).containsOnlyKeys(key);
        assertThat(other.process).isEmpty();
        assertThat(other.volumes()).isEmpty();
        boolean mayStop = faults.containsValue(owner == cluster.source ? Fault.CRASH_SOURCE : Fault.CRASH_TARGET)
                || cluster.steps.contains(owner.name + " start <FAIL>");
        if (!mayStop || !owner.process.isEmpty()) {
            assertThat(owner.process).isEqualTo(kind == Kind.OFFLINE ? "" : "running");
        }
        if (kind != Kind.LIVE) {
            var volume = String.valueOf(cluster.settings.get(key)).split(",")[0];
            assertThat(owner.volumes()).containsExactly(volume);
            assertThat(owner.path(volume)).hasContent("data");
        }
    }
}
