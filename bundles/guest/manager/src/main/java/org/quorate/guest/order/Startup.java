package org.quorate.guest.order;

import java.time.Duration;
import java.util.HashMap;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The {@code startup} setting of a guest.
 *
 * @param order the group; {@link Long#MAX_VALUE} for a guest without one, which starts last
 * @param up the delay before the next guest starts
 * @param down the time that the guest has to shut down
 */
public record Startup(long order, Optional<Duration> up, Optional<Duration> down) {
    /** The values of a guest without the setting. */
    public static final Startup NONE = new Startup(Long.MAX_VALUE, Optional.empty(), Optional.empty());

    private static final Pattern PART = Pattern.compile("(?:(order|up|down)=)?([0-9]{1,9})");

    /** Parses {@code [order=]N,up=SECONDS,down=SECONDS}, where each part is optional. Returns empty if the text is invalid. */
    public static Optional<Startup> parse(String text) {
        var values = new HashMap<String, Long>();
        for (var item : text.split(",", -1)) {
            var part = PART.matcher(item.strip());
            if (item.isBlank()) {
                continue;
            }
            if (!part.matches()
                    || values.put(Objects.requireNonNullElse(part.group(1), "order"), Long.valueOf(part.group(2)))
                            != null) {
                return Optional.empty();
            }
        }
        return Optional.of(new Startup(
                values.getOrDefault("order", NONE.order),
                Optional.ofNullable(values.get("up")).map(Duration::ofSeconds),
                Optional.ofNullable(values.get("down")).map(Duration::ofSeconds)));
    }
}
