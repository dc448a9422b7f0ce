package org.quorate.group.host;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.quorate.totem.frame.Frame;
import org.quorate.totem.frame.Join;
import org.quorate.totem.frame.Relayed;

/** Tracks the nodes that have announced their leave and have not tried to join since. Thread safe. */
final class LeaveNotices {
    private final Set<Integer> left = ConcurrentHashMap.newKeySet();

    /** Records a leave or a join, and ignores other frames. */
    void observe(Frame frame) {
        if ((frame instanceof Relayed relayed ? relayed.frame() : frame) instanceof Join join) {
            if (!join.isLeave()) {
                left.remove(join.originator());
            } else if (!join.failed().isEmpty()) {
                left.add(join.failed().getLast());
            }
        }
    }

    boolean hasLeft(int nodeId) {
        return left.contains(nodeId);
    }
}
