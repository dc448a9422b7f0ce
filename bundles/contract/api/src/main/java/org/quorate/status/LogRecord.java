package org.quorate.status;

/**
 * An entry of the cluster log.
 *
 * @param uid unsigned sequence number within the writing process
 * @param timeSeconds unsigned seconds since the epoch, by the writing node's clock
 * @param priority 0 to 7, as in syslog
 * @param node node name
 * @param user the user who caused the event
 * @param tag program name
 * @param pid unsigned ID of the writing process
 */
public record LogRecord(
        int uid, int timeSeconds, int priority, String node, String user, String tag, int pid, String message) {}
