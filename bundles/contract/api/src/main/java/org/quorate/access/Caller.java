package org.quorate.access;

import java.security.Principal;
import org.osgi.annotation.versioning.ProviderType;

/** An authenticated caller. Its name is the ID of the user or API token. */
@ProviderType
public interface Caller extends Principal {
    /** Returns whether the caller is {@code root@pam}, which has every privilege, or its token with {@code root-access} and without {@code privsep}. */
    boolean isRoot();

    /**
     * Returns whether the ACL granted the privilege when the caller was identified; see
     * {@link AccessControl#revalidate}. For an API token, {@code Permissions.Modify} on {@code /} also needs the grant {@code root-access}.
     *
     * @param privilege for example {@code Sys.Audit}
     * @param path ACL path, for example {@code /} or {@code /nodes/n1}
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
