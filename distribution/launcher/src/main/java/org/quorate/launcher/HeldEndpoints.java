package org.quorate.launcher;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.quorate.clusterfs.fuse.kernel.FuseDevice;
import org.quorate.clusterfs.fuse.kernel.MountException;
import org.quorate.clusterfs.fuse.kernel.MountPoint;
import org.quorate.node.lifecycle.ClientEndpoints;
import org.quorate.support.DurableFiles;

/** Opens the endpoints before the bundles start, and keeps them in a store that outlives the process. Thread safe. */
final class HeldEndpoints implements ClientEndpoints {
    /** After this time without a server, an endpoint is closed, so that its callers get errors instead of waiting forever. */
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(90);

    /** Covers the formation of a ring. A node that stays without quorum blocks its readers for this long. */
    private static final Duration QUORUM_TIMEOUT = Duration.ofSeconds(15);

    /**
     * The locations of the endpoints.
     *
     * @param socket the abstract name of the socket
     * @param states a directory in memory for what the servers save
     */
    record Places(Optional<Path> mount, String socket, Path states) {}

    private final DescriptorStore store;
    private final Places places;
    private final Executor afterIdleTimeout;
    private final Map<Kind, Endpoint> held = new EnumMap<>(Kind.class);

    /** The endpoints that a bundle opens itself. */
    private final Set<Kind> ceded = EnumSet.noneOf(Kind.class);

    private boolean released = true;
    private boolean restarting;
    private OptionalLong quorumDeadline = OptionalLong.empty();

    HeldEndpoints(DescriptorStore store, Places places) {
        this(store, places, CompletableFuture.delayedExecutor(IDLE_TIMEOUT.toSeconds(), TimeUnit.SECONDS));
    }

    HeldEndpoints(DescriptorStore store, Places places, Executor afterIdleTimeout) {
        this.store = store;
        this.places = places;
        this.afterIdleTimeout = afterIdleTimeout;
    }

    /** Takes the endpoints of the previous process, and opens the missing ones. Returns whether it has taken one. */
    synchronized boolean open() {
        released = false;
        boolean inherited = false;
        for (var kind : new Kind[] {Kind.SOCKET, Kind.MOUNT}) {
            var descriptor = store.inherited(name(kind));
            if (descriptor.isPresent()) {
                inherited = true;
                new Endpoint(kind, descriptor.getAsInt()).hold();
            }
            var _ = endpoint(kind);
        }
        return inherited;
    }

    /** Sets whether the next servers wait for quorum. */
    synchronized void setRestarting(boolean restarting) {
        this.restarting = restarting;
        quorumDeadline = OptionalLong.empty();
    }

    /** Closes the endpoints until the next {@link #open}. */
    synchronized void release() {
        released = true;
        for (var kind : Kind.values()) {
            Optional.ofNullable(held.get(kind)).ifPresent(Endpoint::drop);
        }
    }

    /** Closes an endpoint until the next {@link #lease}, so that a bundle can open its own. */
    synchronized void cede(Kind kind) {
        ceded.add(kind);
        Optional.ofNullable(held.get(kind)).ifPresent(Endpoint::drop);
    }

    @Override
    public synchronized Duration quorumTimeout() {
        if (!restarting) {
            return Duration.ZERO;
        }
        long now = System.nanoTime();
        quorumDeadline = OptionalLong.of(quorumDeadline.orElse(now + QUORUM_TIMEOUT.toNanos()));
        return Duration.ofNanos(Math.max(0, quorumDeadline.getAsLong() - now));
    }

    @Override
    public synchronized Optional<Lease> lease(Kind kind) {
        ceded.remove(kind);
        return released ? Optional.empty() : endpoint(kind).map(Endpoint::lease);
    }

