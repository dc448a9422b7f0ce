package quorate.notifications.core;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.events.Timeline;

/** Lists events after their causes, each once, and indented by the number of its causes. */
public final class Chain {
    private final Map<String, Integer> depths = new TreeMap<>();
    private final Excerpt lines = new Excerpt();

    Chain() {}

    /** Returns the text for all entries of a timeline; empty if it has none. */
    public static String of(Timeline timeline) {
        var chain = new Chain();
        var known = index(timeline);
        timeline.entries().forEach(entry -> chain.add(entry, known));
        return timeline.entries().isEmpty() ? "" : chain.toString();
    }

    static Map<String, Timeline.Entry> index(Timeline timeline) {
        var known = new HashMap<String, Timeline.Entry>();
        Stream.concat(timeline.causes().stream(), timeline.entries().stream())
                .forEach(entry -> known.put(entry.event().id(), entry));
        return known;
    }

    /** Returns an event after its known causes. */
    static List<Timeline.Entry> causes(Timeline.Entry effect, Map<String, Timeline.Entry> known) {
        var found = new LinkedHashSet<Timeline.Entry>();
        var next = effect;
        while (next != null && found.add(next)) {
            next = known.get(next.event().what().cause());
        }
        return List.copyOf(found.reversed());
    }

    void add(Timeline.Entry effect, Map<String, Timeline.Entry> known) {
        causes(effect, known).reversed().stream()
                .takeWhile(entry -> !contains(entry.event().id()))
                .toList()
                .reversed()
                .forEach(this::append);
    }

    private void append(Timeline.Entry entry) {
        var event = entry.event();
        var what = event.what();
        int depth = depths.getOrDefault(what.cause(), -1) + 1;
        var line = Excerpt.time(entry.time().toEpochMilli()) + (depth == 0 ? "  " : "  ".repeat(depth) + "-> ")
                + event.type() + " on " + event.node() + ": " + what.message()
                + (what.reason().isEmpty() ? "" : " (" + what.reason() + ")")
                + (what.actor().isEmpty() ? "" : ", requested by " + what.actor());
        if (lines.add(line)) {
            depths.put(event.id(), depth);
        }
    }

    boolean contains(String eventId) {
        return depths.containsKey(eventId);
    }

    @Override
    public String toString() {
        return "Chain of causes:\n" + lines;
    }
}
