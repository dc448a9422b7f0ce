package org.quorate.health.checks;

import java.time.Duration;
import java.util.List;
import org.quorate.config.LocalAddresses;
import org.quorate.config.LocalAddresses.InterfaceAddress;

/** Caches the machine's addresses for a minute, because listing the interfaces of a node with many guests is expensive. Thread safe. */
final class CachedInterfaces {
    private static final long INTERVAL_NANOS = Duration.ofMinutes(1).toNanos();

    private List<InterfaceAddress> addresses = List.of();
    private long dueNanos = System.nanoTime();

    synchronized List<InterfaceAddress> addresses() {
        if (System.nanoTime() - dueNanos >= 0) {
            addresses = LocalAddresses.system().interfaces();
            dueNanos = System.nanoTime() + INTERVAL_NANOS;
        }
        return addresses;
    }
}
