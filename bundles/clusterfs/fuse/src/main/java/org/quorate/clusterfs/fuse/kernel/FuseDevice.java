package org.quorate.clusterfs.fuse.kernel;

import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.StampedLock;
import org.quorate.clusterfs.fuse.protocol.Errno;

/**
 * The open device; one connection to the kernel. Any number of threads may read and write at the same time.
 *
 * <p>Late answers are expected: after {@link #close()} they are dropped, so that they never reach another file that was
 * given the same descriptor.
 */
public final class FuseDevice implements AutoCloseable {
    private static final String PATH = "/dev/fuse";

    private final int descriptor;
    private final ReadWriteLock inUse = new StampedLock().asReadWriteLock();
    private volatile boolean closed;

    private FuseDevice(int descriptor) {
        this.descriptor = descriptor;
    }

    /** Opens the device. */
    public static FuseDevice open() throws MountException {
        if (!System.getProperty("os.name", "").equals("Linux")) {
            throw new MountException("mounting requires Linux");
        }
        int result = MountCalls.open(PATH, MountCalls.O_RDWR | MountCalls.O_CLOEXEC);
        if (result < 0) {
            throw new MountException(
                    switch (-result) {
                        case Errno.ENOENT, Errno.ENODEV ->
                            PATH + " is missing; load the fuse module, or pass the device to the container";
                        case Errno.EACCES, Errno.EPERM ->
                            PATH
                                    + " cannot be opened by this user; run as root, or grant the container access to the device";
                        default -> PATH + " cannot be opened: errno " + -result;
                    });
        }
        return new FuseDevice(result);
    }

    /**
     * Opens a second device for a connection. When it is closed, the kernel fails the requests that were read from it and not answered,
     * and keeps all others for the remaining devices.
     */
    public static FuseDevice cloneOf(int connected) throws MountException {
        var device = open();
        int result = MountCalls.cloneDevice(device.descriptor, connected);
        if (result < 0) {
            device.close();
            throw new MountException("the connection of the mount cannot be cloned: errno " + -result);
        }
        return device;
    }

    /** The device that another one has {@linkplain #giveAway() given away}. */
    public static FuseDevice of(int descriptor) {
        return new FuseDevice(descriptor);
    }

    /** Waits for a request. Answers its length, or a negative errno: -ENODEV when the mount is gone. */
    public int read(NativeBuffer into) {
        return closed ? -Errno.ENODEV : MountCalls.read(descriptor, into.segment, into.errno);
    }

    /** Whether {@link #read} would answer at once. Does not wait; what was in the buffer is lost. */
    public boolean isReadable(NativeBuffer scratch) {
        return closed || MountCalls.isReadable(descriptor, scratch.segment);
    }

    /** Writes a reply or a notice. Answers its length or a negative errno. */
    public int write(NativeBuffer from, int length) {
        inUse.readLock().lock();
        try {
            return closed ? -Errno.ENODEV : MountCalls.write(descriptor, from.segment, length, from.errno);
        } finally {
            inUse.readLock().unlock();
        }
    }

    /** The number by which {@code mount(2)} knows the connection. */
    int descriptor() {
        return descriptor;
    }

    /** As {@link #close()} for who uses this object, but the descriptor, which it answers, stays open. */
    public int giveAway() {
        end();
        return descriptor;
    }

    /** To be called when no thread reads any more. Requests that wait are given up, and who has files open gets errors. */
    @Override
    public void close() {
        if (end()) {
            MountCalls.close(descriptor);
        }
    }

    /** Answers whether it was in use until now. */
    private boolean end() {
        inUse.writeLock().lock();
        try {
            boolean used = !closed;
            closed = true;
            return used;
        } finally {
            inUse.writeLock().unlock();
        }
    }
}
