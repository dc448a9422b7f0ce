package org.quorate.cluster.operations;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.osgi.service.component.annotations.Component;
import org.quorate.access.Invitation;
import org.quorate.access.MadeCertificate;
import org.quorate.config.plan.Plan;
import org.quorate.spi.command.ResultRenderer;
import org.quorate.spi.command.Table;
import org.quorate.status.LogRecord;
import org.quorate.status.NodeRelease;

/** Renders the results of the cluster commands. */
@Component
public final class ClusterRenderer implements ResultRenderer {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT);
    private static final List<String> PRIORITIES =
            List.of("emerg", "alert", "crit", "err", "warning", "notice", "info", "debug");

    @Override
    public Optional<String> render(Object result) {
        return switch (result) {
            case AddedNode added -> Optional.of(added.text());
            case Invitation invitation -> Optional.of(invitation(invitation));
            case PlanReport report -> Optional.of(report.text());
            case Plan plan -> Optional.of(plan(plan));
            default ->
                ResultRenderer.listOf(LogRecord.class, result)
                        .map(ClusterRenderer::log)
                        .or(() ->
                                ResultRenderer.listOf(NodeRelease.class, result).map(ClusterRenderer::versions))
                        .or(() -> ResultRenderer.listOf(MadeCertificate.class, result)
                                .map(ClusterRenderer::certificates));
        };
    }

    static String plan(Plan plan) {
        var versions = "version " + Long.toUnsignedString(plan.version()) + " -> version "
                + Long.toUnsignedString(plan.nextVersion());
        if (plan.steps().isEmpty()) {
            return versions + ": nothing changes\n";
        }
        var table = new Table("", "When", "Step", "From", "To");
        int number = 0;
        for (var step : plan.steps()) {
            table.row(Integer.toString(++number), step.moment().toString(), step.what(), step.before(), step.after());
        }
        return versions + "\n" + table;
    }

    private static String invitation(Invitation invitation) {
        var links = invitation.links().entrySet().stream()
                .map(link -> "--link" + link.getKey() + " ADDRESS in the network of " + link.getValue())
                .collect(Collectors.joining(", "));
        return "Run this on the joining node before " + invitation.expires() + ", with " + links
                + ".\nDIR is that node's home; omit the option for the packaged service.\n"
                + "pvecm --home DIR add " + invitation.address() + " --fingerprint " + invitation.fingerprint()
                + " --token "
                + invitation.token() + "\n";
    }

    private static String certificates(List<MadeCertificate> certificates) {
        var text = new StringBuilder();
        for (var made : certificates) {
            text.append("created ")
                    .append(made.path())
                    .append(", which expires ")
                    .append(made.expires())
                    .append("; SHA-256 ")
                    .append(made.fingerprint())
                    .append('\n');
        }
        return text.toString();
    }

    private static String log(List<LogRecord> records) {
        var table = new Table("Time", "Node", "Priority", "User", "Program", "Message");
        for (LogRecord entry : records) {
            table.row(
                    TIME.format(Instant.ofEpochSecond(Integer.toUnsignedLong(entry.timeSeconds()))
                            .atZone(ZoneId.systemDefault())),
                    Table.printable(entry.node()),
                    PRIORITIES.get(Math.clamp(entry.priority(), 0, PRIORITIES.size() - 1)),
                    Table.printable(entry.user()),
                    Table.printable(entry.tag()) + "[" + Integer.toUnsignedString(entry.pid()) + "]",
                    Table.printable(entry.message()));
        }
        return table.toString();
    }

    private static String versions(List<NodeRelease> nodes) {
        var table = new Table("ID", "Node", "Version");
        for (NodeRelease node : nodes) {
            var unknown = node.online()
                    ? "not published (Quorate 0.1.0 or pmxcfs)"
                    : "unknown (offline, or corosync without pmxcfs)";
            table.row(
                    Integer.toUnsignedString(node.nodeId()),
                    node.name(),
                    Table.printable(node.version().orElse(unknown)));
        }
        return table.toString();
    }
}
