package org.quorate.node.lifecycle;

import java.time.Duration;
import java.util.Optional;

/**
 * The mount and the socket {@code pve2} of a node below Proxmox VE. The launcher and systemd keep them open while no bundle serves them,
 * so that their callers wait instead of failing. See {@code docs/design/proxmox.md}. Thread safe.
 */
public interface ClientEndpoints {
    /** The endpoints of a node whose bundles open and close their own. */
    ClientEndpoints NONE = new ClientEndpoints() {
        @Override
        public Optional<Lease> lease(Kind kind) {
            return Optional.empty();
        }

        @Override
        public Duration quorumTimeout() {
            return Duration.ZERO;
        }
    };

    /** The endpoints. */
    enum Kind {
        /** The FUSE connection of the mount. */
        MOUNT,
        /** The listening socket {@code pve2}. */
        SOCKET
    }

    /** The right to serve an endpoint. */
    interface Lease extends AutoCloseable {
        /** Returns the endpoint's descriptor, which the server must duplicate or clone, and must not close. */
        int descriptor();

        /** Returns what a server of this endpoint has saved last, possibly in an earlier process. */
        Optional<byte[]> state();

        /** Saves data for the next server. If that fails, the next server finds none. */
        void save(byte[] state);

        /** Closes an endpoint that cannot be served. Its callers get errors, and the next lease opens a new one. */
        void discard();

        /** Ends the lease. Callers wait for the next one, for a limited time. */
        @Override
        void close();
    }

    /** Leases an endpoint, and opens it if necessary. If the result is empty, the caller opens its own. */
    Optional<Lease> lease(Kind kind);

    /** Returns how much longer a server may keep callers waiting for the node to regain quorum; zero unless the node is restarting. */
    Duration quorumTimeout();
}
