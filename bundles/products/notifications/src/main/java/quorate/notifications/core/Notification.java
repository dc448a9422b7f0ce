package quorate.notifications.core;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;

/**
 * A message for operators, in plain text.
 *
 * @param id stays the same in every attempt to deliver it
 * @param time in milliseconds since the epoch
 * @param topics at least one, the most severe first
 */
public record Notification(String id, long time, String title, String text, List<Topic> topics) {
    /** Creates a notification whose id is derived from a text that no other notification has. */
    public static Notification of(String unique, long time, String title, String text, Collection<Topic> topics) {
        return new Notification(
                idOf(unique),
                time,
                Excerpt.oneLine(title, 160),
                text,
                topics.stream()
                        .distinct()
                        .sorted(Comparator.comparing(Topic::severity).reversed())
                        .toList());
    }

    static String idOf(String unique) {
        return UUID.nameUUIDFromBytes(unique.getBytes(UTF_8)).toString();
    }

    /** Returns the most severe topic. */
    public Topic topic() {
        return topics.getFirst();
    }

    /** Returns a copy whose title begins with the name of the cluster. */
    public Notification from(String cluster) {
        return new Notification(id, time, "[" + Excerpt.oneLine(cluster, 64) + "] " + title, text, topics);
    }
}
