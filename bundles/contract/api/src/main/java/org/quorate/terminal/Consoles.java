package org.quorate.terminal;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.osgi.annotation.versioning.ProviderType;
import org.quorate.access.Caller;

/** Locates the consoles of what runs on this node, such as guests. An OSGi service; thread safe. */
@ProviderType
public interface Consoles {
    /** How a program on this machine reaches a console. */
    sealed interface Endpoint {}

    /** A Unix domain socket, which serves one client at a time. */
    record Socket(Path path) implements Endpoint {}

    /** A program that needs a terminal. */
    record Program(List<String> command) implements Endpoint {}

    /**
     * Returns the endpoint of a console. A refusal is an {@code OperationException}.
     *
     * @param type the type of the console's owner, such as {@code qemu}
     * @param port a serial port; empty for the default console
     */
    Endpoint locate(Caller caller, String type, long id, Optional<String> port) throws InterruptedException;
}
