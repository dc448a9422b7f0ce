package org.quorate.quorum.disk.sbd.command;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.quorate.quorum.disk.sbd.SbdDisk;
import org.quorate.quorum.disk.sbd.SbdMessage;
import org.quorate.quorum.disk.sbd.SbdSlot;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.command.Table;

/** Presents the header and the used slots of a device. */
final class SlotList {
    private SlotList() {}

    static ProgramResult of(SbdDisk disk) throws IOException {
        var header = disk.header();
        var slots = disk.slots().stream().filter(SbdSlot::used).toList();
        var table = new Table("Slot", "Node", "Reader", "Watchdog", "Message");
        for (var slot : slots) {
            table.row(
                    String.valueOf(slot.index()),
                    slot.node(),
                    reader(slot, slots),
                    slot.armed().map(reader -> reader.watchdogSeconds() + " s").orElse("-"),
                    slot.message().command() == SbdMessage.Command.CLEAR
                            ? "-"
                            : slot.message().describe());
        }
        var text = "Device:    %s\nUUID:      %s\nTimeouts:  watchdog %d s, msgwait %d s\n\n%s"
                .formatted(disk.name(), header.uuid(), header.watchdogSeconds(), header.msgwaitSeconds(), table);
        var document = new LinkedHashMap<String, Object>();
        document.put("device", disk.name());
        document.put("uuid", header.uuid().toString());
        document.put("sector_bytes", header.sectorBytes());
        document.put("watchdog_seconds", header.watchdogSeconds());
        document.put("msgwait_seconds", header.msgwaitSeconds());
        document.put("slots", slots.stream().map(slot -> document(slot, slots)).toList());
        return ProgramResult.of(0, text, document);
    }

    private static Map<String, Object> document(SbdSlot slot, List<SbdSlot> all) {
        var document = new LinkedHashMap<String, Object>();
        document.put("slot", slot.index());
        document.put("node", slot.node());
        document.put("reader", reader(slot, all));
        slot.armed().ifPresent(reader -> document.put("watchdog_seconds", reader.watchdogSeconds()));
        document.put("message", slot.message().command().label());
        document.put("sender", slot.message().sender());
        return document;
    }

    private static String reader(SbdSlot slot, List<SbdSlot> all) {
        var state = slot.reader()
                .map(reader -> reader.armed() ? "armed" : "unarmed")
                .orElse("unknown");
        return all.stream().filter(other -> other.belongsTo(slot.node())).count() > 1 ? state + ", duplicate" : state;
    }
}
