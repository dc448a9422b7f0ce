package org.quorate.health.files;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.quorate.containment.PluginFaults;
import org.quorate.spi.files.FileCheck;
import org.quorate.spi.files.FileProblem;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Applies one {@link FileCheck} to its files, and keeps the results. Not thread safe. */
final class CheckedFiles implements AutoCloseable {
    private final ClusterTree tree;
    private final GuardedCheck check;
    private final List<WatchedFiles> patterns = new ArrayList<>();
    private final Map<String, FileReport> reports = new HashMap<>();

    CheckedFiles(ClusterTree tree, GuardedCheck check) {
        this.tree = tree;
        this.check = check;
    }

    /** Starts watching. The callback must not block. */
    void open(Runnable onChange) throws InterruptedException {
        try {
            check.patterns().forEach(pattern -> patterns.add(new WatchedFiles(tree, pattern, onChange)));
        } catch (IllegalArgumentException e) {
            var _ = PluginFaults.report(
                    check.origin(), "FileCheck.files returned an invalid path: " + e.getMessage(), null);
        }
    }

    /** Checks the files that have changed, and returns whether a result differs. */
    boolean refresh(ProblemLog log) throws InterruptedException {
        var paths = new TreeSet<String>();
        patterns.forEach(pattern -> paths.addAll(pattern.changes()));
        boolean differs = false;
        for (var path : paths) {
            var report = FileReport.of(path, problems(path));
            var previous = report.total() == 0 ? reports.remove(path) : reports.put(path, report);
            var before = previous == null ? FileReport.of(path, List.of()) : previous;
            if (!report.equals(before)) {
                log.changed(before, report);
                differs = true;
            }
        }
        return differs;
    }

    private List<FileProblem> problems(String path) throws InterruptedException {
        try {
            return check.problems(path, tree.content(path));
        } catch (TreeException removed) {
            return List.of();
        }
    }

    /** Returns the reports of the files that have problems. */
    Collection<FileReport> reports() {
        return reports.values();
    }

    @Override
    public void close() {
        patterns.forEach(WatchedFiles::close);
    }
}
