package org.quorate.guest.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import org.quorate.support.LocalFiles;

/** Copies a node at each of its accesses to the cluster, as a kill of its process at that step would leave it. */
final class Crashes {
    private final TestNode original;
    private final Path directory;
    private final List<TestNode> copies = new CopyOnWriteArrayList<>();

    Crashes(TestNode original, Path directory) {
        this.original = original;
        this.directory = directory;
        original.tree.onSync = this::copy;
    }

    synchronized void copy() {
        try (var files = Files.walk(original.root)) {
            var root = directory.resolve("crash-" + copies.size());
            for (var file : files.toList()) {
                var target = root.resolve(original.root.relativize(file));
                if (Files.isDirectory(file) || file.startsWith(original.root.resolve("volumes"))) {
                    Files.copy(file, target);
                } else {
                    Files.writeString(
                            target, Files.readString(file).replace(original.root.toString(), root.toString()));
                }
            }
            var copy = new TestNode(root);
            copy.tree.texts().putAll(original.tree.texts());
            copy.volumes.existing.addAll(original.volumes.existing);
            copy.runtime.guests.putAll(original.runtime.guests);
            copy.runtime.layouts.putAll(original.runtime.layouts);
            copies.add(copy);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Stops copying, and returns the copies, whose next process has not started yet. */
    List<TestNode> copies() {
        original.tree.onSync = () -> {};
        return copies;
    }

    /** Returns when the node has cleaned up after its earlier process. */
    static void recover(TestNode node) throws IOException {
        node.manager.recover();
        awaitCleanup(node);
    }

    static void awaitCleanup(TestNode node) throws IOException {
        for (var journal : List.of("guest-backups", "guest-restores")) {
            while (LocalFiles.names(node.root.resolve(journal)).anyMatch(name -> !name.startsWith("."))) {
                assertThat(Thread.currentThread().isInterrupted())
                        .as("the test's timeout")
                        .isFalse();
                LockSupport.parkNanos(1_000_000);
            }
        }
    }
}
