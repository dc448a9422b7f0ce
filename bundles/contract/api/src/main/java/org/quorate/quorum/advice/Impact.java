package org.quorate.quorum.advice;

import java.util.List;

/**
 * Describes the consequence of an action for the quorum.
 *
 * @param dangerous whether the action ends the quorum, or overrides a quorum device that votes for another partition
 * @param lines complete sentences for the operator; empty if there is nothing to report
 */
public record Impact(boolean dangerous, List<String> lines) {
    /** The impact of an action that needs no comment. */
    public static final Impact NONE = new Impact(false, List.of());

    /** Copies the list. */
    public Impact {
        lines = List.copyOf(lines);
    }
}
