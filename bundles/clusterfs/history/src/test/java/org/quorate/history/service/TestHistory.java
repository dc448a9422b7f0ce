package org.quorate.history.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.annotation.Annotation;
import java.nio.file.Path;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.node.NodeHome;
import org.quorate.spi.history.PastEntry;
import org.quorate.support.SteadyClock;

/** The history of one node in a folder, with the tree that it records. */
final class TestHistory implements AutoCloseable {
    static final long MAX_BYTES = 64 << 20;

    final HistoryRecorder recorder;
    final TreeHistoryService history;
    final PastFolders folders;
    final FakeTree tree;
    final Path file;

    private TestHistory(Path folder, FakeTree tree, long maxBytes, int maxDays, SteadyClock clock) {
        var home = new NodeHome(folder, folder.resolve("corosync.conf"), Optional.empty(), Optional.empty());
        this.tree = tree;
        file = home.db().resolve(HistoryRecorder.FILE_NAME);
        recorder = new HistoryRecorder(new Settings(maxBytes, maxDays), home, folder.toFile(), clock);
        history = new TreeHistoryService(recorder, tree);
        folders = new PastFolders(recorder);
        tree.record(recorder);
    }

    static TestHistory of(Path folder, FakeTree tree) {
        return of(folder, tree, MAX_BYTES);
    }

    static TestHistory of(Path folder, FakeTree tree, long maxBytes) {
        return new TestHistory(folder, tree, maxBytes, 36_500, new SteadyClock());
    }

    static TestHistory ofDays(Path folder, FakeTree tree, int maxDays, SteadyClock clock) {
        return new TestHistory(folder, tree, MAX_BYTES, maxDays, clock);
    }

    /** All files of a tree of the past as a reader of the mount finds them; directories have a slash at their end. */
    Optional<TreeMap<String, String>> past(String name) {
        return folders.child(0, name).map(root -> {
            var files = new TreeMap<String, String>();
            walk(root, files);
            return files;
        });
    }

    private void walk(PastEntry folder, TreeMap<String, String> files) {
        for (var entry : folders.list(folder.inode())) {
            assertThat(folders.entry(entry.inode())).contains(entry);
            assertThat(folders.child(folder.inode(), entry.name())).contains(entry);
            if (entry.directory()) {
                files.put(entry.path() + "/", "");
                walk(entry, files);
            } else {
                files.put(
                        entry.path(), new String(folders.content(entry.inode()).orElseThrow(), UTF_8));
            }
        }
    }

    @Override
    public void close() {
        history.close();
        recorder.close();
    }

    @SuppressWarnings("BadAnnotationImplementation")
    private record Settings(long max_bytes, int max_days) implements HistoryRecorder.Config {
        @Override
        public Class<? extends Annotation> annotationType() {
            return HistoryRecorder.Config.class;
        }
    }
}
