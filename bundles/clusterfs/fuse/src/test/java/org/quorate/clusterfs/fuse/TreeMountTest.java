package org.quorate.clusterfs.fuse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.clusterfs.fuse.kernel.MountGuard;
import org.quorate.node.Handovers;
import org.quorate.node.NodeHome;
import org.quorate.node.lifecycle.NodeLifecycle;
import org.quorate.plugin.kit.MemoryTree;

/** The component, as the component runtime calls it. */
@Timeout(120)
class TreeMountTest {
    private static final TreeMount.Config DEFAULTS = (TreeMount.Config) Proxy.newProxyInstance(
            TreeMount.class.getClassLoader(),
            new Class<?>[] {TreeMount.Config.class},
            (proxy, method, arguments) -> switch (method.getName()) {
                case "group" -> "www-data";
                case "readers" -> 1;
                case "poll_microseconds" -> 100;
                case "tree_wait_seconds" -> 5;
                default -> throw new AssertionError(method);
            });

    /** Of a node that stops. */
    private static final Handovers STOPPING = new Handovers() {
        @Override
        public void leave(String name, Handover handover, Duration patience) {
            handover.release().run();
        }

        @Override
        public Optional<Handover> take(String name) {
            return Optional.empty();
        }
    };

    @TempDir
    Path folder;

    private final TreeEvents events = new TreeEvents();
    private final MemoryTree tree = new MemoryTree();

    private TreeMount component(Optional<Path> mount) {
        var component = passive(mount);
        component.begin();
        return component;
    }

    private TreeMount passive(Optional<Path> mount) {
        tree.setListener(events);
        return new TreeMount(
                DEFAULTS,
                new NodeHome(folder, folder, Optional.empty(), mount),
                events,
                STOPPING,
                NodeLifecycle.current());
    }

    @Test
    @Tag("system")
    void theTreeIsMountedWhenItComesAndUnmountedWhenTheComponentGoes() throws IOException {
        Mounted.assumeMountable();
        var path = folder.resolve("mount");
        var component = component(Optional.of(path));
        assertThat(path).doesNotExist();
        component.bindTree(tree);
        Files.writeString(path.resolve("f"), "x");
        assertThat(tree.text("f")).isEqualTo("x");
        component.unbindTree(tree);
        assertThat(Mounted.mounts(path)).isEqualTo(1);
        var next = new MemoryTree();
        next.setListener(events);
        component.bindTree(next);
        Mounted.until(() -> Files.notExists(path.resolve("f")));
        component.close();
        assertThat(Mounted.mounts(path)).isZero();
        assertThat(path).isEmptyDirectory();
    }

    @Test
    @Tag("system")
    void aTreeThatComesFirstIsMountedWhenTheComponentIsActive() throws IOException {
        Mounted.assumeMountable();
        var path = folder.resolve("mount");
        var component = passive(Optional.of(path));
        component.bindTree(tree);
        assertThat(Mounted.mounts(path)).as("nobody would take it down").isZero();
        component.begin();
        assertThat(Mounted.mounts(path)).isEqualTo(1);
        component.close();
        assertThat(Mounted.mounts(path)).isZero();
    }

    @Test
    void whereNoMountIsWantedNothingHappens() {
        var component = component(Optional.empty());
        component.bindTree(tree);
        tree.mkdir("d").join();
        component.unbindTree(tree);
        component.close();
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void aMountThatCannotBeMadeDoesNotDisturbTheNode() throws IOException {
        var occupied = Files.createDirectory(folder.resolve("mount"));
        Files.writeString(occupied.resolve("precious"), "x");
        var component = component(Optional.of(occupied));
        component.bindTree(tree);
        tree.mkdir("d").join();
        component.close();
        assertThat(occupied.resolve("precious")).hasContent("x");
        assertThat(Mounted.mounts(occupied)).isZero();
    }

    @ParameterizedTest
    @CsvSource({"-f, false", "-f, true", "-l, false", "-l, true"})
    @Tag("system")
    void theMountReturnsAfterItWasUnmounted(String option, boolean inUse) throws Exception {
        Mounted.assumeMountable();
        var path = folder.resolve("mount");
        var component = component(Optional.of(path));
        try {
            component.bindTree(tree);
            var file = Files.writeString(path.resolve("f"), "x");
            Mounted.until(TreeMountTest::awaitsEvent);
            try (var _ = inUse ? Files.newInputStream(file) : InputStream.nullInputStream()) {
                new ProcessBuilder("umount", option, path.toString()).start().waitFor();
                Mounted.until(() -> isServed(file));
            }
            Files.writeString(file, "again");
            assertThat(tree.text("f")).isEqualTo("again");
            assertThat(Mounted.mounts(path)).isEqualTo(1);
        } finally {
            component.close();
        }
        assertThat(Mounted.mounts(path)).isZero();
        Mounted.until(() -> !awaitsEvent());
    }

    private static boolean awaitsEvent() {
        return Thread.getAllStackTraces().values().stream()
                .flatMap(Stream::of)
                .anyMatch(frame -> frame.toString().contains("MountCalls.await("));
    }

    /** Takes the steps of a remount one by one, with the guard that the launcher holds in a node. */
    @Test
    @Tag("system")
    void aWriteFailsAtEveryStepUntilTheMountHasReturned() throws Exception {
        Mounted.assumeMountable();
        var path = folder.resolve("mount");
        var component = component(Optional.of(path));
        try (var _ = MountGuard.protect(path).orElseThrow()) {
            assumeFalse(Files.isWritable(path), "chattr +i");
            component.bindTree(tree);
            var file = Files.writeString(path.resolve("f"), "x");
            synchronized (component) { // delays the remount
                try (var _ = Files.newInputStream(file)) {
                    for (var option : List.of("-f", "-l")) { // aborted, then detached
                        new ProcessBuilder("umount", option, path.toString())
                                .start()
                                .waitFor();
                        assertThat(isServed(file)).as(option).isFalse();
                        assertThatIOException().as(option).isThrownBy(() -> Files.writeString(file, "lost"));
                    }
                }
                assertThat(Mounted.mounts(path)).isZero();
            }
            Mounted.until(() -> isServed(file));
            Files.writeString(file, "again");
            assertThat(tree.text("f")).isEqualTo("again");
        } finally {
            component.close();
        }
        assertThat(path).isEmptyDirectory();
    }

    /**
     * Returns whether a live mount lists the file. This must be one observation: an aborted mount still reports cached attributes,
     * and the directory beneath a detached mount can be listed.
     */
    private static boolean isServed(Path file) {
        var names = file.toFile().getParentFile().list();
        return names != null && List.of(names).contains(file.toFile().getName());
    }

    @Test
    @Tag("system")
    void theMountAppearsWhenTheFilesInItsWayAreMoved() throws IOException {
        Mounted.assumeMountable();
        var path = Files.createDirectory(folder.resolve("mount"));
        var stray = Files.createFile(path.resolve("stray"));
        tree.create("f").join();
        var component = component(Optional.of(path));
        try {
            component.bindTree(tree);
            Files.move(stray, folder.resolve("moved"));
            Mounted.until(() -> Files.exists(path.resolve("f")));
            assertThat(Mounted.mounts(path)).isEqualTo(1);
        } finally {
            component.close();
        }
    }
}
