package org.quorate.spi.access;

import org.osgi.annotation.versioning.ConsumerType;
import org.quorate.access.Realm;

/**
 * Checks passwords for realms of one or more types. Register it as a service with the property {@value #TYPE}. It is
 * not called for users who are missing from {@code user.cfg} or whose password is stored in the cluster file system.
 */
@ConsumerType
@FunctionalInterface
public interface RealmPasswords {
    /** Service property that lists the supported realm types. */
    String TYPE = "realm.type";

    /** Realm property that holds the bind password: the content of {@code priv/realm/NAME.pw}. */
    String SECRET = "bind_password";

    /**
     * Returns whether the password is correct. Must be thread safe and should return within ten seconds. Of several
     * services for a type, only the one with the highest ranking is called.
     *
     * @param user user name without the realm
     * @throws RealmException if the realm is currently unavailable
     */
    boolean isRight(Realm realm, String user, String password) throws RealmException, InterruptedException;
}
