package org.quorate.provisioning.operation;

import java.io.IOException;

/** Asks the operator for what a join request omits. */
public interface Prompts {
    /** Shows the fingerprint of the server at this address, and returns whether the operator trusts it. */
    boolean confirmFingerprint(String address, String fingerprint) throws IOException;

    /** Returns the password of {@code root@pam} on the host. */
    String password(String host) throws IOException;
}
