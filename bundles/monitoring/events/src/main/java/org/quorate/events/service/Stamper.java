package org.quorate.events.service;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import org.quorate.access.SecretMask;
import org.quorate.events.Event;
import org.quorate.events.Occurrence;

/** Turns occurrences into events of bounded size, without secrets. Not thread safe. */
final class Stamper {
    static final int MAX_TEXT_CHARS = 1000;
    private static final int MAX_KEY_CHARS = 64;
    private static final int MAX_FIELDS = 16;

    private final String node;
    private long clock;

    /** Continues after the logical clock of the last stored event. */
    Stamper(String node, long clock) {
        this.node = node;
        this.clock = clock;
    }

    Event stamp(Occurrence what, Instant now, long view) {
        clock = Math.max(clock + 1, now.toEpochMilli() * 1000);
        var data = new HashMap<String, Object>();
        what.data().entrySet().stream()
                .limit(MAX_FIELDS)
                .forEach(field -> data.put(
                        shortened(field.getKey(), MAX_KEY_CHARS),
                        field.getValue() instanceof String text
                                ? shortened(SecretMask.text(text), MAX_TEXT_CHARS)
                                : field.getValue()));
        var bounded = new Occurrence(
                what.type(),
                what.severity(),
                shortened(SecretMask.text(what.message()), MAX_TEXT_CHARS),
                shortened(what.actor(), MAX_TEXT_CHARS),
                shortened(SecretMask.text(what.reason()), MAX_TEXT_CHARS),
                shortened(what.cause(), MAX_TEXT_CHARS),
                data);
        var id = node + "-" + Long.toString(clock, Character.MAX_RADIX);
        return new Event(id, now.truncatedTo(ChronoUnit.MILLIS), clock, view, node, bounded);
    }

    private static String shortened(String text, int maxChars) {
        if (text.length() <= maxChars) {
            return text;
        }
        int end = maxChars - 3;
        return text.substring(0, Character.isLowSurrogate(text.charAt(end)) ? end - 1 : end) + "...";
    }
}
