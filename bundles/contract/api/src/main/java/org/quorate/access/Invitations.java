package org.quorate.access;

import java.time.Duration;
import org.osgi.annotation.versioning.ProviderType;

/** Lets machines join over the network. A service that is there while this node listens for them; thread safe. */
@ProviderType
public interface Invitations {
    /**
     * Invites one machine.
     *
     * @throws AccessRefusedException if no token can be kept, without quorum for instance
     */
    Invitation invite(Duration validity) throws AccessRefusedException, InterruptedException;
}
