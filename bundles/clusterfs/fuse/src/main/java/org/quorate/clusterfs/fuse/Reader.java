package org.quorate.clusterfs.fuse;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.foreign.Arena;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import org.quorate.clusterfs.fuse.kernel.FuseDevice;
import org.quorate.clusterfs.fuse.kernel.Interruption;
import org.quorate.clusterfs.fuse.kernel.NativeBuffer;
import org.quorate.clusterfs.fuse.protocol.Errno;
import org.quorate.clusterfs.fuse.protocol.MalformedRequestException;
import org.quorate.clusterfs.fuse.protocol.RequestDecoder;
import org.quorate.clusterfs.fuse.protocol.RequestHeader;
import org.quorate.clusterfs.fuse.protocol.Response;

/** Takes requests from the device until it is stopped or the mount is gone. Runs on a thread of its own; no request ends it. */
final class Reader implements Runnable {
    private static final Logger LOG = System.getLogger(Reader.class.getName());

    private final FuseDevice device;
    private final Requests requests;
    private final Replies replies;
    private final BusyPoll polling;
    private final IntConsumer ended;
    private final Interruption interruption = new Interruption();
    private volatile boolean stopped;

    /**
     * Not running yet.
     *
     * @param ended is told the errno
     */
    Reader(FuseDevice device, Requests requests, Replies replies, BusyPoll polling, IntConsumer ended) {

        this.device = device;
        this.requests = requests;
        this.replies = replies;
        this.polling = polling;

        this.ended = ended;
    }

    @Override
    public void run() {
        interruption.during(this::serveAll);
    }

    /** What it has taken is served, the rest stays with the kernel. To be repeated until its thread has ended. */
    void stop() {
        stopped = true;
        interruption.interrupt();
    }

    /** Serves one request on the calling thread, if there is one. */
    void serveWaiting() {
        try (var arena = Arena.ofConfined()) {
            var buffer = new NativeBuffer(arena, Negotiation.BUFFER_BYTES);
            int length = device.isReadable(buffer) ? device.read(buffer) : -1;
            if (length >= 0) {
                serve(buffer, length);
            }
        }
    }

    private void serveAll() {
        try (var arena = Arena.ofConfined()) {
            var buffer = new NativeBuffer(arena, Negotiation.BUFFER_BYTES);
            while (!stopped) {
                int length = device.read(buffer);
                if (length >= 0) {
                    serve(buffer, length);

                    polling.await(() -> stopped || device.isReadable(buffer), replies.areAwaited());
                } else if (!isPassing(-length)) {
                    ended.accept(-length);
                    return;
                }
            }
        }
    }

    /** ENOENT: a request was given up by its caller before it was read. */
    private static boolean isPassing(int errno) {
        return errno == Errno.ENOENT || errno == Errno.EINTR || errno == Errno.EAGAIN;
    }

    private void serve(NativeBuffer buffer, int length) {
        try {
            var header = RequestHeader.read(buffer.bytes(), length);
            replies.answer(header.unique(), header.caller(), answer(header, buffer), buffer);
        } catch (MalformedRequestException malformed) {
            LOG.log(Level.WARNING, "mount: dropped {0}", malformed.getMessage());
        }
    }

    private CompletableFuture<Response> answer(RequestHeader header, NativeBuffer buffer) {
        try {
            return requests.on(RequestDecoder.decode(header, buffer.bytes()));
        } catch (MalformedRequestException malformed) {
            LOG.log(Level.DEBUG, "mount: refused {0}", malformed.getMessage());
            return TreeChanges.failed(malformed.errno());
        } catch (RuntimeException | Error failure) {
            LOG.log(
                    Level.WARNING,
                    "mount: request with opcode {0} failed ({1}); its caller gets an input/output error",
                    header.opcode(),
                    failure);
            return TreeChanges.failed(Errno.EIO);
        }
    }
}
