package org.quorate.group.host;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.quorate.containment.PluginCalls;
import org.quorate.containment.PluginFaults;
import org.quorate.containment.PluginOrigin;
import org.quorate.containment.PluginWatch;
import org.quorate.ring.RingId;
import org.quorate.spi.engine.EngineContext;
import org.quorate.spi.engine.ServiceEngine;
import org.quorate.threads.Supervised;

/**
 * Runs the engine of a plugin on a thread of its own, in the order of the ring's calls. The ring thread waits, for a bounded time, only
 * for {@code syncProcess} and {@code detached}, whose messages must be sent before the ring continues. The first fault ends the engine.
 */
final class PluginEngine implements ServiceEngine {
    private static final long MAX_BACKLOG_BYTES = 64 << 20;
    private static final int MAX_BODY_BYTES = 1 << 20;
    private static final int MAX_FUNCTION = 0xFFFF;
    private static final int OVERHEAD_BYTES = 200;

    private record Message(int function, ByteBuffer body) {}

    private final ServiceEngine plugin;
    private final PluginOrigin origin;
    private final int id;
    private final Duration timeout;
    private final Runnable onFault;
    private final PluginWatch watch;
    private final ScheduledThreadPoolExecutor worker = Supervised.executor(
            Thread.ofPlatform().name("quorate-engine").daemon().factory());
    private final AtomicLong backlogBytes = new AtomicLong();
    private final Queue<Message> outbox = new ConcurrentLinkedQueue<>();
    private final CompletableFuture<Boolean> failed = new CompletableFuture<>();
    private volatile boolean ended;
    private volatile @Nullable EngineContext ring;

    // On the engine's thread.
    private @Nullable List<Message> awaited;
    private boolean attached;

