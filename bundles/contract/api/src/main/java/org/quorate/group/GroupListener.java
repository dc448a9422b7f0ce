package org.quorate.group;

import java.nio.ByteBuffer;
import org.osgi.annotation.versioning.ConsumerType;

/** Receives what happens in a group, in ring order, on the delivery thread of the joined process. */
@ConsumerType
public interface GroupListener {
    /**
     * A message, possibly our own.
     *
     * @param message little endian, read-only, valid only during the call
     */
    void delivered(GroupMember sender, ByteBuffer message);

    /**
     * Offers a message before it is delivered, while the delivery thread has nothing to do; taking it saves waking that thread.
     * A provider may call this on the thread that carries the token, so it must take microseconds and wait for nobody, or the
     * cluster waits with it. What is not taken is {@linkplain #delivered delivered}, and all that comes behind it.
     *
     * @param message little endian, read-only, valid only during the call
     * @return whether the message is dealt with
     */
    default boolean take(GroupMember sender, ByteBuffer message) {
        return false;
    }

    /** The group has other members now. The first call is the one that contains ourselves. */
    void membershipChanged(MembershipChange change);

    /** The process is out of the group without having asked for it: the provider is going, or the listener was too slow. */
    void expelled(String reason);
}
