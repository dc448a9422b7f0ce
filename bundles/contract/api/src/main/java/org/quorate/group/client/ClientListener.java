package org.quorate.group.client;

import java.nio.ByteBuffer;
import org.quorate.group.GroupMember;
import org.quorate.group.MembershipChange;

/** Receives the events of a membership in ring order. Called on the ring's thread, so it must not block. */
public interface ClientListener {
    /** Receives a whole message, which is valid only during the call. */
    void delivered(GroupMember sender, ByteBuffer message);

    /** Reports a change of the group. The first one lists this process as joined. */
    void changed(MembershipChange change);

    /** Reports that a batch of events is complete. */
    void flush();
}
