package org.quorate.fence.command;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.quorate.fence.FenceAgentInfo;
import org.quorate.fence.FenceOutcome;
import org.quorate.fence.FencePath;
import org.quorate.fence.FenceProof;
import org.quorate.spi.command.Table;

/** Formats the results of the fence commands. */
final class FenceText {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT);

    private FenceText() {}

    static String paths(List<FencePath> paths) {
        var table = new Table("Node", "Level", "Device", "Agent", "Last probe", "Power", "Problem");
        for (var path : paths) {
            var look = path.look();
            table.row(
                    path.node(),
                    Integer.toString(path.level()),
                    path.device(),
                    path.agent(),
                    look.map(last -> time(last.time())).orElse("-"),
                    look.map(last -> last.isUntestable() ? "not testable" : word(last.power()))
                            .orElse("-"),
                    look.map(last -> Table.printable(last.problem())).orElse(""));
        }
        return table.toString();
    }

    static String agents(List<FenceAgentInfo> agents) {
        return agents.stream().map(FenceText::agent).collect(Collectors.joining("\n"));
    }

    private static String agent(FenceAgentInfo agent) {
        var table = new Table("Parameter", "Required", "Secret", "Default", "Description");
        for (var parameter : agent.parameters()) {
            table.row(
                    Table.printable(parameter.name()),
                    parameter.required() ? "yes" : "no",
                    parameter.secret() ? "yes" : "no",
                    Table.printable(parameter.defaultValue().orElse("-")),
                    Table.printable(parameter.description()));
        }
        return Table.printable(agent.name() + " (" + agent.provider() + "): " + agent.description()) + "\n"
                + (agent.parameters().isEmpty() ? "" : table);
    }

    static String outcome(FenceOutcome outcome) {
        return switch (outcome) {
            case FenceOutcome.Confirmed(var proof, var remark) ->
                proofs(List.of(proof)) + (remark.isEmpty() ? "" : Table.printable(remark) + "\n");
            case FenceOutcome.Unknown(var reason) -> "outcome unknown: " + Table.printable(reason) + "\n";
        };
    }

    static String proofs(List<FenceProof> proofs) {
        var table = new Table("Node", "Action", "Evidence", "Devices", "Time", "Duration", "From", "User");
        for (var proof : proofs) {
            table.row(
                    proof.node(),
                    word(proof.action()),
                    word(proof.evidence()),
                    proof.devices().isEmpty() ? "-" : String.join(" ", proof.devices()),
                    time(proof.time()),
                    seconds(proof.took()),
                    proof.by(),
                    Table.printable(proof.user()));
        }
        return table.toString();
    }

    static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    static String seconds(Duration duration) {
        return String.format(Locale.ROOT, "%.1f s", duration.toMillis() / 1000.0);
    }

    static String time(Instant time) {
        return TIME.format(time.atZone(ZoneId.systemDefault()));
    }
}
