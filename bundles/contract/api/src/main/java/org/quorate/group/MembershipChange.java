package org.quorate.group;

import java.util.List;

/**
 * Describes a change of a group's membership.
 *
 * @param members all members after the change, in ascending order
 * @param left processes that left, each with the reason
 * @param joined processes that joined, each with the reason
 */
public record MembershipChange(List<GroupMember> members, List<Change> left, List<Change> joined) {

    /** Names a process that joined or left, and the reason. */
    public record Change(GroupMember member, Reason reason) {}

    /** Classifies why a process joined or left. The codes are those of CPG. */
    public enum Reason {
        /** The process joined. */
        JOIN(1),
        /** The process left. */
        LEAVE(2),
        /** Its node left the ring. */
        NODE_DOWN(3),
        /** Its node joined the ring. */
        NODE_UP(4),
        /** The process exited without leaving. */
        PROCESS_DOWN(5);

        private final int code;

        Reason(int code) {
            this.code = code;
        }

        /** Returns the code used on the wire and in {@code cpg.h}. */
        public int code() {
            return code;
        }
    }
}
