package org.quorate.guest.command;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.quorate.pve.formats.GuestConfig;
import org.quorate.pve.formats.GuestSettings;
import org.quorate.pve.formats.GuestType;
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
            long vmid, String name, String status, Optional<String> lock, long maxmem, long maxdisk, long pid) {}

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

    /** Returns the keys of a section, with the description and without the password. */
    static Map<String, Object> settings(GuestSettings section) {
        var settings = shown(section.values());
        if (!section.description().isEmpty()) {
            settings.put("description", section.description());
        }
        return settings;
    }

    static String config(GuestSettings section) {
        return lines(settings(section))
                + section.lxc().stream()
                        .map(raw -> line(raw.getKey(), raw.getValue()))
                        .collect(Collectors.joining());
    }

    static String lines(Map<String, Object> values) {
        return values.entrySet().stream()
                .map(entry -> line(entry.getKey(), entry.getValue()))
                .collect(Collectors.joining());
    }

    /** Marks each value as current ({@code cur}), pending ({@code new}) or to be deleted ({@code del}). */
    static String pending(GuestConfig config) {
        var current = settings(config.current());
        var pending = shown(config.pending());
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
        return text.toString();
    }

    static Map<String, Object> shown(Map<String, Object> values) {
        var shown = new TreeMap<>(values);
        shown.replaceAll((_, value) -> value instanceof Boolean flag ? (Object) (flag ? 1L : 0L) : value);
        shown.replace("cipassword", "**********");
        return shown;
    }

    private static String line(String key, Object value) {
        return Table.printable(key + ": " + value.toString().replace("\n", "%0A")) + "\n";
    }
}
