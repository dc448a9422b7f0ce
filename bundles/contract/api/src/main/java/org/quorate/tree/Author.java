package org.quorate.tree;

import java.util.Optional;

/**
 * The user and the reason of a change. Bind {@link #CURRENT} around the call to record them in this node's history.
 * Other nodes learn only the id of this node.
 *
 * @param user a user name, such as {@code root@pam}
 * @param reason free text; may be empty
 */
public record Author(String user, String reason) {
    /** The author of the changes that the calling thread requests. */
    public static final ScopedValue<Author> CURRENT = ScopedValue.newInstance();

    /** Returns the author that is bound on this thread, if any. */
    public static Optional<Author> current() {
        return CURRENT.isBound() ? Optional.of(CURRENT.get()) : Optional.empty();
    }
}
