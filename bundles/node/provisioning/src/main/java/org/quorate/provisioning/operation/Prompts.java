package org.quorate.provisioning.operation;

import java.io.IOException;

/** Asks the operator for what a join request omits. */
public interface Prompts {
    /** Returns whether an operator can confirm a fingerprint. */
    boolean isInteractive();

    /** Returns whether the operator trusts the certificate of the server at this address. */
    boolean confirmFingerprint(String address, String fingerprint);

    /** Returns the password of {@code root@pam} on the host. */
    String password(String host) throws IOException;
}
