package org.quorate.quorum.disk.vote.command;

import org.quorate.quorum.qdisk.QuorumDisk.Status;
import org.quorate.spi.command.Table;

/** Renders {@code pvecm qdisk status}. */
final class StatusOutput {
    private StatusOutput() {}

    static String text(Status status) {
        var text = new StringBuilder()
                .append("Disk:    " + status.device() + "\n")
                .append("Vote:    " + (status.voting() ? "counts" : "does not count") + " on this node\n")
                .append("Holder:  " + (status.holder().isEmpty() ? "none known" : String.join(", ", status.holder())))
                .append("\nReason:  " + status.reason() + "\n");
        status.remedy().ifPresent(remedy -> text.append("Remedy:  " + remedy + "\n"));
        status.refused().ifPresent(why -> text.append("Refused: " + why + "\n"));
        var table = new Table("Slot", "Node", "State", "Same disk", "Heuristics", "Partition");
        for (var slot : status.slots()) {
            table.row(
                    String.valueOf(slot.number()),
                    slot.node(),
                    slot.state() + (slot.state().equals("silent") ? " for " + slot.silentMillis() / 1000 + " s" : ""),
                    slot.verified() ? "yes" : "not verified",
                    slot.heuristics().orElse("-"),
                    slot.partition().isEmpty() ? "-" : String.join(", ", slot.partition()));
        }
        text.append('\n').append(table);
        for (var slot : status.slots()) {
            slot.problem().ifPresent(why -> text.append(slot.node() + ": " + why + "\n"));
        }
        return text.toString();
    }
}
