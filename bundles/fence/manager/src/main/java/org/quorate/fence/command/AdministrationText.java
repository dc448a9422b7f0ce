package org.quorate.fence.command;

import java.util.List;
import org.quorate.fence.FenceChange;
import org.quorate.fence.FenceLimit;
import org.quorate.fence.FencePlan;
import org.quorate.spi.command.Table;

/** Formats the results of {@link AdministrationCommands}. */
final class AdministrationText {
    private AdministrationText() {}

    static String change(FenceChange change) {
        var text = new StringBuilder();
        lines(text, "", change.difference());
        if (!change.tests().isEmpty()) {
            text.append(FenceText.paths(change.tests()));
        }
        lines(text, "Warning: ", change.warnings());
        lines(text, "Problem: ", change.problems());
        if (!change.staged()) {
            return text + (text.isEmpty() ? "No change is staged in ha/fence.cfg.new.\n" : "The change is active.\n");
        }
        if (change.difference().isEmpty()) {
            text.append("ha/fence.cfg.new does not differ from ha/fence.cfg.\n");
        }
        return text
                + (change.problems().isEmpty()
                        ? "Run 'quorate fence commit' to test the devices and activate ha/fence.cfg.new.\n"
                        : "Correct the problems, or run 'quorate fence discard'.\n");
    }

    static String plan(FencePlan plan) {
        var text = new StringBuilder("Dry run for " + plan.node() + "; nothing was switched.\n");
        if (!plan.by().isEmpty()) {
            text.append("Fenced by: ").append(plan.by()).append(" (HA master)\n");
        }
        for (var level : plan.levels()) {
            text.append("Level %d (%s, at most %d s): %s\n"
                    .formatted(
                            level.devices().getFirst().level(),
                            FenceText.seconds(level.estimate()),
                            level.maximum().toSeconds(),
                            level.outcome()));
            for (var device : level.devices()) {
                var look = device.look().orElseThrow();
                var state = look.isUntestable()
                        ? "no status query"
                        : look.problem().isEmpty() ? "reports " + FenceText.word(look.power()) : look.problem();
                lines(text, "  ", List.of(device.device() + " (" + device.agent() + "): " + state));
            }
        }
        if (plan.obstacles().isEmpty()) {
            text.append("Duration: about %s plus the time that the hardware takes to switch, at most %d s\n"
                    .formatted(
                            FenceText.seconds(plan.estimate()), plan.maximum().toSeconds()));
        }
        lines(text, "Would not be fenced by a device: ", plan.obstacles());
        lines(text, "Note: ", plan.notes());
        return text.toString();
    }

    static String limit(FenceLimit limit) {
        if (limit.count() == 0) {
            return "Fence actions are not limited; see 'limit.count' of org.quorate.fence.\n";
        }
        var table = new Table("Node", "Time", "Confirmed");
        limit.recent()
                .forEach(entry -> table.row(
                        Table.printable(entry.node()), FenceText.time(entry.time()), entry.confirmed() ? "yes" : "no"));
        return "Fence actions in the last %d min: %d of %d\n"
                        .formatted(limit.window().toMinutes(), limit.recent().size(), limit.count())
                + (limit.recent().isEmpty() ? "" : table)
                + (limit.refusal().isEmpty()
                        ? ""
                        : "The limit is reached. Run 'quorate fence resume' to allow more.\n");
    }

    static String resumed(FenceLimit limit) {
        return limit(limit)
                + "HA retries a refused fence within 30 s; until then, 'quorate ha status' shows the old refusal.";
    }

    private static void lines(StringBuilder text, String prefix, List<String> lines) {
        lines.forEach(line -> text.append(prefix).append(Table.printable(line)).append('\n'));
    }
}
