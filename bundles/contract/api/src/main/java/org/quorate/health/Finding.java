package org.quorate.health;

import java.util.Objects;

/**
 * One thing that is wrong or at risk. The texts are plain text, and must not contain secrets. They should not contain a value that changes
 * all the time, such as an age in seconds, because each change is sent to all nodes.
 *
 * @param clusterWide whether all nodes can observe the same thing; equal cluster-wide findings are listed once, without a node
 * @param message the object and the problem, such as {@code link 1 to node3 is down}
 * @param remedy the operator's next step
 */
public record Finding(Severity severity, boolean clusterWide, String message, String remedy) {
    /** Rejects a missing severity and blank texts. */
    public Finding {
        Objects.requireNonNull(severity, "severity");
        if (message.isBlank() || remedy.isBlank()) {
            throw new IllegalArgumentException("a finding needs a message and a remedy");
        }
    }

    /** Returns a finding about the node that runs the check. */
    public static Finding ofNode(Severity severity, String message, String remedy) {
        return new Finding(severity, false, message, remedy);
    }

    /** Returns a finding that all nodes may report, such as an error in a replicated file. */
    public static Finding ofCluster(Severity severity, String message, String remedy) {
        return new Finding(severity, true, message, remedy);
    }
}
