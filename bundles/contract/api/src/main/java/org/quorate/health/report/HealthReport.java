package org.quorate.health.report;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.quorate.health.ClusterFinding;
import org.quorate.health.Severity;

/** The answer of {@code quorate doctor}, as text, as a document and as an exit code. */
public record HealthReport(List<ClusterFinding> findings) {
    /** The exit code if the worst finding is a warning. The codes 1 and 2 mean that the command itself failed. */
    public static final int EXIT_WARNING = 3;

    /** The exit code if a finding is critical. */
    public static final int EXIT_CRITICAL = 4;

    /** Copies the list. */
    public HealthReport {
        findings = List.copyOf(findings);
    }

    /** Returns the name of a severity in documents. */
    public static String label(Severity severity) {
        return severity.name().toLowerCase(Locale.ROOT);
    }

    /** Returns {@code ok}, {@code warning} or {@code critical}. */
    public String status() {
        return count(Severity.CRITICAL) > 0 ? "critical" : count(Severity.WARNING) > 0 ? "warning" : "ok";
    }

    /** Returns 0, {@link #EXIT_WARNING} or {@link #EXIT_CRITICAL}. */
    public int exitCode() {
        return count(Severity.CRITICAL) > 0 ? EXIT_CRITICAL : count(Severity.WARNING) > 0 ? EXIT_WARNING : 0;
    }

    private long count(Severity severity) {
        return findings.stream()
                .filter(entry -> entry.finding().severity() == severity)
                .count();
    }

    /** Returns two lines for each finding, and a summary. Control characters are replaced, because the texts come from other nodes. */
    public String text() {
        var text = new StringBuilder();
        for (var entry : findings) {
            var finding = entry.finding();
            var place = entry.nodes().isEmpty() ? "" : " on " + String.join(", ", entry.nodes());
            var head = entry.check() + place + (entry.stale() ? " (stale)" : "");
            text.append(line(finding.severity().name(), head + ": " + finding.message()));
            text.append(line("", "Remedy: " + finding.remedy()));
        }
        long warnings = count(Severity.WARNING);
        var summary = exitCode() == 0
                ? "No problems found."
                : count(Severity.CRITICAL) + " critical, " + warnings + (warnings == 1 ? " warning." : " warnings.");
        return text + (findings.isEmpty() ? "" : "\n") + summary + "\n";
    }

    private static String line(String label, String text) {
        return "%-9s %s".formatted(label, text.replaceAll("\\p{Cc}", "?")) + "\n";
    }

    /** Returns the report as an ordered map for JSON output. */
    public Map<String, Object> document() {
        var document = new LinkedHashMap<String, Object>();
        document.put("status", status());
        document.put("findings", findings.stream().map(HealthReport::document).toList());
        return document;
    }

    private static Map<String, Object> document(ClusterFinding entry) {
        var document = new LinkedHashMap<String, Object>();
        document.put("severity", label(entry.finding().severity()));
        document.put("check", entry.check());
        document.put("nodes", entry.nodes());
        document.put("message", entry.finding().message());
        document.put("remedy", entry.finding().remedy());
        document.put("stale", entry.stale());
        return document;
    }
}
