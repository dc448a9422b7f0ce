package org.quorate.health.files;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import org.quorate.health.Finding;
import org.quorate.spi.files.FileCheck;
import org.quorate.spi.files.FileProblem;
import org.quorate.tree.ClusterTree;

/** Runs the registered checks after changes. Thread safe; all work is done on the executor, which must run one task at a time. */
final class FileWatcher {
    private final ClusterTree tree;
    private final Executor executor;
    private final BiConsumer<Level, String> log;
    private final AtomicBoolean scheduled = new AtomicBoolean();

    /** By service id, because a plugin's {@code hashCode} is plugin code. */
    private final Map<Object, GuardedCheck> registered = new ConcurrentHashMap<>();

    /** Used only on the executor. */
    private final Map<Object, CheckedFiles> running = new HashMap<>();

    private volatile List<Finding> findings = List.of();

    FileWatcher(ClusterTree tree, Executor executor, BiConsumer<Level, String> log) {
        this.tree = tree;
        this.executor = executor;
        this.log = log;
    }

    void add(Object id, FileCheck check) {
        registered.put(id, new GuardedCheck(check));
        schedule();
    }

    void remove(Object id) {
        registered.remove(id);
        schedule();
    }

    List<Finding> findings() {
        return findings;
    }

    /** Checks content on the calling thread; absent if no check covers the path. */
    Optional<List<FileProblem>> check(String path, byte[] content) throws InterruptedException {
        var problems = new ArrayList<FileProblem>();
        boolean covered = false;
        for (var check : registered.values()) {
            if (check.covers(path)) {
                covered = true;
                problems.addAll(check.problems(path, content.clone()));
            }
        }
        return covered ? Optional.of(problems) : Optional.empty();
    }

    /** Stops watching. Must be called on the executor. */
    void close() {
        registered.clear();
        running.values().forEach(CheckedFiles::close);
        running.clear();
    }

    private void schedule() {
        if (scheduled.compareAndSet(false, true)) {
            executor.execute(this::refresh);
        }
    }

    private void refresh() {
        scheduled.set(false);
        var current = Map.copyOf(registered);
        boolean differs = false;
        for (var id : List.copyOf(running.keySet())) {
            if (!current.containsKey(id)) {
                Objects.requireNonNull(running.remove(id)).close();
                differs = true;
            }
        }
        try {
            for (var check : current.entrySet()) {
                if (!running.containsKey(check.getKey())) {
                    var files = new CheckedFiles(tree, check.getValue());
                    running.put(check.getKey(), files);
                    files.open(this::schedule);
                }
            }
            var pass = new ProblemLog(log);
            for (var files : running.values()) {
                differs |= files.refresh(pass);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        if (differs) {
            findings = FileReport.findings(running.values().stream()
                    .flatMap(files -> files.reports().stream())
                    .toList());
        }
    }
}
