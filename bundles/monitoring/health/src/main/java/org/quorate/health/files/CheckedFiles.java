package org.quorate.health.files;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.quorate.containment.PluginCalls;
import org.quorate.containment.PluginFaultException;
import org.quorate.containment.PluginFaults;
import org.quorate.containment.PluginOrigin;
import org.quorate.spi.files.FileCheck;
import org.quorate.spi.files.FileProblem;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Applies one {@link FileCheck} to its files, and keeps the results. Not thread safe. */
final class CheckedFiles implements AutoCloseable {
    private static final Duration PLUGIN_TIMEOUT = Duration.ofSeconds(2);

    private final ClusterTree tree;
    private final FileCheck check;
    private final PluginOrigin origin;
    private final List<WatchedFiles> patterns = new ArrayList<>();
    private final Map<String, FileReport> reports = new HashMap<>();

    CheckedFiles(ClusterTree tree, FileCheck check, PluginOrigin origin) {
        this.tree = tree;
        this.check = check;
        this.origin = origin;
    }

    /** Starts watching. The callback must not block. */
    void open(Runnable onChange) throws InterruptedException {
        try {
            var files = origin.builtIn()
                    ? check.files()
                    : PluginCalls.call(origin, "FileCheck.files", PLUGIN_TIMEOUT, () -> List.copyOf(check.files()));
            files.forEach(pattern -> patterns.add(new WatchedFiles(tree, pattern, onChange)));
        } catch (IllegalArgumentException e) {
            var _ = PluginFaults.report(origin, "FileCheck.files returned an invalid path: " + e.getMessage(), null);
        } catch (PluginFaultException reported) {
            // The log and the check of the plugins have the fault.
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
            var content = tree.content(path);
            return origin.builtIn()
                    ? check.check(path, content)
                    : PluginCalls.call(
                            origin, "FileCheck.check", PLUGIN_TIMEOUT, () -> List.copyOf(check.check(path, content)));
        } catch (TreeException removed) {
            return List.of();
        } catch (PluginFaultException e) {
            return failed();
        } catch (RuntimeException | StackOverflowError e) {
            System.getLogger(CheckedFiles.class.getName())
                    .log(System.Logger.Level.ERROR, "the check of " + path + " failed; the node continues", e);
            return failed();
        }
    }

    /** Omits the exception's message, which may quote a private file. */
    private List<FileProblem> failed() {
        return List.of(FileProblem.warning(0, origin.name() + " failed to check the file; see the node's log"));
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
