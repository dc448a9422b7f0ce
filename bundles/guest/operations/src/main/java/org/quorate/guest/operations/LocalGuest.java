package org.quorate.guest.operations;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.guest.GuestActivity;
import org.quorate.inventory.Guest;
import org.quorate.pve.formats.GuestConfig;
import org.quorate.pve.formats.GuestSize;
import org.quorate.pve.formats.GuestType;

/**
 * A guest of this node, as it was observed.
 *
 * @param state a state such as {@code paused}; the published one if the runtime does not answer
 * @param metrics the measurements that are known
 * @param process the runtime's answer, with the process ID 0 if there is none
 */
public record LocalGuest(
        Guest guest, GuestConfig config, String state, Map<String, Object> metrics, GuestActivity process) {
    static final String RUNNING = "running";
    static final String STOPPED = "stopped";
    static final String PID = "pid";
    private static final List<String> USAGE =
            List.of("cpu", "mem", "disk", "uptime", "netin", "netout", "diskread", "diskwrite");

    LocalGuest(Guest guest, GuestConfig config, String state, Map<String, Object> metrics) {
        this(guest, config, state, metrics, new GuestActivity(0, state, Map.of()));
    }

    boolean isRunning() {
        return !state.equals(STOPPED);
    }

    String name() {
        return config.name().orElse((GuestType.of(guest.type()) == GuestType.QEMU ? "VM " : "CT") + guest.id());
    }

    GuestReplies.Summary summary() {
        var size = GuestSize.of(config);
        var shown = new TreeMap<String, Object>();
        shown.put("cpus", size.cpus().orElseGet(Runtime.getRuntime()::availableProcessors));
        shown.put("maxmem", size.memoryBytes());
        shown.put("maxdisk", size.diskBytes().orElse(0));
        Optional.ofNullable(metrics.get(PID)).ifPresent(pid -> shown.put(PID, pid));
        for (var name : USAGE) {
            if (metrics.get(name) instanceof Number measured) {
                shown.put(name, measured);
            } else if (!isRunning()) {
                shown.put(name, 0L);
            }
        }
        return new GuestReplies.Summary(
                guest.id(),
                guest.type(),
                name(),
                isRunning() ? RUNNING : STOPPED,
                Optional.of(state).filter(_ -> GuestType.of(guest.type()) == GuestType.QEMU),
                guest.template(),
                guest.lock(),
                guest.tags(),
                shown);
    }
}
