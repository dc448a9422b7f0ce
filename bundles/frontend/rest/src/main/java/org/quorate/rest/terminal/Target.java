package org.quorate.rest.terminal;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;
import org.quorate.access.Caller;
import org.quorate.terminal.TerminalChannel;

/**
 * What a terminal connects to.
 *
 * @param name for messages, such as {@code the system shell}
 * @param endOfOutput the reason to report when the other side closes the channel
 * @param admits checks the privileges, at the start and throughout the session
 * @param port the socket of a serial port, which serves only one terminal at a time
 */
record Target(String name, String endOfOutput, Predicate<Caller> admits, Optional<Path> port, Connector connector) {
    /** Starts the program, or connects to the port. */
    interface Connector {
        TerminalChannel connect() throws IOException;
    }
}
