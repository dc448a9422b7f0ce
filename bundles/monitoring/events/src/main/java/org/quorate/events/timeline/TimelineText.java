package org.quorate.events.timeline;

import java.time.Duration;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.events.Occurrence;
import org.quorate.events.Severity;
import org.quorate.events.Timeline;
import org.quorate.spi.command.Table;

/** Formats a timeline for a terminal: the events, the chains of causes, and notes about missing events. */
public final class TimelineText {
    private static final Duration NOTABLE_OFFSET = Duration.ofSeconds(1);
    private static final int MAX_DEPTH = 32;

    private final Timeline timeline;
    private final DateTimeFormatter time;
    private final Map<String, List<Timeline.Entry>> effects = new HashMap<>();
    private final StringBuilder text = new StringBuilder();

    private TimelineText(Timeline timeline, ZoneId zone) {
        this.timeline = timeline;
        this.time = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSS", Locale.ROOT)
                .withZone(zone);
    }

    /** Returns the text, with times in the given zone. {@code types} are those that the query selected. */
    public static String of(Timeline timeline, Set<String> types, ZoneId zone) {
        var format = new TimelineText(timeline, zone);
        format.events();
        format.chains();
        format.notes(types);
        return format.text.toString();
    }

    private void events() {
        if (timeline.entries().isEmpty()) {
            text.append("No events match.\n");
            return;
        }
        var table = new Table("TIME", "NODE", "SEVERITY", "EVENT", "MESSAGE");
        for (var entry : timeline.entries()) {
            var event = entry.event();
            var severity = event.what().severity().name().toLowerCase(Locale.ROOT);
            table.row(
                    time.format(entry.time()),
                    Table.printable(event.node()),
                    severity,
                    event.type(),
                    message(event.what()));
        }
        text.append(table);
    }

    private static String message(Occurrence what) {
        return Table.printable(what.message()
                + (what.reason().isEmpty() ? "" : ": " + what.reason())
                + (what.actor().isEmpty() ? "" : " (" + what.actor() + ")"));
    }

    /** Shows the chains that have three or more steps, or end in a problem. */
    private void chains() {
        var all = Stream.concat(timeline.causes().stream(), timeline.entries().stream())
                .toList();
        var ids = all.stream().map(entry -> entry.event().id()).collect(Collectors.toSet());
        all.forEach(entry -> effects.computeIfAbsent(entry.event().what().cause(), _ -> new ArrayList<>())
                .add(entry));
        for (var root : all) {
            if (!ids.contains(root.event().what().cause())
                    && effects(root).stream()
                            .anyMatch(effect -> effect.event().what().severity() != Severity.INFO
                                    || !effects(effect).isEmpty())) {
                text.append("\nChain of causes:\n");
                chain(root, 0);
            }
        }
    }

    private List<Timeline.Entry> effects(Timeline.Entry cause) {
        return effects.getOrDefault(cause.event().id(), List.of());
    }

    private void chain(Timeline.Entry entry, int depth) {
        var event = entry.event();
        text.append(time.format(entry.time()))
                .append("  ")
                .append(depth == 0 ? "" : "  ".repeat(depth - 1) + "-> ")
                .append(event.type() + " on " + Table.printable(event.node()) + ": " + message(event.what()))
                .append('\n');
        if (depth < MAX_DEPTH) {
            effects(entry).forEach(effect -> chain(effect, depth + 1));
        }
    }

    private void notes(Set<String> types) {
        var notes = new ArrayList<String>();
        types.stream()
                .sorted()
                .filter(type -> timeline.entries().stream()
                        .noneMatch(
                                entry -> KnownTypes.selects(type, entry.event().type())))
                .forEach(type -> KnownTypes.note(type).ifPresent(notes::add));
        if (timeline.truncated()) {
            notes.add("Older events are not shown; raise --limit or use --until.");
        }
        for (var source : timeline.sources()) {
            if (!source.problem().isEmpty()) {
                notes.add((source.answered() ? "Incomplete events from " : "No events from ") + source.node() + ": "
                        + source.problem() + ".");
            }
            if (source.offset().abs().compareTo(NOTABLE_OFFSET) >= 0) {
                notes.add("The clock of " + source.node() + " is "
                        + source.offset().abs().toSeconds() + " s "
                        + (source.offset().isNegative() ? "behind" : "ahead")
                        + "; its times are corrected by that amount.");
            }
        }
        if (!notes.isEmpty()) {
            text.append('\n');
            notes.forEach(note -> text.append(Table.printable(note)).append('\n'));
        }
    }
}
