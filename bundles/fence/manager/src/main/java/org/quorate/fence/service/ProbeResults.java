package org.quorate.fence.service;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.quorate.fence.FencePath.Look;
import org.quorate.fence.FencePath.Power;
import org.quorate.fence.sequence.PowerSequence;
import org.quorate.spi.fence.AgentAnswer;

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

    void ask(String node, Call call, Duration timeout) throws InterruptedException {
        var answer = call.power(timeout);
        if (answer instanceof AgentAnswer.Power(boolean on)) {
            put(node, call.device(), on ? Power.ON : Power.OFF, "");
        } else {
            put(node, call.device(), Power.UNKNOWN, PowerSequence.problem(answer));
        }
    }

    void put(String node, String device, Power power, String problem) {
        var before = probes.put(new Place(node, device), new Look(Instant.now(), power, problem));
        var known = before == null ? "" : before.problem();
        if (!problem.isEmpty() && !problem.equals(known)) {
            listener.accept(Level.ERROR, "device " + device + " is unable to fence node " + node + ": " + problem);
        } else if (problem.isEmpty() && !known.isEmpty()) {
            listener.accept(Level.INFO, "node " + node + " can be fenced by " + device + " again");
        }
    }
}
