package org.quorate.clusterfs.fuse;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.quorate.clusterfs.fuse.kernel.FuseDevice;
import org.quorate.clusterfs.fuse.kernel.MountException;
import org.quorate.clusterfs.fuse.kernel.MountPoint;
import org.quorate.node.Handovers.Handover;
import org.quorate.node.lifecycle.ClientEndpoints.Lease;

/**
 * A connection to the kernel, and all that the kernel expects its server to remember. It outlives a session, and the bundle: while it is
 * handed over nobody reads the device, and the kernel lets callers wait.
 */
record MountState(MountPoint point, FuseDevice device, Negotiation negotiation, KnownNodes known, Handles handles) {
    /** To be raised when what is saved changes, or what is asked of the kernel in {@link Negotiation}. */
    private static final int FORMAT = 1;

    private MountState(MountPoint point, FuseDevice device) {
        this(point, device, new Negotiation(), new KnownNodes(System::nanoTime), new Handles());
    }

    /** Mounts. */
    static MountState mount(Path folder) throws MountException {
        var device = FuseDevice.open();
        try {
            var point = MountPoint.prepare(folder);
            point.mount(device);
            return new MountState(point, device);
        } catch (MountException failure) {
            device.close();
            throw failure;
        }
    }

    /** Empty if it has another format, or somebody has unmounted it. */
    static Optional<MountState> takeOver(Handover handover) {
        var saved = handover.state();
        var point = saved.getFirst().equals(FORMAT)
                ? MountPoint.mountedAt((Path) saved.get(1))
                : Optional.<MountPoint>empty();
        if (point.isEmpty()) {
            return Optional.empty();
        }
        var state = new MountState(point.get(), FuseDevice.of((Integer) saved.get(2)));
        state.negotiation.restore((Boolean) saved.get(3));
        state.known.restore((List<?>) saved.get(4));
        state.handles.restore((List<?>) saved.get(5));
        return Optional.of(state);
    }

    /** Opens a held mount, with what its previous server has saved. */
    static MountState resume(Path folder, Lease lease) throws MountException {
        var point = MountPoint.find(folder).orElseThrow(() -> new MountException(folder + " was unmounted"));
        var state = new MountState(point, FuseDevice.cloneOf(lease.descriptor()));
        try {
            var bytes = lease.state();
            if (bytes.isPresent()) {
                state.restore(SavedValues.decode(bytes.get()));
            }
        } catch (IOException | RuntimeException failure) {
            state.device.close();
            throw new MountException("the state of the mount at " + folder + " cannot be read: " + failure);
        }
        state.handles.skipToClock();
        return state;
    }

    private void restore(List<?> saved) throws IOException {
        if (!saved.getFirst().equals(FORMAT)) {
            throw new IOException("it has another format");
        }
        negotiation.restore((Boolean) saved.get(1));
        known.restore((List<?>) saved.get(2));
        handles.restore((List<?>) saved.get(3));
    }

    /** Returns the state for {@link #resume}. No thread may be serving the mount. */
    byte[] encode() {
        return SavedValues.encode(List.of(FORMAT, negotiation.expireOnly(), known.save(), handles.save()));
    }

    /** Returns the part of the state that stays true while the mount is served, and so is valid after a crash. */
    byte[] encodeNegotiation() {
        return new MountState(point, device, negotiation, new KnownNodes(System::nanoTime), new Handles()).encode();
    }

    /** When nobody serves it any more. To release it is to unmount. */
    Handover handOver() {
        int descriptor = device.giveAway();
        var unserved = FuseDevice.of(descriptor);
        return new Handover(
                List.of(FORMAT, point.path(), descriptor, negotiation.expireOnly(), known.save(), handles.save()),
                () -> {
                    unserved.close();
                    point.detachRemains();
                });
    }
}
