package org.quorate.access;

import java.time.Instant;

/**
 * A join token.
 *
 * @param text the secret
 * @param expires expiry time
 */
public record JoinToken(String text, Instant expires) {
    @Override
    public String toString() {
        return "join token valid until " + expires;
    }
}
