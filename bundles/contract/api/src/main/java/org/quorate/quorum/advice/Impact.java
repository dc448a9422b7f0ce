package org.quorate.quorum.advice;

import java.util.List;

/**
 * Describes the consequence of an action for the quorum.
 *
 * @param dangerous whether the action ends the quorum, or overrides a quorum device that votes for another partition
 * @param lines complete sentences for the operator; empty if there is nothing to report
 * @param refusal why the action itself would be refused; empty if it would not
 */
public record Impact(boolean dangerous, List<String> lines, String refusal) {
    /** The impact of an action that needs no comment. */
    public static final Impact NONE = new Impact(false, List.of());

    /** Copies the list. */
    public Impact {
        lines = List.copyOf(lines);
    }

    /** Creates the impact of an action that would be accepted. */
    public Impact(boolean dangerous, List<String> lines) {
        this(dangerous, lines, "");
    }

    /** Returns the impact of an action that would be refused, and therefore changes nothing. */
    public static Impact refused(String reason) {
        return new Impact(false, List.of(), reason);
    }
}
