package org.quorate.node.lifecycle;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * The state of one run of a node, from the start of its framework to the stop. It outlives the update of any bundle. The launcher exports
 * this package to the framework, so both use the same object. The node runtime registers it as a service. Thread safe.
 */
public final class NodeLifecycle {
    /** The steps of the start, in order. */
    public enum Phase {
        /** The built-in services are starting. The node may already be a member. */
        STARTING_SERVICES,
        /** The network servers are starting. The plugins follow them. */
        STARTING_SERVERS,
        /** All built-in bundles have started. */
        RUNNING
    }

    /** Which daemons manage HA, guests, the firewall and metrics. */
    public enum Mode {
        /** The node itself. */
        ACTIVE,
        /** Other daemons, with {@code --passive}. */
        PASSIVE,
        /** The daemons of Proxmox VE, with {@code --proxmox}. */
        PROXMOX
    }

    /**
     * What the launcher has left out.
     *
     * @param obstacles by feature, why the options of this node do not allow it
     * @param bundles the symbolic names of the bundles that are installed, but not started
     */
    public record Omissions(Map<String, String> obstacles, Set<String> bundles) {
        /** Copies the collections. */
        public Omissions {
            obstacles = Map.copyOf(obstacles);
            bundles = Set.copyOf(bundles);
        }
    }

    /** The system property that the mount bundle of release 0.3.0 sets instead of calling {@link #setMounted}. */
    private static final String MOUNTED_BY_OLDER_BUNDLE = "quorate.mounted";

    /** A blocked call outlives a restart of the framework, so these belong to the process. */
    private static final NamedLocks LOCKS = new NamedLocks();

    private static volatile NodeLifecycle current = new NodeLifecycle();

    private final Map<String, String> notes = new ConcurrentHashMap<>();
    private final AtomicBoolean stopPostponed = new AtomicBoolean();

    /** Guarded by this. A framework without the launcher has no start phases. */
    private Phase phase = Phase.RUNNING;

    /** Guarded by this. */
    private volatile boolean renaming;

    private volatile BooleanSupplier renameCheck = () -> false;

    private volatile Mode mode = Mode.ACTIVE;
    private volatile Set<String> features = Set.of();
    private volatile Omissions omissions = new Omissions(Map.of(), Set.of());
    private volatile Optional<Path> ringDirectory = Optional.empty();
    private volatile Optional<String> ringProblem = Optional.empty();
    private volatile OptionalInt exitCode = OptionalInt.empty();
    private volatile boolean aborted;
    private volatile boolean restartRequested;
    private volatile boolean mounted;
    private volatile ClientEndpoints endpoints = ClientEndpoints.NONE;

    private NodeLifecycle() {}

    /** Returns the state of the current run, for code that is not a component. */
    public static NodeLifecycle current() {
        return current;
    }

    /** Begins the next run. Components that remain of the previous run keep its object, and cannot affect this one. */
    public static NodeLifecycle begin() {
        var next = new NodeLifecycle();
        current = next;
        return next;
    }

    /** Returns whether the start has reached a phase. */
    public synchronized boolean hasReached(Phase wanted) {
        return phase.compareTo(wanted) >= 0;
    }

    /** Enters a phase. Called by the launcher. */
    public synchronized void enter(Phase next) {
        phase = next;
        notifyAll();
    }

    /** Blocks until the start has reached a phase. */
    public synchronized void await(Phase wanted) throws InterruptedException {
        while (!hasReached(wanted)) {
            wait();
        }
    }

    /** Returns true when the start has reached a phase, or false after the timeout. */
    public synchronized boolean await(Phase wanted, Duration timeout) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        for (long left = timeout.toNanos(); left > 0 && !hasReached(wanted); left = deadline - System.nanoTime()) {
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        return hasReached(wanted);
    }

    /**
     * Returns whether the cluster file system may have this node's files under another name than the one with which it runs. The result
     * covers everything that the caller has read from the file system before the call.
     */
    public boolean isRenaming() {
        return renaming || renameCheck.getAsBoolean();
    }

