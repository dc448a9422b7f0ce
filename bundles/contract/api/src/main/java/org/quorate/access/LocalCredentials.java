package org.quorate.access;

import org.osgi.annotation.versioning.ProviderType;

/**
 * Verifies the short-lived credentials that a node's shell issues to {@code pvesh} and {@code pveum}. Whoever can use that shell already
 * controls the cluster, so a credential stands for {@code root@pam} without a password or second factor. An OSGi service; thread safe.
 */
@ProviderType
public interface LocalCredentials {
    /** Prefix of every credential, which is the whole value of the header {@code Authorization}. */
    String PREFIX = "QuorateLocal ";

    /**
     * Returns {@code root@pam}, even if that account is disabled.
     *
     * @param modifies whether the request may change something
     * @throws AccessRefusedException if the credential is invalid, has expired, or was issued only for reading
     */
    Caller verify(String credential, boolean modifies) throws AccessRefusedException;
}
