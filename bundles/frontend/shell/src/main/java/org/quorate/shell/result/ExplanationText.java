package org.quorate.shell.result;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import org.quorate.quorum.QuorumExplanation;
import org.quorate.quorum.QuorumExplanation.Source;
import org.quorate.spi.command.Table;

/** {@code pvecm explain}. */
final class ExplanationText {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT);

    private ExplanationText() {}

    static String of(QuorumExplanation explanation) {
        var text = new StringBuilder(explanation.quorate() ? "Quorate" : "Not quorate");
        explanation.since().ifPresent(since -> text.append(" since ").append(time(since)));
        text.append(": ").append(explanation.reason()).append(".\n\n");
        var table = new Table("ID", "Node", "Votes", "State");
        for (var source : explanation.sources()) {
            table.row(
                    Integer.toUnsignedString(source.nodeId()),
                    source.name(),
                    Integer.toString(source.votes()),
                    state(source));
        }
        text.append(table).append('\n');
        if (explanation.quorate() && explanation.required() > 0) {
            text.append(tolerance(explanation)).append('\n');
        }
        list(text, "Blocked operations:", explanation.blocked());
        list(text, "Remedies:", explanation.remedies());
        return text.toString();
    }

    private static String state(Source source) {
        return source.counted()
                ? "counted"
                : "missing"
                        + source.lastProof()
                                .map(proof -> ", last counted " + time(proof.time()))
                                .orElse("");
    }

    private static String tolerance(QuorumExplanation explanation) {
        if (explanation.tolerated() > 0) {
            return explanation.tolerated() == 1
                    ? "Any one node may fail without loss of quorum."
                    : "Any " + explanation.tolerated() + " nodes may fail without loss of quorum.";
        }
        if (!explanation.blocked().isEmpty()) {
            return explanation.fatal().isEmpty()
                    ? "Too few members can store changes."
                    : "Changes stop on all nodes if " + String.join(" or ", explanation.fatal()) + " fails.";
        }
        return "Quorum is lost if " + String.join(" or ", explanation.fatal()) + " fails.";
    }

    private static void list(StringBuilder text, String title, List<String> lines) {
        if (!lines.isEmpty()) {
            text.append(title).append('\n');
            lines.forEach(line -> text.append("  ").append(line).append('\n'));
        }
    }

    private static String time(Instant at) {
        return TIME.format(at.atZone(ZoneId.systemDefault()));
    }
}
