package quorate.notifications.core;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.regex.Pattern;

/** The first lines of a list of any length, and the number of the others. */
public final class Excerpt {
    private static final int MAX_CHARS = 8000;
    private static final int MAX_LINE_CHARS = 600;
    private static final Pattern CONTROLS = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}]+");

    private String text = "";
    private int omitted;

    Excerpt() {}

    /** Replaces line breaks and other control characters with a space, and shortens the text. */
    public static String oneLine(String text, int maxChars) {
        var line = CONTROLS.matcher(text).replaceAll(" ").stripTrailing();
        return line.codePointCount(0, line.length()) <= maxChars
                ? line
                : line.substring(0, line.offsetByCodePoints(0, maxChars - 3)) + "...";
    }

    static String time(long millis) {
        return Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS).toString();
    }

    /** Returns a duration such as {@code 38 s} or {@code 4 min 5 s}. */
    static String duration(long millis) {
        long seconds = Math.max(1, (millis + 500) / 1000);
        return seconds < 120
                ? seconds + " s"
                : seconds / 60 + " min" + (seconds % 60 == 0 ? "" : " " + seconds % 60 + " s");
    }

    /** Adds a line, and returns whether it has fit. */
    boolean add(String line) {
        if (text.length() >= MAX_CHARS) {
            omitted++;
            return false;
        }
        text += oneLine(line, MAX_LINE_CHARS) + "\n";
        return true;
    }

    @Override
    public String toString() {
        return omitted == 0 ? text : text + "... and " + omitted + " more lines\n";
    }
}
