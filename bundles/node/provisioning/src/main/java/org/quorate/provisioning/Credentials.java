package org.quorate.provisioning;

/**
 * Authenticates a joining node to the cluster.
 *
 * @param secret the token or password; empty for the other methods
 */
public record Credentials(Method method, String secret) {
    /** The source of the authorization to join. */
    public enum Method {
        /** A join token from {@code pvecm token}. */
        TOKEN,
        /** The password of {@code root@pam}. */
        PASSWORD,
        /** The same password, requested from the operator once the server is identified. */
        PROMPT,
        /** A join token that is fetched over SSH as root. */
        SSH
    }

    /** Omits the secret. */
    @Override
    public String toString() {
        return "Credentials[" + method + "]";
    }
}
