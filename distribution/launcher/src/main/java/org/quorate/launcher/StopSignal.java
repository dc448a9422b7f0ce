package org.quorate.launcher;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.quorate.node.lifecycle.NodeLifecycle;
import org.quorate.threads.Supervised;

/** SIGTERM and SIGINT stop the node in order, and the process ends with 0 instead of the number of the signal. */
final class StopSignal {
    /** A node that takes longer is left to its neighbours, who notice that it is gone. Its services may have to be stopped first. */
    private static final Duration BOUND = Duration.ofSeconds(100);

    /** Lets the command or the rollout that has caused an abort receive the reason. */
    private static final Duration REPLY_TIME = Duration.ofSeconds(2);

    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);

    private static final Logger LOG = Logger.getLogger(StopSignal.class.getName());

    private final Thread hook;

    private StopSignal(Thread hook) {
        this.hook = hook;
    }

    static StopSignal handle(NodeFramework framework, HomeLock lock, MountProtection mount, ServiceState service) {
        var hook = new Thread(() -> stop(framework, lock, mount, service), "stop-signal");
        Runtime.getRuntime().addShutdownHook(hook);
        return new StopSignal(hook);
    }

    /** The node has stopped by itself, and its own exit code counts. Does not return if it was a signal. */
    void forget() {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException _) {
            join(); // the signal's thread ends the process
        }
    }

    /** Waits for the stop after a fatal error. Ends the process as a crash would if a bundle blocks that stop. */
    static void boundExit(NodeFramework framework) {
        var lifecycle = NodeLifecycle.current();
        boolean inOrder = framework.awaitStop(lifecycle.isAborted() ? REPLY_TIME : BOUND);
        while (!inOrder && !lifecycle.isAborted() && lifecycle.takePostponement()) {
            inOrder = framework.awaitStop(BOUND);
        }
        if (!inOrder) {
            LOG.warning("the node cannot stop in order; terminating the process");
            NodeLog.close();
            Runtime.getRuntime().halt(lifecycle.exitCode().orElse(StartException.ENVIRONMENT));
        }
    }

    private void join() {
        try {
            hook.join();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Probes on another thread, because a node that hangs must still stop. */
    private static String warning(NodeProbe probe) {
        var task = new FutureTask<>(probe::stopWarning);
        Thread.ofPlatform().name("quorate-stop-warning").daemon().start(Supervised.logged(task));
        try {
            return task.get(PROBE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            LOG.log(Level.FINE, "cannot tell whether this stop ends the quorum", e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return "";
    }

    private static void stop(NodeFramework framework, HomeLock lock, MountProtection mount, ServiceState service) {
        LOG.info("shutdown requested");
        var warning = warning(framework.probe());
        if (!warning.isEmpty()) {
            LOG.warning(warning);
        }
        service.stopping(BOUND, warning);
        boolean inOrder = framework.stop(BOUND);
        while (!inOrder && NodeLifecycle.current().takePostponement()) {
            service.extend(BOUND);
            inOrder = framework.awaitStop(BOUND);
        }
        if (!inOrder) {
            LOG.log(Level.WARNING, "shutdown did not finish within {0} s; terminating the process", BOUND.toSeconds());
        }
        mount.close();
        try {
            lock.close();
        } catch (IOException e) {
            LOG.log(Level.WARNING, "the home directory stays locked until the process exits: {0}", e.getMessage());
        }
        LOG.info("stopped");
        NodeLog.close();
        Runtime.getRuntime().halt(inOrder ? 0 : StartException.ENVIRONMENT);
    }
}
