package org.quorate.conditions.service;

import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.group.GroupListener;
import org.quorate.group.GroupMember;
import org.quorate.group.MembershipChange;
import org.quorate.group.ProcessGroup;
import org.quorate.group.ProcessGroups;

/** The nodes that want to lead: the members of a process group in which nothing is sent. Thread safe. */
final class Candidates implements GroupListener {
    private static final String GROUP = "quorate-leader";

    private final ProcessGroups groups;
    private @Nullable ProcessGroup group;
    private boolean closed;
    private volatile List<Integer> nodes = List.of();
    private volatile boolean expelled;

    Candidates(ProcessGroups groups) {
        this.groups = groups;
    }

    /** Joins or leaves the group. */
    synchronized void announce(boolean candidate) {
        if (group != null && (!candidate || expelled)) {
            group.close();
            group = null;
            nodes = List.of();
        }
        if (group == null && candidate && !closed) {
            expelled = false;
            group = groups.join(GROUP, this);
        }
    }

    synchronized boolean isAnnounced() {
        return group != null;
    }

    /** Leaves the group permanently. */
    synchronized void close() {
        closed = true;
        announce(false);
    }

    /** Returns the candidates; empty while this node is not one of them. */
    List<Integer> nodes() {
        return nodes;
    }

    @Override
    public void membershipChanged(MembershipChange change) {
        nodes = change.members().stream().map(GroupMember::nodeId).toList();
    }

    @Override
    public void expelled(String reason) {
        nodes = List.of();
        expelled = true;
    }

    @Override
    public void delivered(GroupMember sender, ByteBuffer message) {
        // This release sends no messages.
    }
}
