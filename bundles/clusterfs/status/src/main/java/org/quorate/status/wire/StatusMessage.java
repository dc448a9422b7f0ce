package org.quorate.status.wire;

import org.quorate.status.log.LogEntry;

/** A message that a node broadcasts to the status group. */
public sealed interface StatusMessage {
    /** A value of the sender; an empty value removes the key. */
    record Value(String key, byte[] value) implements StatusMessage {}

    /** An entry for the cluster log. */
    record Log(LogEntry entry) implements StatusMessage {}
}
