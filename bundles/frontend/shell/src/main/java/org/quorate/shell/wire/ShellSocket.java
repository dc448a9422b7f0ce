package org.quorate.shell.wire;

import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.quorate.input.LimitedInput;

/** Where the shell of a node listens. */
public final class ShellSocket {
    /** In the folder {@code run} of the node. */
    public static final String NAME = "shell.sock";

    /** With a long path to the home the socket is elsewhere, and this file says where. */
    public static final String POINTER = NAME + ".path";

    private ShellSocket() {}

    /** To the node with that folder {@code run}. */
    public static FrameChannel connect(Path run) throws IOException {
        var pointer = run.resolve(POINTER);
        var socket = Files.exists(pointer) ? Path.of(LimitedInput.text(pointer).strip()) : run.resolve(NAME);
        return new FrameChannel(SocketChannel.open(UnixDomainSocketAddress.of(socket)));
    }
}
