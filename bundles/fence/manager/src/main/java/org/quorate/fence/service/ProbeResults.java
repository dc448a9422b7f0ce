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
import org.quorate.fence.sequence.Switching;
import org.quorate.spi.fence.AgentAnswer;

/** What devices said when they were last asked from here. Whoever needs to know is told when one stops working, and when it works again. */
final class Looks {
    private final Map<Place, Look> looks = new ConcurrentHashMap<>();
    private final BiConsumer<Level, String> news;

    private record Place(String node, String device) {}

    Looks(BiConsumer<Level, String> news) {
        this.news = news;
    }

    Optional<Look> last(String node, String device) {
        return Optional.ofNullable(looks.get(new Place(node, device)));
    }

    void ask(String node, Call call, Duration patience) throws InterruptedException {
        var answer = call.power(patience);
        if (answer instanceof AgentAnswer.Power(boolean on)) {
            put(node, call.device(), on ? Power.ON : Power.OFF, "");
        } else {
            put(node, call.device(), Power.UNKNOWN, Switching.problem(answer));
        }
    }

    void put(String node, String device, Power power, String problem) {
        var before = looks.put(new Place(node, device), new Look(Instant.now(), power, problem));
        var known = before == null ? "" : before.problem();
        if (!problem.isEmpty() && !problem.equals(known)) {
            news.accept(Level.ERROR, "node " + node + " could not be fenced by " + device + ": " + problem);
        } else if (problem.isEmpty() && !known.isEmpty()) {
            news.accept(Level.INFO, "node " + node + " can be fenced by " + device + " again");
        }
    }
}
