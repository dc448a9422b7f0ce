package org.quorate.guest.qemu;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Starts the scripts that outlive the node, and undo a step of a snapshot if the node dies or stalls. */
final class Guard {
    private static final Program PERL = new Program("perl", "perl-base");

    private Guard() {}

    /**
     * Starts {@code ACTION.pl}, and then creates the marker. The script acts when its standard input closes, unless the marker is gone.
     *
     * @param sockets the arguments before the marker
     */
    static Process start(String action, Path marker, Path... sockets) throws IOException {
        var arguments = new ArrayList<>(List.of("-e"));
        try (var input = Objects.requireNonNull(Guard.class.getResourceAsStream(action + ".pl"))) {
            arguments.add(new String(input.readAllBytes(), UTF_8));
        }
        for (var socket : sockets) {
            arguments.add(socket.toString());
        }
        arguments.add(marker.toString());
        var process = PERL.prepare(arguments)
                .input(Redirect.PIPE)
                .inScope(action, "machine.slice")
                .start();
        try (var output = process.getInputStream()) {
            if (output.read() != '\n') {
                throw new IOException(
                        "perl cannot run the guard that would " + action + " the guest; check the package perl-base");
            }
            Files.writeString(marker, "");
            return process;
        } catch (IOException e) {
            process.destroyForcibly();
            throw e;
        }
    }
}
