package org.quorate.rest.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.quorate.filter.Firewall;
import org.quorate.health.Severity;
import org.quorate.node.demand.Demands;
import org.quorate.pve.formats.FirewallDocument;
import org.quorate.pve.formats.FirewallFile;
import org.quorate.rest.response.ApiException;
import org.quorate.spi.files.FileChecks;
import org.quorate.spi.files.FileProblem;

/** Validates content with the checks that are running on this node. */
@Component(service = Validation.class)
public final class Validation {
    private static final int MAX_PROBLEMS = 100;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable FileChecks checks;

    private final Demands demands;

    /** Called by the component runtime. */
    @Activate
    public Validation(@Reference Demands demands) {
        this.demands = demands;
    }

    FileReplies.Verdict of(String path, byte[] content) throws InterruptedException, IOException {
        var service = checks;
        var found = service == null ? Optional.<List<FileProblem>>empty() : service.check(path, content);
        var problems = new ArrayList<FileReplies.LineProblem>();
        for (var problem : found.orElse(List.of())) {
            problems.add(FileReplies.LineProblem.of(
                    problem.line(), problem.severity() == Severity.CRITICAL, problem.message()));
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
                problems.add(FileReplies.LineProblem.of(
                        problem.line(), damaged.contains(problem.line()), problem.message() + "; " + problem.remedy()));
            }
        }
        var first = problems.stream()
                .sorted(Comparator.comparing(FileReplies.LineProblem::severity)
                        .thenComparing(problem -> problem.line().orElse(0)))
                .limit(MAX_PROBLEMS)
                .toList();
        return new FileReplies.Verdict(found.isPresent() || filter != null, first, problems.size());
    }

    /** Validates content that is about to be saved, and refuses errors unless it is forced. */
    FileReplies.Verdict require(String path, byte[] content, @Nullable Boolean force)
            throws InterruptedException, IOException {
        var verdict = of(path, content);
        var error = verdict.problems().stream()
                .filter(FileReplies.LineProblem::isError)
                .findFirst();
        if (error.isPresent() && !Boolean.TRUE.equals(force)) {
            throw ApiException.invalid(
                    "force",
                    "set this option to save although the content has an error: " + path
                            + error.get().line().map(line -> ":" + line).orElse("") + ": "
                            + error.get().message());
        }
        return verdict;
    }
}
