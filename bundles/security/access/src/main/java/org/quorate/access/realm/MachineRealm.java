package org.quorate.access.realm;

import org.quorate.access.Realm;
import org.quorate.spi.access.RealmException;
import org.quorate.spi.access.RealmPasswords;

/** The accounts of this machine, whose rules can depend on the client's address. User names have no realm. Thread safe. */
public interface MachineRealm extends RealmPasswords {
    /**
     * Returns whether the password is correct and the account may log in now.
     *
     * @param from the client's IP address; any other text means that it is unknown
     */
    boolean authenticates(String user, String password, String from) throws RealmException, InterruptedException;

    /** Returns whether a user whose password the cluster has verified may log in now. A user without an account may. */
    boolean admits(String user, String from) throws RealmException, InterruptedException;

    @Override
    default boolean isRight(Realm realm, String user, String password) throws RealmException, InterruptedException {
        return authenticates(user, password, "");
    }
}
