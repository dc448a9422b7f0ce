package org.quorate.access;

import java.security.Principal;
import org.osgi.annotation.versioning.ProviderType;

/** Somebody who is known; the name is that of the user, or of the token. */
@ProviderType
public interface Caller extends Principal {
    /** Whether it is {@code root@pam}, who may do everything. */
    boolean isRoot();

    /**
     * Returns whether the ACL granted the privilege when the caller was identified; see {@link AccessControl#revalidate}.
     *
     * @param privilege {@code Sys.Audit}
     * @param path {@code /}, {@code /nodes/n1}
     */
    boolean may(String privilege, String path);

    /**
     * Returns whether the caller is {@code root@pam} or has {@code Permissions.Modify} on {@code /}, with which it can grant itself every
     * privilege. Anything that runs a program of the caller's choice on a node must require this.
     */
    default boolean isRootEquivalent() {
        return isRoot() || may("Permissions.Modify", "/");
    }
}