    /** Sets the function with which {@link #isRenaming} examines the current files. It must not block. */
    public void setRenameCheck(BooleanSupplier check) {
        renameCheck = check;
    }

    /** Records the state of {@link #isRenaming}. */
    public synchronized void setRenaming(boolean renaming) {
        this.renaming = renaming;
        notifyAll();
    }

    /** Blocks while {@link #isRenaming} is true. */
    public synchronized void awaitRenamed() throws InterruptedException {
        while (renaming) {
            wait();
        }
    }

    /** Returns the mode that the node was started with. */
    public Mode mode() {
        return mode;
    }

    /** Sets the mode, before the bundles start. */
    public void setMode(Mode mode) {
        this.mode = mode;
    }

    /** Returns the names of the running features. */
    public Set<String> features() {
        return features;
    }

    /** Records the running features. */
    public void setFeatures(Set<String> names) {
        features = Set.copyOf(names);
    }

    /** Returns what the launcher has left out. */
    public Omissions omissions() {
        return omissions;
    }

    /** Records what the launcher has left out. */
    public void setOmissions(Omissions omissions) {
        this.omissions = omissions;
    }

    /** Returns corosync's state directory, if the node shares it. */
    public Optional<Path> ringDirectory() {
        return ringDirectory;
    }

    /** Sets corosync's state directory. */
    public void setRingDirectory(Path directory) {
        ringDirectory = Optional.of(directory);
    }

    /** Returns why a node below Proxmox VE has omitted or left its ring. */
    public Optional<String> ringProblem() {
        return ringProblem;
    }

    /** Records why the ring does not run, or that it starts again. */
    public void setRingProblem(Optional<String> reason) {
        ringProblem = reason;
    }

    /** Returns whether this process serves the mount. The mount table would also list the mount of a dead process. */
    public boolean isMounted() {
        return mounted || Boolean.getBoolean(MOUNTED_BY_OLDER_BUNDLE);
    }

    /** Records whether this process serves the mount. */
    public void setMounted(boolean mounted) {
        this.mounted = mounted;
    }

    /** Returns the endpoints that the launcher keeps open. */
    public ClientEndpoints endpoints() {
        return endpoints;
    }

    /** Sets the endpoints, before the bundles start. */
    public void setEndpoints(ClientEndpoints endpoints) {
        this.endpoints = endpoints;
    }

    /** Returns the exit code of a node that stops after a fatal error. */
    public OptionalInt exitCode() {
        return exitCode;
    }

    /** Sets the exit code of the process. The caller then stops the framework. */
    public void requestExit(int code) {
        exitCode = OptionalInt.of(code);
    }

    /** Makes the launcher end the process with exit code 1, without stopping the framework. For a node that cannot stop in order. */
    public void abort() {
        aborted = true;
        requestExit(1);
    }

    /** Returns whether {@link #abort} was called. */
    public boolean isAborted() {
        return aborted;
    }

    /** Returns whether the launcher starts another run when the framework has stopped. */
    public boolean isRestartRequested() {
        return restartRequested;
    }

    /** Requests another run in this process. The caller then stops the framework. */
    public void requestRestart() {
        restartRequested = true;
    }

    /** Requests more time for a shutdown that is making progress. */
    public void postponeStop() {
        stopPostponed.set(true);
    }

    /** Returns whether more time was requested since the last call. */
    public boolean takePostponement() {
        return stopPostponed.getAndSet(false);
    }

    /** Stores text for the next version of a bundle, and returns the previous text. Unlike an object, text retains no class loader. */
    public Optional<String> putNote(String key, String text) {
        return Optional.ofNullable(notes.put(key, text));
    }

    /** Removes and returns the text of {@link #putNote}. */
    public Optional<String> takeNote(String key) {
        return Optional.ofNullable(notes.remove(key));
    }

    /** Returns the locks that exclude calls across bundle updates and restarts of the framework. */
    public NamedLocks locks() {
        return LOCKS;
    }
}
