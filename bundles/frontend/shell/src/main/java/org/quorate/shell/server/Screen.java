package org.quorate.shell.server;

import java.util.Set;
import java.util.function.IntSupplier;
import org.quorate.shell.wire.ClientTrait;
import org.quorate.shell.wire.Hello;

/**
 * The terminal that shows the output of a session.
 *
 * @param columns returns the current width
 * @param escapes whether the terminal understands escape sequences
 */
record Screen(IntSupplier columns, boolean escapes, boolean color) {
    static Screen of(Hello hello, Set<ClientTrait> traits, IntSupplier columns) {
        boolean escapes = !hello.term().isEmpty() && !hello.term().startsWith("dumb");
        return new Screen(columns, escapes, escapes && !traits.contains(ClientTrait.NO_COLOR));
    }
}
