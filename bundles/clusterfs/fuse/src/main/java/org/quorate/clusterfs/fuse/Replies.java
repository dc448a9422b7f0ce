package org.quorate.clusterfs.fuse;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.foreign.Arena;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.fuse.kernel.Callers;
import org.quorate.clusterfs.fuse.kernel.FuseDevice;
import org.quorate.clusterfs.fuse.kernel.NativeBuffer;
import org.quorate.clusterfs.fuse.protocol.Errno;
import org.quorate.clusterfs.fuse.protocol.Response;
import org.quorate.clusterfs.fuse.protocol.ResponseEncoder;
import org.quorate.tree.TreeError;

/** Brings answers to the kernel: at once if they are there, else when they come. Thread safe. */
final class Replies {
    private static final Logger LOG = System.getLogger(Replies.class.getName());
    /** Buffers that are kept: as many as changes are usually completed at the same moment, with room. */
    private static final int KEPT_BUFFERS = 16;

    /** An unanswered request, and the id of the thread that sent it. */
    private record Waiting(CompletableFuture<Response> response, int caller) {}

    private final FuseDevice device;
    private final Duration interruptGrace;
    private final ConcurrentHashMap<Long, Waiting> waiting = new ConcurrentHashMap<>();
    private final ArrayBlockingQueue<NativeBuffer> buffers = new ArrayBlockingQueue<>(KEPT_BUFFERS);

    Replies(FuseDevice device, Duration interruptGrace) {
        this.device = device;
        this.interruptGrace = interruptGrace;
    }

    /** Answers a request, with the caller's buffer if the answer is there already. */
    void answer(long unique, int caller, CompletableFuture<Response> response, NativeBuffer own) {
        if (response.state() == CompletableFuture.State.SUCCESS) {
            write(unique, response.resultNow(), own);
            return;
        }
        waiting.put(unique, new Waiting(response, caller));
        response.whenComplete((answer, failure) -> {
            try {
                write(unique, answer == null ? failed(failure) : answer);
            } finally {
                waiting.remove(unique);
                answered();
            }
        });
    }

    /**
     * Handles a signal to the caller of an unfinished request. The caller keeps waiting for the real result: EINTR would promise that
     * nothing happened, but a change that was sent cannot be withdrawn. Only a caller that the signal terminates is released early.
     */
    Response interrupt(long unique) {
        var request = waiting.get(unique);
        if (request == null) {
            return new Response.Failed(Errno.EAGAIN); // not seen yet: told again. Answered: the kernel drops this.
        }
        releaseWhenDying(request);
        return Response.NONE;
    }

    /** Polls, because the kernel reports only the first signal of a request. */
    private void releaseWhenDying(Waiting request) {
        CompletableFuture.delayedExecutor(interruptGrace.toNanos(), TimeUnit.NANOSECONDS, Thread::startVirtualThread)
                .execute(() -> {
                    if (request.response().isDone()) {
                        return;
                    }
                    if (Callers.isDying(request.caller())) {
                        request.response().complete(new Response.Failed(Errno.EINTR));
                    } else {
                        releaseWhenDying(request);
                    }
                });
    }

    /** Whether any is still to come. */
    boolean areAwaited() {
        return !waiting.isEmpty();
    }

    /** Waits until all changes are answered; answers false if the time is over before. */
    synchronized boolean awaitAll(Duration time) throws InterruptedException {
        long deadline = System.nanoTime() + time.toNanos();
        long left = time.toNanos();
        while (!waiting.isEmpty() && left > 0) {
            wait(left / 1_000_000, (int) (left % 1_000_000));
            left = deadline - System.nanoTime();
        }
        return waiting.isEmpty();
    }

    /** Who still waits gets EBUSY, which says that the change may nevertheless be made. */
    void giveUp() {
        waiting.values().forEach(request -> request.response().complete(new Response.Failed(TreeError.EBUSY.errno())));
    }

    private void answered() {
        if (waiting.isEmpty()) {
            synchronized (this) {
                notifyAll();
            }
        }
    }

    private static Response failed(@Nullable Throwable failure) {
        LOG.log(
                Level.WARNING,
                "mount: a request failed unexpectedly ({0}); its caller gets an input/output error",
                failure);
        return new Response.Failed(Errno.EIO);
    }

    private void write(long unique, Response response) {
        int bytes = ResponseEncoder.bytes(response);
        if (bytes > ResponseEncoder.SHORT_REPLY_BYTES) {
            try (var arena = Arena.ofConfined()) {
                write(unique, response, new NativeBuffer(arena, bytes));
            }
            return;
        }
        var buffer = buffers.poll();
        if (buffer == null) {
            buffer = new NativeBuffer(Arena.ofAuto(), ResponseEncoder.SHORT_REPLY_BYTES);
        }
        write(unique, response, buffer);
        buffers.offer(buffer);
    }

    private void write(long unique, Response response, NativeBuffer buffer) {
        if (response instanceof Response.None) {
            return;
        }
        int result = device.write(buffer, ResponseEncoder.encode(response, unique, buffer.bytes()));
        // ENOENT: the caller was killed meanwhile. ENODEV: unmounted.
        if (result < 0 && result != -Errno.ENOENT && result != -Errno.ENODEV) {
            LOG.log(Level.WARNING, "mount: the kernel refused a reply with errno {0}: {1}", -result, response);
        }
    }
}
