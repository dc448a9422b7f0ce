package org.quorate.guest.qemu;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import org.quorate.guest.qemu.config.Host.Tap;
import org.quorate.guest.qemu.config.Nic;

/** Connects VMs to bridges. QEMU creates the taps, so the kernel removes them when it exits for any reason. Thread safe. */
final class Taps {
    private static final int LIST_ATTEMPTS = 20;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final int node;

    /** Keeps two VMs from creating the same VLAN bridge. */
    private final ReentrantLock lock = new ReentrantLock();

    Taps(int node) {
        this.node = node;
    }

    /** Checks the bridges, and returns the tap for the key of each NIC. */
    Map<String, Tap> choose(long guest, List<Nic> nics) throws IOException, InterruptedException {
        var taps = new HashMap<String, Tap>();
        if (!nics.isEmpty()) {
            var links = links();
            for (var nic : nics) {
                taps.put(nic.key(), links.tap(guest, nic, node));
            }
        }
        return taps;
    }

    void connect(Nic nic, Tap tap) throws IOException, InterruptedException {
        lock.lockInterruptibly();
        try {
            for (var command : links().connect(nic, tap)) {
                run(nic, command);
            }
        } finally {
            lock.unlock();
        }
    }

    private static void run(Nic nic, Links.Command command) throws IOException, InterruptedException {
        try {
            command.program().run(command.arguments(), TIMEOUT);
        } catch (IOException e) {
            // A container's start may have created the same VLAN interface since the plan.
            if (!String.valueOf(e.getMessage()).contains("File exists")) {
                throw new IOException(
                        nic.key() + ": '" + command.program().name() + " " + String.join(" ", command.arguments())
                                + "' failed: " + e.getMessage(),
                        e);
            }
        }
    }

    private static Links links() throws IOException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            var output = Program.IP.run(List.of("-json", "-details", "link", "show"), TIMEOUT);
            // ip adds this warning if an interface changes meanwhile, as when another VM starts.
            if (!output.contains("Dump was interrupted") || attempt == LIST_ATTEMPTS) {
                return Links.parse(output);
            }
        }
    }
}
