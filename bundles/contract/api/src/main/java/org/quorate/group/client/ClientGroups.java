package org.quorate.group.client;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.quorate.group.GroupMember;

/** Joins groups on behalf of other processes. A group's name has one character for each byte. Thread safe. */
public interface ClientGroups {
    /** Returns the ID of this node. */
    int nodeId();

    /** Returns all groups of the cluster with their members. Waits for the ring's thread. */
    SortedMap<String, List<GroupMember>> groups();

    /** Requests a membership; empty if this process has one, or is still leaving. Waits for the ring's thread. */
    Optional<ClientMembership> join(String group, int pid, ClientListener listener);

    /**
     * Reports the current ring, if there is one, and each later ring after its group changes. The listener runs on the ring's thread and
     * must not block.
     *
     * @return the action that ends the reports
     */
    Runnable watch(Consumer<RingChange> listener);
}
