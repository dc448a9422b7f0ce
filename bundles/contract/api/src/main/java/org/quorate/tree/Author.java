package org.quorate.tree;

import java.util.Optional;

/**
 * Who asks for a change, and why. Bound around the call that asks for it, it goes into the history of this node; to the
 * other nodes the group carries the node alone.
 *
 * @param user a name, as {@code root@pam}
 * @param reason in words; empty if there is none but the wish
 */
public record Author(String user, String reason) {
    /** Of the calling thread. */
    public static final ScopedValue<Author> CURRENT = ScopedValue.newInstance();

    /** Who is asking now, if that is known. */
    public static Optional<Author> current() {
        return CURRENT.isBound() ? Optional.of(CURRENT.get()) : Optional.empty();
    }
}
