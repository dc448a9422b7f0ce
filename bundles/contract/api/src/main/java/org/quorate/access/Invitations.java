package org.quorate.access;

import java.time.Duration;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Invites nodes to join over the network. An OSGi service that is registered while this node accepts join requests;
 * thread safe.
 */
@ProviderType
public interface Invitations {
    /** The longest validity that the front ends accept: a week. */
    int MAX_MINUTES = 7 * 24 * 60;

    /**
     * Creates an invitation for one node.
     *
     * @throws AccessRefusedException if the token cannot be stored, for example without quorum
     */
    Invitation invite(Duration validity) throws AccessRefusedException, InterruptedException;
}
