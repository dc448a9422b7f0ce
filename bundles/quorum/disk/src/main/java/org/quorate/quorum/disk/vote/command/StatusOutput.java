package org.quorate.quorum.disk.vote.command;

import java.util.LinkedHashMap;
import java.util.Map;
import org.quorate.quorum.qdisk.QuorumDisk.Slot;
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

    static Map<String, Object> document(Status status) {
        var document = new LinkedHashMap<String, Object>();
        document.put("device", status.device());
        document.put("voting", status.voting());
        document.put("holder", status.holder());
        document.put("state", status.state());
        document.put("reason", status.reason());
        status.remedy().ifPresent(remedy -> document.put("remedy", remedy));
        status.refused().ifPresent(why -> document.put("refused", why));
        document.put(
                "slots", status.slots().stream().map(StatusOutput::document).toList());
        return document;
    }

    private static Map<String, Object> document(Slot slot) {
        var document = new LinkedHashMap<String, Object>();
        document.put("slot", slot.number());
        document.put("nodeid", Integer.toUnsignedLong(slot.nodeId()));
        document.put("node", slot.node());
        document.put("state", slot.state());
        document.put("verified", slot.verified());
        document.put("silent_ms", slot.silentMillis());
        slot.heuristics().ifPresent(result -> document.put("heuristics", result));
        document.put("partition", slot.partition());
        slot.problem().ifPresent(why -> document.put("problem", why));
        return document;
    }
}
