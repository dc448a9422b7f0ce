package org.quorate.launcher;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.quorate.clusterfs.fuse.kernel.LockFile;
import org.quorate.input.IoErrors;
import org.quorate.node.lifecycle.NodeLifecycle;
import org.quorate.node.mode.PassiveMode;

/**
 * The launcher's part of {@code --proxmox}, which outlives restarts of the framework: it holds the lock of pmxcfs, selects the engine, and
 * keeps the files readable if the ring cannot run. See {@code docs/design/proxmox.md}. Thread safe.
 */
final class ProxmoxMode implements AutoCloseable {
    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration LOCK_PAUSE = Duration.ofMillis(100);
    private static final Path RESTART_FLAG = Path.of("/run/pve-cluster/cfs-restart-flag");

    private final NodeRequest request;
    private final HomeDirectories home;
    private final MountProtection mount;
    private final Path ringUnit;
    private final Optional<HeldEndpoints> endpoints;
    private @Nullable LockFile lock;

    /** Whether the current start runs the ring. */
    private boolean hasRing;

    /** Whether the next start must omit the ring. */
    private boolean ringRefused;

    ProxmoxMode(NodeRequest request, MountProtection mount) {
        this(request, mount, Path.of("/etc/systemd/system/corosync.service"));
    }

    ProxmoxMode(NodeRequest request, MountProtection mount, Path ringUnit) {
        this.ringUnit = ringUnit;
        this.request = request;
        this.home = new HomeDirectories(request.home());
        this.mount = mount;
        var places = new HeldEndpoints.Places(request.mount(), "pve2", Path.of("/run/quorate-pve"));
        this.endpoints = SystemdStore.find()
                .filter(_ -> request.dropIn().proxmox())
                .map(store -> new HeldEndpoints(store, places));
        endpoints.ifPresent(_ -> mount.setHeld());
    }

    /** Locks the database, and returns the options that it calls for. The consumer receives messages for the log. */
    synchronized NodeOptions prepare(Consumer<String> report) throws StartException {
        var options = NodeOptions.of(request);
        if (!request.dropIn().proxmox()) {
            return options;
        }
        lock();
        boolean restarting = openEndpoints() || Files.exists(RESTART_FLAG);
        var selected = selectEngine(options, report);
        endpoints.ifPresent(held -> {
            held.setRestarting(restarting && !selected.engine().equals(PassiveMode.NO_ENGINE));
            NodeLifecycle.current().setEndpoints(held);
        });
        return selected;
    }

    /** Lets callers wait from now on. Returns whether the previous process has left endpoints. */
    private boolean openEndpoints() {
        return endpoints.map(HeldEndpoints::open).orElse(false);
    }

    private NodeOptions selectEngine(NodeOptions options, Consumer<String> report) throws StartException {
        hasRing = false;
        if (options.pinned()) {
            return options;
        }
        if (!new PmxcfsRules(home, options.name(), report).apply()) {
            return options.standalone();
        }
        var reason = "the previous start failed with an error that is in the log";
        try {
            if (!ringRefused) {
                var member = options.withEngine(NodeRequest.TOTEM);
                ConfigurationFetch.run(member).forEach(report);
                checkRing();
                hasRing = true;
                return member;
            }
        } catch (StartException e) {
            reason = String.join("; ", e.lines());
        }
        ringRefused = false;
        NodeLifecycle.current().setRingProblem(Optional.of(reason));
        report.accept("the ring is not started, so the cluster file system is read-only: " + reason
                + "; after correcting that, run 'systemctl restart corosync'");
        return options.withEngine(PassiveMode.NO_ENGINE);
    }

    /** Watches a new framework for bundles that do not lease their endpoints. */
    void watch(BundleContext framework) {
        endpoints.map(OlderServers::new).ifPresent(framework::addBundleListener);
    }

    /** Returns whether {@code pve-cluster} is stopped, so that other programs may be changing the database. */
    synchronized boolean isReleased() {
        return request.dropIn().proxmox() && lock == null;
    }

