package org.quorate.status;

import java.util.List;
import java.util.Optional;
import org.osgi.annotation.versioning.ProviderType;

/** The cluster log. All nodes write to it, and each keeps the newest 128 KiB. */
@ProviderType
public interface ClusterLog {
    /** Informational priority, syslog's {@code LOG_INFO}. */
    int INFO = 6;

    /** Error priority, syslog's {@code LOG_ERR}. */
    int ERROR = 3;

    /**
     * Adds an entry with this node's name, the current time and this process's ID. An oversized entry is truncated.
     *
     * @param priority 0 to 7, as in syslog
     * @param user the user who caused the event, such as {@code root@pam}
     * @param tag program name
     */
    void log(int priority, String user, String tag, String message);

    /** Adds an entry on behalf of another process of this machine. */
    default void log(int priority, String user, String tag, int pid, String message) {
        log(priority, user, tag, message);
    }

    /**
     * Returns entries, newest first.
     *
     * @param max maximum number of entries
     * @param user returns only this user's entries; if empty, all entries
     */
    List<LogRecord> newest(int max, Optional<String> user);
}
