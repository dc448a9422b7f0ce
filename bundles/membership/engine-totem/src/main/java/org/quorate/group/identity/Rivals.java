package org.quorate.group.identity;

import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.quorate.ring.DuplicateNode;

/** Describes and logs the other machine with this node's identity. One thread updates it, and any may read it. */
final class Rivals {
    private static final System.Logger LOG = System.getLogger(Rivals.class.getName());

    /** The rival's MAC address, by the IP address of the link. */
    private final SortedMap<String, String> hardware = new TreeMap<>();

    private volatile Optional<DuplicateNode> duplicate = Optional.empty();

    Optional<DuplicateNode> duplicate() {
        return duplicate;
    }

    void seen(String sender, InetSocketAddress link) {
        hardware.put(link.getAddress().getHostAddress(), sender);
    }

    /** Publishes the state. The report of a process that has stood down stays, because only a restart changes that. */
    void update(String node, boolean hasRival, boolean stoodDown) {
        var before = duplicate;
        if (!hasRival && !stoodDown) {
            hardware.clear();
            duplicate = Optional.empty();
            before.ifPresent(_ -> LOG.log(Level.INFO, "ring: the other machine that ran as {0} is gone", node));
            return;
        }
        var next = describe(node, stoodDown);
        duplicate = Optional.of(next);
        if (before.filter(known -> known.stoodDown() == stoodDown).isEmpty()) {
            LOG.log(stoodDown ? Level.ERROR : Level.WARNING, "ring: {0}; {1}", next.problem(), next.remedy());
        }
    }

    private DuplicateNode describe(String node, boolean stoodDown) {
        var problem = "another machine runs as " + node + ", with "
                + hardware.entrySet().stream()
                        .map(link -> link.getKey() + " at " + link.getValue())
                        .collect(Collectors.joining(" and "));
        return stoodDown
                ? new DuplicateNode(
                        true,
                        problem + ", so this machine stays out of the cluster",
                        "if this machine is a copy, switch it off; otherwise switch off the other one, and restart this node")
                : new DuplicateNode(
                        false, problem, "switch off or disconnect that machine, which is probably a copy of " + node);
    }
}
