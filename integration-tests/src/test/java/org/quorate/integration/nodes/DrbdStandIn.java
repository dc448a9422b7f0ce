package org.quorate.integration.nodes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.quorate.integration.corosync.Command;

/**
 * DRBD for the nodes {@code n1} and {@code n2} without the kernel module; {@code src/test/drbd/stand-in} describes the limits.
 *
 * <pre>{@code
 * var drbd = new DrbdStandIn(directory, machines.home(1), machines.home(2));
 * machines.shell(node, DrbdStandIn.ENABLE); // on each node
 * drbd.splitBrain();                        // drbd:status shows it within 5 s
 * drbd.startGuest(2, 100);                  // drbd:resolve r0 --keep n1 is refused until stopGuest(2)
 * }</pre>
 */
final class DrbdStandIn implements DrbdPair {
    /** The shell command that points a node to the directory {@code drbd} in its home. */
    static final String ENABLE = "settings:set org.quorate.storage.drbd root drbd";

    private static final String PROGRAM = "src/test/drbd/stand-in";

    private final String state;
    private final List<Path> roots;

    DrbdStandIn(Path directory, Path firstHome, Path secondHome) {
        Requires.programs("/usr/bin/python3");
        state = directory.resolve("drbd-state").toString();
        roots = List.of(firstHome.resolve("drbd"), secondHome.resolve("drbd"));
        Command.of(PROGRAM, "create", state, "n1=" + roots.getFirst(), "n2=" + roots.getLast())
                .output();
    }

    @Override
    public Command.Answer run(int node, String command) {
        var words = new ArrayList<>(List.of(command.split(" ")));
        words.set(0, roots.get(node - 1).resolve("usr/sbin/" + words.getFirst()).toString());
        return new Command(words).run();
    }

    @Override
    public void link(boolean up) {
        Command.of(PROGRAM, "link", state, up ? "up" : "down").output();
    }

    /** Interrupts the link, which leaves two primaries diverged and StandAlone. */
    void splitBrain() {
        link(false);
        link(true);
    }

    @Override
    public void startGuest(int node, int id) throws IOException {
        var process = process(node);
        Files.createDirectories(process.resolve("fd"));
        Files.writeString(process.resolve("comm"), "kvm\n");
        Files.writeString(process.resolve("cmdline"), "kvm\0-qmp\0none\0-pidfile\0/run/qemu-server/" + id + ".pid\0");
        Files.createSymbolicLink(process.resolve("fd/3"), Path.of("/dev/drbd0"));
    }

    @Override
    public void stopGuest(int node) throws IOException {
        Files.delete(process(node).resolve("fd/3"));
    }

    private Path process(int node) {
        return roots.get(node - 1).resolve("proc/4242");
    }

    /** Returns the changing commands so far, such as {@code n2: drbdadm secondary r0}. */
    List<String> changes() throws IOException {
        return Files.readAllLines(Path.of(state + ".log"));
    }
}
