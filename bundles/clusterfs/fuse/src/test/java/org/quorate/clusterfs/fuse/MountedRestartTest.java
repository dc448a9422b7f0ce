package org.quorate.clusterfs.fuse;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.clusterfs.fuse.kernel.FuseDevice;
import org.quorate.clusterfs.fuse.kernel.MountException;
import org.quorate.clusterfs.fuse.kernel.MountPoint;
import org.quorate.node.lifecycle.ClientEndpoints.Lease;
import org.quorate.plugin.kit.MemoryTree;

/** A mount that the launcher holds is served by one session after another, which share only the saved bytes. */
@Timeout(120)
@Tag("system")
class MountedRestartTest {
    private final MemoryTree tree = new MemoryTree();
    private final Trees trees = new Trees(Duration.ofSeconds(30));
    private Path path;
    private Held held;
    private Optional<MountSession> session = Optional.empty();

    private static final class Held implements Lease {
        final MountPoint point;
        final int descriptor;
        Optional<byte[]> state = Optional.empty();
        boolean discarded;

        Held(Path path) throws MountException {
            var device = FuseDevice.open();
            point = MountPoint.prepare(path);
            point.mount(device);
            descriptor = device.giveAway();
        }

        @Override
        public int descriptor() {
            return descriptor;
        }

        @Override
        public Optional<byte[]> state() {
            return state;
        }

        @Override
        public void save(byte[] next) {
            state = Optional.of(next);
        }

        @Override
        public void discard() {
            if (!discarded) {
                discarded = true;
                point.abort();
                FuseDevice.of(descriptor).close();
            }
        }

        @Override
        public void close() {}
    }

    @BeforeEach
    void mount(@TempDir Path folder) throws MountException {
        Mounted.assumeMountable();
        path = folder.resolve("mount");
        trees.arrived(tree);
        held = new Held(path);
    }

    @AfterEach
    void unmount() {
        stop();
        if (held != null) {
            held.discard();
        }
    }

    private void start() throws MountException {
        var next = MountSession.resume(path, held, trees, Mounted.settings());
        tree.setListener(next.listener());
        session = Optional.of(next);
    }

    private void stop() {
        session.ifPresent(MountSession::close);
        session = Optional.empty();
    }

    /** Starts a script, and returns when it waits for the mount. */
    private Process blocked(String script) throws IOException {
        var process = new ProcessBuilder("sh", "-c", script, path.toString()).start();
        Mounted.until(() -> waitsForMount(process));
        return process;
    }

    private static boolean waitsForMount(Process process) {
        try {
            return Files.readString(Path.of("/proc/" + process.pid() + "/wchan"))
                    .matches(".*(fuse|request_wait).*");
        } catch (IOException e) {
            throw new AssertionError("the caller has exited", e);
        }
    }

    @Test
    void callersWaitForTheFirstServerAndForTheNext() throws Exception {
        var first = blocked("echo first >$0/f");
        start();
        assertThat(first.waitFor()).isZero();
        stop();
        var second = blocked("echo second >>$0/f");
        start();
        assertThat(second.waitFor()).isZero();
        assertThat(tree.text("f")).isEqualTo("first\nsecond\n");
    }

    @Test
    void openFilesAndListingsContinueAfterAnOrderlyStop() throws Exception {
        IntStream.range(0, 2000)
                .forEach(i -> tree.create("one-of-very-many-" + i).join());
        start();
        try (var removed = Files.newInputStream(Files.writeString(path.resolve("removed"), "content"));
                var replaced = Files.newOutputStream(Files.writeString(path.resolve("f"), "long and old"))) {
            Files.delete(path.resolve("removed"));
            try (var listing = Files.newDirectoryStream(path)) {
                var names = listing.iterator();
                var _ = names.next();
                stop();
                start();
                assertThat(names).toIterable().hasSize(2000).doesNotHaveDuplicates();
            }
            assertThat(removed).hasContent("content");
            replaced.write("new".getBytes(UTF_8));
            assertThat(tree.text("f")).isEqualTo("new");
        }
    }

    @Test
    void aFileThatWasOpenAtACrashReportsErrorsAndChangesNothing() throws Exception {
        tree.put("f", "long and old".getBytes(UTF_8)).join();
        start();
        var atCrash = held.state;
        var old = Files.newOutputStream(path.resolve("f"));
        stop();
        held.state = atCrash;
        start();
        try (var _ = Files.newOutputStream(path.resolve("other"))) {
            assertThatIOException().isThrownBy(() -> old.write("new".getBytes(UTF_8)));
            assertThatIOException().isThrownBy(old::close);
        }
        assertThat(tree.text("f")).isEqualTo("long and old");
    }

    @Test
    void aMountWithAnUnknownStateIsDiscarded() {
        held.save(new byte[0]);
        assertThatThrownBy(this::start).isInstanceOf(MountException.class);
        assertThat(held.discarded).isTrue();
    }
}