    /**
     * Wraps an engine that is not attached yet.
     *
     * @param timeout the limit for each call
     * @param onFault runs once, on any thread
     */
    PluginEngine(ServiceEngine plugin, int id, Duration timeout, Runnable onFault) {
        this.plugin = plugin;
        this.origin = PluginOrigin.of(plugin);
        this.id = id;
        this.timeout = timeout;
        this.onFault = onFault;
        this.watch = new PluginWatch(origin, timeout, _ -> fail());
        worker.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    // ---- on the ring thread

    @Override
    public int serviceId() {
        return id;
    }

    @Override
    public void attached(EngineContext context) {
        ring = context;
        post("ServiceEngine.attached", () -> {
            attached = true;
            plugin.attached(new Context(context));
        });
    }

    @Override
    public void detached() {
        var last = await("ServiceEngine.detached", () -> {
            ended = true;
            detachPlugin();
        });
        sendOutbox();
        last.forEach(this::send);
        ended = true;
        if (!failed.isDone()) {
            watch.close();
            worker.shutdown();
        }
    }

    @Override
    public void syncBegin(RingId newRing, List<Integer> transitional, List<Integer> members) {
        var together = List.copyOf(transitional);
        var all = List.copyOf(members);
        post("ServiceEngine.syncBegin", () -> plugin.syncBegin(newRing, together, all));
    }

    @Override
    public void syncProcess() {
        await("ServiceEngine.syncProcess", plugin::syncProcess).forEach(this::send);
    }

    @Override
    public void syncActivate() {
        post("ServiceEngine.syncActivate", plugin::syncActivate);
    }

    @Override
    public void syncAbort() {
        post("ServiceEngine.syncAbort", plugin::syncAbort);
    }

    @Override
    public void delivered(int function, int senderNodeId, ByteBuffer message) {
        var copy = copy(message);
        post(
                "ServiceEngine.delivered",
                copy.capacity(),
                Duration.ZERO,
                () -> plugin.delivered(function, senderNodeId, copy));
    }

    /** Returns the messages that the call has sent; none after a fault. */
    private List<Message> await(String operation, Runnable call) {
        var result = new CompletableFuture<List<Message>>();
        post(operation, () -> {
            var messages = new ArrayList<Message>();
            awaited = messages;
            call.run();
            awaited = null;
            result.complete(messages);
        });
        // The watch reports a single overdue call. The limit here is for a backlog of calls that are each in time.
        var limit = timeout.multipliedBy(3).dividedBy(2);
        var _ = CompletableFuture.anyOf(result, failed)
                .completeOnTimeout(false, limit.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        if (!result.isDone() && !failed.isDone()) {
            PluginFaults.report(origin, operation + " was not reached within " + limit.toMillis() + " ms", null);
            fail();
        }
        return failed.isDone() ? List.of() : result.join();
    }

    private void sendOutbox() {
        for (var message = outbox.poll(); message != null; message = outbox.poll()) {
            send(message);
        }
    }

    private void send(Message message) {
        backlogBytes.addAndGet(-message.body().capacity() - OVERHEAD_BYTES);
        if (!failed.isDone()) {
            Objects.requireNonNull(ring).send(message.function(), message.body());
        }
    }

    // ---- from any thread

    private void post(String operation, PluginCalls.Action call) {
        post(operation, 0, Duration.ZERO, call);
    }

    private void post(String operation, int bytes, Duration delay, PluginCalls.Action call) {
        if (admit(bytes)) {
            schedule(delay, () -> {
                backlogBytes.addAndGet(-bytes - OVERHEAD_BYTES);
                if (!ended) {
                    watch.run(operation, call);
                }
            });
        }
    }

    private void schedule(Duration delay, Runnable task) {
        try {
            var _ = worker.schedule(task, TimeUnit.NANOSECONDS.convert(delay), TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException _) {
            // the engine has been detached meanwhile
        }
    }

    private boolean admit(int bytes) {
        if (!ended && backlogBytes.addAndGet(bytes + OVERHEAD_BYTES) > MAX_BACKLOG_BYTES) {
            PluginFaults.report(
                    origin, "ServiceEngine has a backlog of more than " + (MAX_BACKLOG_BYTES >> 20) + " MiB", null);
            fail();
        }
        return !ended;
    }

    /** The plugin is told that it is detached as soon as its thread is free. */
    private void fail() {
        ended = true;
        if (failed.complete(true)) {
            watch.close();
            worker.getQueue().clear();
            schedule(Duration.ZERO, () -> {
                watch.run("ServiceEngine.detached", this::detachPlugin);
                worker.shutdown();
            });
            onFault.run();
        }
    }

    private void detachPlugin() {
        if (attached) {
            attached = false;
            plugin.detached();
        }
    }

    private static ByteBuffer copy(ByteBuffer bytes) {
        return ByteBuffer.allocate(bytes.remaining())
                .put(bytes.duplicate())
                .flip()
                .order(ByteOrder.LITTLE_ENDIAN);
    }

    private final class Context implements EngineContext {
        private final EngineContext target;
        private final Thread thread = Thread.currentThread();

        Context(EngineContext target) {
            this.target = target;
        }

        @Override
        public int localNodeId() {
            return target.localNodeId();
        }

        @Override
        public void send(int function, ByteBuffer body) {
            if (function < 0 || function > MAX_FUNCTION || body.remaining() > MAX_BODY_BYTES) {
                throw new IllegalArgumentException("function " + function + " with " + body.remaining()
                        + " bytes: the function must be 0 to " + MAX_FUNCTION + ", and the body at most 1 MiB");
            }
            var message = new Message(function, copy(body));
            body.position(body.limit());
            var collected = thread.equals(Thread.currentThread()) ? awaited : null;
            boolean admitted = admit(message.body().capacity());
            if (collected != null && !failed.isDone()) {
                collected.add(message);
            } else if (admitted) {
                outbox.add(message);
                target.execute(PluginEngine.this::sendOutbox);
            }
        }

        @Override
        public void execute(Runnable task) {
            post("a task of EngineContext.execute", task::run);
        }

        @Override
        public void schedule(Duration delay, Runnable task) {
            post("a task of EngineContext.schedule", 0, delay, task::run);
        }
    }
}
