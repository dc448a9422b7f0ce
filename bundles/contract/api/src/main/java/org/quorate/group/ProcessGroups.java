package org.quorate.group;

import org.osgi.annotation.versioning.ProviderType;

/** Provides process groups over the ring of this node. */
@ProviderType
public interface ProcessGroups {
    /** Maximum length of a group name, in UTF-8 bytes. */
    int MAX_NAME_BYTES = 127;

    /**
     * Requests to join a group. The membership takes effect when {@link GroupListener#membershipChanged} lists this
     * process. The group is closed when the bundle that contains the listener's class stops.
     *
     * @param group the name exactly as sent on the wire. C programs often include the terminating NUL; to join their
     *     groups, include it here too.
     * @throws IllegalArgumentException if the name is empty or too long, or this process is already a member
     */
    ProcessGroup join(String group, GroupListener listener);
}
