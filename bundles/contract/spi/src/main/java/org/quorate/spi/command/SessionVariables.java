package org.quorate.spi.command;

/** Names of the variables that the shell sets in every Gogo session. */
public final class SessionVariables {
    /** The user of the session, with realm, for example {@code root@pam}. */
    public static final String USER = ".quorate.user";

    private SessionVariables() {}
}
