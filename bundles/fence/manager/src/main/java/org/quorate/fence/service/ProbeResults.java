package org.quorate.fence.service;

import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.quorate.fence.FencePath.Look;

/**
 * The results of this node's last probe of each device. Notifies a listener when a device fails and when it recovers.
 */
final class ProbeResults {
    private final Map<Place, Look> probes = new ConcurrentHashMap<>();
    private final BiConsumer<Level, String> listener;

    private record Place(String node, String device) {}

    ProbeResults(BiConsumer<Level, String> listener) {
        this.listener = listener;
    }

    Optional<Look> last(String node, String device) {
        return Optional.ofNullable(probes.get(new Place(node, device)));
    }

    void put(String node, String device, Look look) {
        var problem = look.problem();
        var before = probes.put(new Place(node, device), look);
        var known = before == null ? "" : before.problem();
        if (!problem.isEmpty() && !problem.equals(known)) {
            listener.accept(Level.ERROR, "device " + device + " is unable to fence node " + node + ": " + problem);
        } else if (problem.isEmpty() && !known.isEmpty()) {
            listener.accept(Level.INFO, "node " + node + " can be fenced by " + device + " again");
        }
    }
}
