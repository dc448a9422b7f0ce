package org.quorate.clusterfs.fuse;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.quorate.clusterfs.fuse.kernel.FuseDevice;
import org.quorate.clusterfs.fuse.kernel.MountException;
import org.quorate.clusterfs.fuse.kernel.MountPoint;
import org.quorate.node.Handovers.Handover;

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
            point.mount(device, Negotiation.MAX_TRANSFER_BYTES);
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
