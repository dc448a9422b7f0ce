package org.quorate.access;

import java.time.Instant;

/**
 * A token to join with.
 *
 * @param text the secret itself
 * @param expires when it ends
 */
public record JoinToken(String text, Instant expires) {
    @Override
    public String toString() {
        return "token to join until " + expires;
    }
}
