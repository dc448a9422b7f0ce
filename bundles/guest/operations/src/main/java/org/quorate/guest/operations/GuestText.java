package org.quorate.guest.operations;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.quorate.pve.formats.GuestConfig;
import org.quorate.pve.formats.GuestSettings;
import org.quorate.pve.formats.GuestSize;
import org.quorate.pve.formats.GuestType;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.command.Table;

/** Formats guests as {@code qm} and {@code pct} of Proxmox VE print them. */
public final class GuestText {
    private static final String VM_ROW = "%10s %-20s %-10s %-10s %12s %-10s\n";
    private static final String CONTAINER_ROW = "%-10s %-10s %-12s %-20s\n";
    private static final long MIB = 1 << 20;
    private static final double GIB = 1 << 30;

    private GuestText() {}

    /** A guest, with the field names of the REST API. Sizes are in bytes; {@code pid} is 0 without a known process. */
    public record Summary(
            long vmid, String name, String status, Optional<String> lock, long maxmem, long maxdisk, long pid) {
        static Summary of(LocalGuest local) {
            var size = GuestSize.of(local.config());
            return new Summary(
                    local.guest().id(),
                    local.name(),
                    local.process().state(),
                    local.config().current().text("lock"),
                    size.memoryBytes(),
                    size.diskBytes().orElse(0),
                    local.process().pid());
        }
    }

    static String list(GuestType type, List<Summary> guests) {
        if (guests.isEmpty()) {
            return "";
        }
        String header = type == GuestType.QEMU
                ? VM_ROW.formatted("VMID", "NAME", "STATUS", "MEM(MB)", "BOOTDISK(GB)", "PID")
                : CONTAINER_ROW.formatted("VMID", "Status", "Lock", "Name");
        return guests.stream().map(guest -> row(type, guest)).collect(Collectors.joining("", header, ""));
    }

    private static String row(GuestType type, Summary guest) {
        var name = Table.printable(guest.name());
        if (type == GuestType.LXC) {
            return CONTAINER_ROW.formatted(
                    guest.vmid(), guest.status(), Table.printable(guest.lock().orElse("")), name);
        }
        var disk = String.format(Locale.ROOT, "%.2f", guest.maxdisk() / GIB);
        return VM_ROW.formatted(guest.vmid(), name, guest.status(), guest.maxmem() / MIB, disk, guest.pid());
    }

    static ProgramResult status(LocalGuest local, boolean verbose) {
        var summary = Summary.of(local);
        var values = new TreeMap<String, Object>();
        if (verbose) {
            values.putAll(local.process().counters());
            summary.lock().ifPresent(lock -> values.put("lock", lock));
            values.putAll(Map.of("vmid", summary.vmid(), "name", summary.name(), "pid", summary.pid()));
            values.putAll(Map.of("maxmem", summary.maxmem(), "maxdisk", summary.maxdisk()));
        }
        values.put("status", summary.status());
        return result(values);
    }

    static ProgramResult config(GuestConfig config, GuestSettings section) {
        var values = GuestReplies.settings(section);
        values.put("digest", config.digest());
        var raw = section.lxc().stream().map(entry -> line(entry.getKey(), entry.getValue()));
        return withWarnings(config, lines(GuestReplies.keys(section)) + raw.collect(Collectors.joining()), values);
    }

    static ProgramResult result(Map<String, Object> values) {
        return ProgramResult.of(ProgramResult.OK, lines(values), values);
    }

    private static String lines(Map<String, Object> values) {
        return values.entrySet().stream()
                .map(entry -> line(entry.getKey(), entry.getValue()))
                .collect(Collectors.joining());
    }

    /** Marks each value as current ({@code cur}), pending ({@code new}) or to be deleted ({@code del}). */
    static ProgramResult pending(GuestConfig config) {
        var current = GuestReplies.keys(config.current());
        var pending = GuestReplies.shown(config.pending());
        var keys = new TreeSet<>(current.keySet());
        keys.addAll(pending.keySet());
        var text = new StringBuilder();
        for (var key : keys) {
            if (current.containsKey(key)) {
                String mark = config.pendingDeletions().containsKey(key) ? "del " : "cur ";
                text.append(line(mark + key, current.get(key)));
            }
            if (pending.containsKey(key)) {
                text.append(line("new " + key, pending.get(key)));
            }
        }
        var deleted = config.pendingDeletions().keySet();
        return withWarnings(config, text.toString(), Map.of("current", current, "pending", pending, "delete", deleted));
    }

    /** Reports the invalid lines of the file, which the output may omit. */
    private static ProgramResult withWarnings(GuestConfig config, String output, Object value) {
        var warnings = new StringBuilder();
        config.problems().forEach(problem -> warnings.append(line("warning", problem)));
        return new ProgramResult(ProgramResult.OK, output, warnings.toString(), Optional.of(value));
    }

    private static String line(String key, Object value) {
        return Table.printable(key + ": " + value.toString().replace("\n", "%0A")) + "\n";
    }
}
