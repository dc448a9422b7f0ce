package org.quorate.storage.replication;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Compares the lineage with the sets of writes that the disks really have, over random runs, migrations and recoveries. */
class LineageModelTest {
    private static final List<String> NODES = List.of("a", "b", "c", "d");
    private static final List<String> VOLUMES = List.of("local:100/a b+c,d.raw");
    private static final Instant NOW = Instant.EPOCH;

    /** {@code original}: the guest has run on it, and has not left by a migration. */
    private record Disk(Set<Integer> writes, Origin origin, boolean original) {}

    @Test
    void aReplicaCountsAsContainedExactlyIfTheGuestHasAllItsWrites() {
        int diverged = 0;
        for (int seed = 0; seed < 300; seed++) {
            diverged += run(seed);
        }
        assertThat(diverged).isPositive();
    }

    private static int run(int seed) {
        var random = new Random(seed);
        var lineage = new Lineage("id", "");
        var owner = "a";
        var writes = new HashSet<Integer>();
        var origin = lineage.own(owner, NOW);
        Map<String, Disk> disks = new HashMap<>();
        int diverged = 0;
        for (int step = 0; step < 40; step++) {
            writes.add(step);
            var node = NODES.get(random.nextInt(NODES.size()));
            int action = random.nextInt(5);
            if (node.equals(owner)) {
                continue;
            }
            if (action < 3) {
                disks.put(node, new Disk(Set.copyOf(writes), lineage.copied(node, NOW, VOLUMES), false));
                assertThat(lineage.replicas().getFirst().node()).isEqualTo(node);
                assertThat(lineage.replicas().getFirst().volumes()).isEqualTo(VOLUMES);
            } else if (action == 3) {
                var early = random.nextBoolean() ? lineage.handOver(owner, origin, NOW) : null;
                var next = lineage.own(node, NOW);
                disks.remove(node);
                var kept = early == null ? lineage.handOver(owner, origin, NOW) : early;
                disks.put(owner, new Disk(Set.copyOf(writes), kept, false));
                origin = next;
                owner = node;
            } else if (disks.containsKey(node)) {
                var copy = Objects.requireNonNull(disks.remove(node));
                disks.put(owner, new Disk(Set.copyOf(writes), origin, true));
                writes = new HashSet<>(copy.writes());
                origin = lineage.recover(node, copy.origin(), NOW);
                owner = node;
            }
            lineage = Lineage.parse(
                    ("\ufeff" + new String(lineage.bytes(), UTF_8).replace("\n", " \r\n")).getBytes(UTF_8));
            for (var disk : disks.values()) {
                if (!disk.original()) {
                    boolean contained = writes.containsAll(disk.writes());
                    assertThat(lineage.contains(disk.origin()))
                            .as("seed %d, step %d", seed, step)
                            .isEqualTo(contained);
                    diverged += contained ? 0 : 1;
                }
            }
        }
        return diverged;
    }
}
