package org.quorate.health.files;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.input.Excerpt;
import org.quorate.spi.files.FileProblem;

/**
 * The result of one check of one file.
 *
 * @param problems the worst problems
 * @param total the number of all problems
 */
record FileReport(String path, List<FileProblem> problems, int total) {
    static final int MAX_KEPT = 20;

    /** Leaves room for other files among the findings. */
    static final int MAX_FINDINGS_PER_FILE = 5;

    /** With the summary, as many as the health service keeps. */
    static final int MAX_FINDINGS = 19;

    private static final int MAX_MESSAGE_CHARS = 400;
    private static final Pattern CONTROL = Pattern.compile("\\p{Cc}");

    static FileReport of(String path, List<FileProblem> problems) {
        var kept = problems.stream()
                .sorted(Comparator.comparing(FileProblem::severity).reversed().thenComparingInt(FileProblem::line))
                .limit(MAX_KEPT)
                .map(problem -> new FileProblem(
                        problem.severity(), problem.line(), Excerpt.of(problem.message(), MAX_MESSAGE_CHARS)))
                .toList();
        return new FileReport(path, kept, problems.size());
    }

    /** Returns {@code FILE: line N: MESSAGE}, without control characters. */
    String describe(FileProblem problem) {
        var text = path + (problem.line() > 0 ? ": line " + problem.line() : "") + ": " + problem.message();
        return CONTROL.matcher(text).replaceAll("?");
    }

    /** Lists the worst problems of all files. Among equals, files near the root come before the many files of guests. */
    static List<Finding> findings(Collection<FileReport> reports) {
        var listed = reports.stream()
                .sorted(Comparator.comparingLong(FileReport::depth).thenComparing(FileReport::path))
                .flatMap(report ->
                        report.problems.stream().limit(MAX_FINDINGS_PER_FILE).map(report::finding))
                .sorted(Comparator.comparing(Finding::severity).reversed())
                .limit(MAX_FINDINGS)
                .toList();
        var findings = new ArrayList<>(listed);
        long omitted = reports.stream().mapToLong(FileReport::total).sum() - listed.size();
        if (omitted > 0) {
            findings.add(Finding.ofCluster(
                    Severity.INFO,
                    "problems in files that are not shown: " + omitted,
                    "resolve the listed problems first, or see the node's log"));
        }
        return List.copyOf(findings);
    }

    private long depth() {
        return path.chars().filter(c -> c == '/').count();
    }

    private Finding finding(FileProblem problem) {
        return Finding.ofCluster(
                problem.severity(),
                describe(problem),
                problem.severity() == Severity.INFO
                        ? "none is needed, unless you rely on this setting"
                        : "edit the file in the cluster file system");
    }
}
