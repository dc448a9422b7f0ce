package org.quorate.integration.site;

import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;

/** Makes one node sick. Faults combine, take effect at once, and last until {@link #heal}, also across a reboot. */
public final class Faults {
    private final Path directory;
    private final int node;

    Faults(Path directory, int node) {
        this.directory = directory;
        this.node = node;
    }

    /** Drops all frames to and from the node. Its interface keeps the carrier. */
    public void cut(Network... networks) {
        inject("cut", "on", networks);
    }

    /** Reverts {@link #cut}, and leaves other faults in place. */
    public void restore(Network... networks) {
        inject("cut", "off", networks);
    }

    /** Drops IP packets to the node that have more than this many bytes, including the IP header. */
    public void dropAbove(int bytes, Network... networks) {
        inject("max-size", bytes, networks);
    }

    /** Drops 1 to 100 percent of the IP packets in each direction, at random. */
    public void dropShare(int percent, Network... networks) {
        inject("loss", percent, networks);
    }

    /** Limits the bandwidth in each direction. */
    public void limitBandwidth(int kilobitsPerSecond, Network... networks) {
        inject("rate", kilobitsPerSecond, networks);
    }

    /** Delays each {@code fsync} and {@code fdatasync} of all dynamically linked programs on the machine. */
    public void slowFsync(Duration delay) {
        fault("fsync", delay.toMillis());
    }

    /** Blocks those calls. */
    public void freezeFsync() {
        fault("fsync", "frozen");
    }

    /** Lets the machine run for 0 to 99 percent of every 100 ms. The scripts of {@link Node} are exempt. */
    public void limitCpu(int percent) {
        fault("cpu", percent);
    }

    /** Reverts {@link #limitCpu}, and leaves other faults in place. */
    public void removeCpuLimit() {
        fault("cpu", "off");
    }

    /** Removes all faults. */
    public void heal() {
        fault("heal");
    }

    private void inject(String kind, Object value, Network... networks) {
        if (networks.length == 0) {
            throw new IllegalArgumentException("the fault " + kind + " needs at least one network");
        }
        for (var network : networks) {
            fault(kind, network.argument(), value);
        }
    }

    private void fault(Object... arguments) {
        Scripts.command(
                        "fault",
                        Stream.concat(Stream.of(directory, node), Stream.of(arguments))
                                .toArray())
                .output();
    }
}
