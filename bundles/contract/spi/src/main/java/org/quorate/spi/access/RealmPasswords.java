package org.quorate.spi.access;

import org.osgi.annotation.versioning.ConsumerType;
import org.quorate.access.Realm;

/**
 * Knows the passwords of users whose realm is of a type: a service with the property {@value #TYPE}, one type or several. Who is no user in
 * {@code user.cfg}, or has a password in the tree, is not asked for here.
 */
@ConsumerType
@FunctionalInterface
public interface RealmPasswords {
    /** Name of the property. */
    String TYPE = "realm.type";

    /** Property of the realm with which it may be asked: the content of {@code priv/realm/NAME.pw}. */
    String SECRET = "bind_password";

    /**
     * Whether a password is a user's. Called on the thread of whoever logs in, which waits; it should take ten seconds at most.
     *
     * @param user without the realm
     * @throws RealmException if nobody can be asked now
     */
    boolean isRight(Realm realm, String user, String password) throws RealmException, InterruptedException;
}
