package org.quorate.ha.manager;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.ha.manager.Loads.Amount;
import org.quorate.pve.formats.GuestConfig;
import org.quorate.pve.formats.GuestSize;
import org.quorate.pve.formats.GuestType;

/**
 * Derives {@link Loads} from the status measurements, whose values are colon-separated columns in Proxmox VE's format.
 *
 * @param all by key, such as {@code pve-node-9.0/n1}
 */
public record Measurements(Map<String, String> all) {
    private static final int NODE_CPUS = 4;
    private static final int NODE_CPU_SHARE = 5;
    private static final int NODE_MEMORY = 7;
    private static final int NODE_MEMORY_USED = 8;

    private static final int GUEST_STATUS = 2;
    private static final int GUEST_CPUS = 5;
    private static final int GUEST_CPU_SHARE = 6;
    private static final int GUEST_MEMORY_USED = 8;

    /** Returns the directory with a node's guest configurations. */
    public static String directory(GuestType type, String node) {
        var sample = type.path(node, 0);
        return sample.substring(0, sample.lastIndexOf('/'));
    }

    /** Returns the id of the guest that a file in such a directory configures; empty for any other file. */
    public static Optional<Long> guestId(String file) {
        return Optional.of(file)
                .filter(name -> name.matches("[1-9][0-9]{0,8}\\.conf"))
                .map(name -> Long.valueOf(name.substring(0, name.indexOf('.'))));
    }

    /** Returns the capacity and load of a node; empty without a recent measurement. */
    public Optional<Loads.Node> node(String name) {
        var row = row("pve-node-9.0/" + name, "pve2-node/" + name);
        var capacity = new Amount(number(row, NODE_CPUS), number(row, NODE_MEMORY));
        var used = new Amount(capacity.cpu() * number(row, NODE_CPU_SHARE), number(row, NODE_MEMORY_USED));
        return Optional.of(new Loads.Node(capacity, used)).filter(_ -> capacity.cpu() > 0 && capacity.memory() > 0);
    }

    /** Returns a guest with its configured size. Without a recent measurement it counts as stopped. */
    public Loads.Guest guest(long id, String node, GuestConfig config) {
        var row = row("pve-vm-9.0/" + id, "pve2.3-vm/" + id);
        var size = GuestSize.of(config);
        return new Loads.Guest(
                node,
                row.length > GUEST_STATUS && row[GUEST_STATUS].equals("running"),
                new Amount((double) size.cpus().orElse(0), (double) size.memoryBytes()),
                new Amount(number(row, GUEST_CPUS) * number(row, GUEST_CPU_SHARE), number(row, GUEST_MEMORY_USED)));
    }

    private String[] row(String... keys) {
        return Stream.of(keys)
                .flatMap(key -> Stream.ofNullable(all.get(key)))
                .findFirst()
                .orElse("")
                .split(":", -1);
    }

    /** Returns 0 for a column that is missing or unknown. */
    private static double number(String[] row, int column) {
        try {
            double value = column < row.length ? Double.parseDouble(row[column]) : 0;
            return Double.isFinite(value) && value > 0 ? value : 0;
        } catch (NumberFormatException _) {
            return 0;
        }
    }
}