    /** Returns whether a node that has stopped with this exit code must start again without its ring. */
    synchronized boolean continuesWithoutRing(int exitCode) {
        ringRefused = hasRing && lock != null && exitCode == StartException.CONFIGURATION;
        return ringRefused;
    }

    /**
     * Returns the service that the shell's {@code ProxmoxUnitCommands} calls. It runs the named step, and returns whether the framework must
     * restart. It has JDK types, because the launcher shares no classes with bundles, and fails with {@link IllegalStateException}.
     */
    Predicate<String> steps(NodeOptions running) {
        return step -> {
            try {
                return run(step, running);
            } catch (StartException e) {
                throw new IllegalStateException(e.getMessage(), e);
            }
        };
    }

    private synchronized boolean run(String step, NodeOptions running) throws StartException {
        switch (step) {
            case "release" -> {
                endpoints.ifPresent(HeldEndpoints::release);
                mount.suspend();
                refreshStagedGuests();
                close();
                return false;
            }
            case "acquire" -> {
                lock();
                running.mount().ifPresent(mount::start);
                openEndpoints();
                endpoints.ifPresent(held -> held.setRestarting(false)); // the ring has continued
                var rules = new PmxcfsRules(
                        home, running.name(), Logger.getLogger(getClass().getName())::warning);
                return !running.pinned() && rules.apply() == running.alone();
            }
            case "check-ring" -> {
                boolean omitted = running.engine().equals(PassiveMode.NO_ENGINE);
                if (omitted) {
                    checkRing();
                }
                return omitted;
            }
            default -> throw new IllegalArgumentException(step);
        }
    }

    /** The database is closed now, and {@code pvecm add} deletes it next. A failure must not keep the unit from stopping. */
    private void refreshStagedGuests() {
        try {
            ProvisioningBridge.refreshStagedGuests(home.root());
        } catch (IOException e) {
            Logger.getLogger(getClass().getName())
                    .warning("the staged guests lack the changes since the join began: " + IoErrors.describe(e));
        }
    }

    private void checkRing() throws StartException {
        if (Files.exists(ringUnit) && !Files.isRegularFile(ringUnit)) {
            throw StartException.environment("corosync.service is masked; run 'systemctl unmask corosync'");
        }
        ConfigurationCheck.bindable(ConfigurationCheck.members(
                home.defaultConfig(), NodeOptions.of(request).name(), true, home));
    }

    private void lock() throws StartException {
        var file = home.root().resolve("db").resolve(PmxcfsLock.FILE);
        long deadline = System.nanoTime() + LOCK_TIMEOUT.toNanos();
        try {
            // Resetting a host often deletes the directories to which the home links.
            for (var name : List.of("etc", "db", "log")) {
                var link = home.root().resolve(name);
                if (Files.isSymbolicLink(link) && Files.notExists(link)) {
                    Files.createDirectories(
                            link.resolveSibling(Files.readSymbolicLink(link)),
                            PosixFilePermissions.asFileAttribute(
                                    PosixFilePermissions.fromString(name.equals("etc") ? "rwxr-xr-x" : "rwxr-x---")));
                }
            }
            home.create();
            var directory = FileTrees.parent(file).toRealPath();
            NodeLifecycle.current().setRingDirectory(directory.resolveSibling("corosync"));
            while (lock == null) {
                lock = LockFile.tryLock(file).orElse(null);
                if (lock == null && System.nanoTime() - deadline >= 0) {
                    throw StartException.environment(
                            "the database in " + directory
                                    + " is locked by pmxcfs or another node; stop that process, for example with 'killall pmxcfs'");
                } else if (lock == null) {
                    LockSupport.parkNanos(LOCK_PAUSE.toNanos());
                }
            }
        } catch (IOException e) {
            throw StartException.environment(file + ": " + IoErrors.describe(e) + "; check space and permissions");
        }
    }

    /** Unlocks the database. */
    @Override
    public synchronized void close() {
        if (lock != null) {
            lock.close();
            lock = null;
        }
    }
}
