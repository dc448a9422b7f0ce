package org.quorate.clusterfs.operations;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.filter.Firewall;
import org.quorate.health.Severity;
import org.quorate.node.demand.Demands;
import org.quorate.pve.edit.LineProblem;
import org.quorate.pve.formats.FirewallDocument;
import org.quorate.pve.formats.FirewallFile;
import org.quorate.spi.files.FileChecks;
import org.quorate.spi.files.FileProblem;
import org.quorate.spi.operation.OperationException;

/** Validates content with the checks that are running on this node. */
record Validation(Demands demands) {
    private static final int MAX_PROBLEMS = 100;

    FileReplies.Verdict of(String path, byte[] content) throws InterruptedException, IOException {
        var service = demands.find(FileChecks.class).orElse(null);
        var found = service == null ? Optional.<List<FileProblem>>empty() : service.check(path, content);
        var problems = new ArrayList<LineProblem>();
        for (var problem : found.orElse(List.of())) {
            problems.add(LineProblem.of(problem.line(), problem.severity() == Severity.CRITICAL, problem.message()));
        }
        // A firewall file depends on cluster.fw, so it has no FileCheck.
        var filter =
                FirewallFile.isFirewall(path) ? demands.find(Firewall.class).orElse(null) : null;
        if (filter != null) {
            var text = new String(content, UTF_8);
            var damaged = FirewallDocument.parse(text).damage().stream()
                    .map(FirewallDocument.Problem::line)
                    .collect(Collectors.toSet());
            for (var problem : filter.check(path, text)) {
                problems.add(LineProblem.of(
                        problem.line(), damaged.contains(problem.line()), problem.message() + "; " + problem.remedy()));
            }
        }
        var first = problems.stream()
                .sorted(Comparator.comparing(LineProblem::severity)
                        .thenComparing(problem -> problem.line().orElse(0)))
                .limit(MAX_PROBLEMS)
                .toList();
        return new FileReplies.Verdict(found.isPresent() || filter != null, first, problems.size());
    }

    /** Validates content that is about to be saved, and refuses errors unless it is forced. */
    FileReplies.Verdict require(String path, byte[] content, boolean force) throws InterruptedException, IOException {
        var verdict = of(path, content);
        var error = verdict.problems().stream().filter(LineProblem::isError).findFirst();
        if (error.isPresent() && !force) {
            throw OperationException.invalid(
                    "force",
                    "set this option to save although the content has an error: " + path
                            + error.get().line().map(line -> ":" + line).orElse("") + ": "
                            + error.get().message());
        }
        return verdict;
    }
}
