package org.quorate.health.files;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.quorate.health.Finding;
import org.quorate.spi.files.FileCheck;
import org.quorate.spi.files.FileProblem;

/** Applies file checks once, without a node. The CLI uses it from its class path. */
public final class OfflineFiles {
    private OfflineFiles() {}

    /**
     * Returns the worst problems, as the check {@code files} of a node does.
     *
     * @param files the contents by path
     * @param relevant selects the problems to report
     */
    public static List<Finding> findings(
            Iterable<FileCheck> checks, Map<String, byte[]> files, Predicate<FileProblem> relevant)
            throws InterruptedException {
        var reports = new ArrayList<FileReport>();
        for (var check : checks) {
            var guarded = new GuardedCheck(check);
            var patterns = guarded.patterns().stream().map(WatchedFiles::glob).toList();
            for (var file : files.entrySet()) {
                var path = file.getKey();
                if (patterns.stream().anyMatch(pattern -> pattern.matcher(path).matches())) {
                    reports.add(FileReport.of(
                            path,
                            guarded.problems(path, file.getValue()).stream()
                                    .filter(relevant)
                                    .toList()));
                }
            }
        }
        return FileReport.findings(reports);
    }
}
