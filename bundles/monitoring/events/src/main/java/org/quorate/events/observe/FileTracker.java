package org.quorate.events.observe;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.events.EventTypes;
import org.quorate.events.Occurrence;
import org.quorate.events.Severity;

/**
 * Derives events from the contents of configuration files. Only other bytes are a change: inodes, versions and content stamps also differ after
 * the cluster file system was loaded again, or was replaced by the copy of another node. Not thread safe.
 */
public final class FileTracker {
    private static final Pattern VERSION = Pattern.compile("(?m)^\\s*config_version\\s*:\\s*(\\d+)");

    private final Map<String, Optional<byte[]>> contents = new HashMap<>();

    /**
     * Returns the event if a file differs from the last call. The first call for a path returns none.
     *
     * @param content empty if the file is known not to exist; do not call this for a file that cannot be read
     */
    public Optional<Occurrence> observe(String path, Optional<byte[]> content) {
        var before = contents.put(path, content);
        if (before == null || Arrays.equals(before.orElse(null), content.orElse(null))) {
            return Optional.empty();
        }
        var what = Occurrence.of(
                        EventTypes.CONFIG_COMMITTED,
                        Severity.INFO,
                        path + (content.isPresent() ? " was changed" : " was deleted"))
                .with("path", path);
        return Optional.of(content.filter(_ -> path.equals("corosync.conf"))
                .map(bytes -> VERSION.matcher(new String(bytes, UTF_8)))
                .filter(Matcher::find)
                .map(match -> what.with("version", match.group(1)))
                .orElse(what));
    }
}
