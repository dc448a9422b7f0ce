package org.quorate.group;

import java.nio.ByteBuffer;
import org.osgi.annotation.versioning.ConsumerType;

/** Receives the events of a group in ring order, on the delivery thread of the joined process. */
@ConsumerType
public interface GroupListener {
    /**
     * Receives a message, which may have been sent by this process.
     *
     * @param message little endian, read-only, valid only during the call
     */
    void delivered(GroupMember sender, ByteBuffer message);

    /**
     * Offers a message for immediate processing while the delivery thread is idle, which avoids waking that thread.
     *
     * <p>A provider may call this on the thread that holds the token. The method must return within microseconds and
     * must not block; otherwise the whole cluster stalls. A declined message and the messages queued after it are
     * {@linkplain #delivered delivered} normally.
     *
     * @param message little endian, read-only, valid only during the call
     * @return whether the listener consumed the message
     * @deprecated A scheduling hint for the built-in bundles. Plugins use {@link #delivered}.
     */
    @Deprecated(since = "0.2.0")
    default boolean take(GroupMember sender, ByteBuffer message) {
        return false;
    }

    /** Reports a change of the group's membership. The first call reports the membership that includes this process. */
    void membershipChanged(MembershipChange change);

    /**
     * Reports that the process was removed from the group without asking to leave: the provider is stopping, or the
     * listener was too slow.
     */
    void expelled(String reason);
}