    private Optional<Endpoint> endpoint(Kind kind) {
        var present = held.get(kind);
        if (present != null && kind == Kind.MOUNT && mountPoint().isEmpty()) {
            present.drop();
        }
        if (!held.containsKey(kind)
                && !ceded.contains(kind)
                && (kind == Kind.SOCKET || places.mount().isPresent())) {
            try {
                Files.deleteIfExists(stateFile(kind));
                int descriptor = kind == Kind.SOCKET ? UnixSockets.listen(places.socket()) : mount();
                store.put(name(kind), descriptor);
                new Endpoint(kind, descriptor).hold();
            } catch (IOException | MountException e) {
                // The bundle then tries it itself, and reports the reason.
                logger().log(Level.FINE, "the launcher cannot open the " + name(kind), e);
            }
        }
        return Optional.ofNullable(held.get(kind));
    }

    private int mount() throws MountException {
        var device = FuseDevice.open();
        try {
            MountPoint.prepare(places.mount().orElseThrow()).mount(device);
            return device.giveAway();
        } finally {
            device.close();
        }
    }

    private Optional<MountPoint> mountPoint() {
        return places.mount().flatMap(MountPoint::find);
    }

    private Path stateFile(Kind kind) {
        return places.states().resolve(name(kind) + ".state");
    }

    /** The next release and {@code libexec/hold-clients} rely on these names. */
    private static String name(Kind kind) {
        return kind.name().toLowerCase(Locale.ROOT);
    }

    private static Logger logger() {
        return Logger.getLogger(HeldEndpoints.class.getName());
    }

    /** An open endpoint, which is also its own lease, because it has one server at a time. */
    private final class Endpoint implements Lease {
        private final Kind kind;
        private final int descriptor;
        private long leases;

        Endpoint(Kind kind, int descriptor) {
            this.kind = kind;
            this.descriptor = descriptor;
        }

        void hold() {
            held.put(kind, this);
            close();
        }

        Lease lease() {
            leases++;
            return this;
        }

        private boolean isHeld() {
            return equals(held.get(kind));
        }

        void drop() {
            held.remove(kind);
            store.remove(name(kind));
            if (kind == Kind.MOUNT) {
                mountPoint().ifPresent(MountPoint::abort);
            }
            UnixSockets.close(descriptor);
            if (kind == Kind.SOCKET) {
                UnixSockets.awaitUnbound(places.socket()); // the store closes its duplicate asynchronously
            }
            deleteState();
        }

        @Override
        public int descriptor() {
            return descriptor;
        }

        @Override
        public Optional<byte[]> state() {
            try {
                return Optional.of(Files.readAllBytes(stateFile(kind)));
            } catch (IOException _) {
                return Optional.empty();
            }
        }

        @Override
        public void save(byte[] state) {
            synchronized (HeldEndpoints.this) {
                try {
                    if (isHeld()) {
                        Files.createDirectories(places.states());
                        DurableFiles.write(stateFile(kind), "rw-------", state);
                    }
                } catch (IOException e) {
                    deleteState();
                    logger().warning(stateFile(kind) + " cannot be written (" + e.getMessage()
                            + "), so open files will not survive a restart; check the free space there");
                }
            }
        }

        private void deleteState() {
            try {
                Files.deleteIfExists(stateFile(kind));
            } catch (IOException e) {
                logger().log(Level.FINE, "cannot delete " + stateFile(kind), e);
            }
        }

        @Override
        public void discard() {
            synchronized (HeldEndpoints.this) {
                if (isHeld()) {
                    drop();
                }
            }
        }

        @Override
        public void close() {
            synchronized (HeldEndpoints.this) {
                long last = leases;
                afterIdleTimeout.execute(() -> expire(last));
            }
        }

        private void expire(long last) {
            synchronized (HeldEndpoints.this) {
                if (isHeld() && leases == last) {
                    logger().warning("no bundle has served the " + name(kind) + " for " + IDLE_TIMEOUT.toSeconds()
                            + " s, so its callers now get errors; see 'quorate doctor'");
                    drop();
                }
            }
        }
    }
}
