package org.quorate.clusterfs.fuse;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.node.Handovers.Handover;

/** One session ends, another one goes on with its mount. */
@Timeout(120)
@Tag("system")
class MountedHandoverTest {
    @TempDir
    Path folder;

    @Test
    void aFileThatWasRemovedIsStillReadByWhoHasItOpen() throws Exception {
        try (var mount = new Mounted(folder);
                var open = Files.newInputStream(Files.writeString(mount.file("f"), "content"))) {
            Files.delete(mount.file("f"));
            mount.takeOver(mount.handOver());
            mount.sh("for i in 1 2 3; do echo handles > new$i; done");
            assertThat(open).hasContent("content");
        }
    }

    @Test
    void aFileThatWasOpenedToBeOverwrittenIsReplacedByTheFirstWrite() throws Exception {
        try (var mount = new Mounted(folder);
                var open = Files.newOutputStream(Files.writeString(mount.file("f"), "long and old"))) {
            mount.takeOver(mount.handOver());
            assertThat(mount.tree.text("f")).isEqualTo("long and old");
            open.write("new".getBytes(UTF_8));
            assertThat(mount.tree.text("f")).isEqualTo("new");
        }
    }

    @Test
    void aListingGoesOnWhereItWas() throws Exception {
        try (var mount = new Mounted(folder)) {
            IntStream.range(0, 2000)
                    .forEach(i -> mount.tree.create("one-of-very-many-" + i).join());
            try (var listing = Files.newDirectoryStream(mount.path)) {
                var names = listing.iterator();
                Files.delete(names.next());
                mount.takeOver(mount.handOver());
                assertThat(names).toIterable().hasSize(1999).doesNotHaveDuplicates();
            }
        }
    }

    @Test
    void theKernelIsToldOfChangesToWhatItHasLookedUpBefore() throws Exception {
        try (var mount = new Mounted(folder)) {
            var file = Files.writeString(mount.file("f"), "old").toFile();
            assertThat(file.length()).isEqualTo(3);
            mount.takeOver(mount.handOver());
            mount.tree.write("f", 0, "longer".getBytes(UTF_8)).join();
            Mounted.until(() -> file.length() == 6);
        }
    }

    @Test
    void programsThatWriteAllTheTimeNoticeNothing() throws Exception {
        try (var mount = new Mounted(folder)) {
            var writers = mount.start("for f in a b c; do for i in $(seq 500); do echo $i; done > $f & done; wait");
            do {
                mount.takeOver(mount.handOver());
            } while (writers.isAlive());
            assertThat(writers.getInputStream()).isEmpty();
            mount.sh("for f in a b c; do seq 500 | cmp - $f || exit; done");
        }
    }

    @Test
    void aChangeThatDoesNotEndIsAnsweredBeforeItsSessionGoes() throws Exception {
        try (var mount = new Mounted(folder)) {
            var ring = new LinkedBlockingQueue<Runnable>();
            mount.tree.setExecutor(ring::add);
            var making = mount.start("exec mkdir d");
            var change = ring.take();
            mount.takeOver(mount.handOver());
            assertThat(making.getInputStream()).asString(UTF_8).contains("busy");
            change.run();
            assertThat(mount.file("d")).isDirectory();
        }
    }

    /** Another format; and ours, with nothing in it. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aMountThatIsNotUnderstoodIsUnmounted(int format) throws Exception {
        var mount = new Mounted(folder);
        var strange = new Handover(List.of(format), mount.handOver().release());
        assertThat(Mounted.mounts(mount.path)).isEqualTo(1);
        assertThat(MountSession.takeOver(strange, mount.trees, Mounted.settings()))
                .isEmpty();
        assertThat(Mounted.mounts(mount.path)).isZero();
    }
}
