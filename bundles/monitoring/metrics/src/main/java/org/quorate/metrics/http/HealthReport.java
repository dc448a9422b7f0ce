package org.quorate.metrics.http;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.quorate.health.CheckResult;
import org.quorate.health.Health;
import org.quorate.input.Excerpt;

/** Renders {@code /livez} and {@code /readyz} in the format of etcd and Kubernetes. */
final class HealthReport {
    private HealthReport() {}

    /**
     * Evaluates the checks with a tag.
     *
     * @param health null while the service is not registered
     * @param query the raw query of the request
     */
    static Reply of(@Nullable Health health, String tag, @Nullable String query) {
        boolean verbose = false;
        var excluded = new TreeSet<String>();
        for (var parameter : query == null ? new String[0] : query.split("&", -1)) {
            var decoded = URLDecoder.decode(parameter, StandardCharsets.UTF_8);
            switch (decoded) {
                case "" -> {}
                case "verbose", "verbose=", "verbose=1", "verbose=true" -> verbose = true;
                case "verbose=0", "verbose=false" -> verbose = false;
                case String text
                when text.startsWith("exclude=") ->
                    excluded.addAll(List.of(text.substring("exclude=".length()).split(",")));
                default -> {
                    return new Reply(
                            400, "unknown parameter " + Excerpt.of(decoded, 128) + "; use verbose or exclude=CHECK\n");
                }
            }
        }
        var checks = health == null
                ? List.<CheckResult>of()
                : health.local().stream()
                        .filter(check -> check.tags().contains(tag))
                        .toList();
        if (checks.isEmpty()) {
            return new Reply(
                    503, "no health check is running: the node is starting, or org.quorate.health is not active\n");
        }
        return render(checks, tag, verbose, excluded);
    }

    private static Reply render(List<CheckResult> checks, String tag, boolean verbose, Set<String> excluded) {
        var text = new StringBuilder();
        boolean passed = true;
        for (var check : checks) {
            if (excluded.remove(check.name())) {
                text.append("[+]").append(check.name()).append(" excluded\n");
                continue;
            }
            passed &= check.passed();
            text.append(check.passed() ? "[+]" + check.name() + " ok\n" : "[-]" + check.name() + " failed\n");
            for (var finding : check.findings()) {
                text.append("   ")
                        .append(finding.severity().name().toLowerCase(Locale.ROOT))
                        .append(": ")
                        .append(finding.message().replaceAll("\\p{Cntrl}", " "))
                        .append('\n');
            }
        }
        // Not an error, because checks come and go with their bundles.
        excluded.forEach(name -> text.append("warning: there is no check " + Excerpt.of(name, 128) + " to exclude\n"));
        if (passed && !verbose && excluded.isEmpty()) {
            return new Reply(200, "ok\n");
        }
        return new Reply(passed ? 200 : 503, text + tag + "z check " + (passed ? "passed" : "failed") + "\n");
    }
}
