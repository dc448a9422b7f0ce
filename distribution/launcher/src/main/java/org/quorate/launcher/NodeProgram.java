package org.quorate.launcher;

import java.io.IOException;
import java.nio.file.Path;
import java.security.Security;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.quorate.config.ClusterMembers;
import org.quorate.input.IoErrors;
import org.quorate.node.lifecycle.NodeLifecycle;
import org.quorate.node.mode.PassiveMode;

/** Runs one node in the foreground until it is stopped. */
public final class NodeProgram {
    private NodeProgram() {}

    /** Returns whether the node is stopping after a fatal error that it has reported, or is about to restart. */
    public static boolean isShuttingDown() {
        var lifecycle = NodeLifecycle.current();
        return lifecycle.exitCode().isPresent() || lifecycle.isRestartRequested();
    }

    private static String name(ClusterMembers members) {
        return members.local().name() + " (" + Integer.toUnsignedString(members.localNodeId()) + ")";
    }

    /** Each reload of the configuration must resolve host names again. */
    private static void disableNameCache() {
        Security.setProperty("networkaddress.cache.ttl", "0");
        Security.setProperty("networkaddress.cache.negative.ttl", "0");
    }

    /**
     * Returns the exit code when the node has stopped permanently. The node restarts in this process when it joins a cluster, and after a
     * failed join is rolled back.
     *
     * @param distribution the directory that contains {@code system/}
     */
    public static int run(Path distribution, NodeRequest request) throws StartException {
        try {
            return runUntilStopped(distribution, request);
        } catch (StartException e) {
            RefusalLog.write(new HomeDirectories(request.home()), e);
            throw e;
        }
    }

    private static int runUntilStopped(Path distribution, NodeRequest request) throws StartException {
        disableNameCache();
        var initial = new JvmState();
        var service = SystemdNotifier.start();
        try (var mount = new MountProtection();
                var host = new ProxmoxMode(request, mount)) {
            var code = runOrRollBack(distribution, request, mount, host, service);
            while (code.isEmpty()) {
                service.restarting();
                initial.restore();
                NodeLifecycle.begin();
                code = runOrRollBack(distribution, request, mount, host, service);
            }
            service.stopping(Duration.ZERO);
            return code.getAsInt();
        } finally {
            NodeLog.closeDestinations();
        }
    }

    /** Returns the exit code, or empty if the node must restart. */
    private static OptionalInt runOrRollBack(
            Path distribution, NodeRequest request, MountProtection mount, ProxmoxMode host, ServiceState service)
            throws StartException {
        var home = request.home();
        try {
            int code = runOnce(distribution, request, mount, host, service);
            if (NodeLifecycle.current().isRestartRequested() && host.isReleased()) {
                logger().warning("the node does not restart while pve-cluster is stopped; start that unit");
                return OptionalInt.of(0);
            }
            boolean again = NodeLifecycle.current().isRestartRequested()
                    || host.continuesWithoutRing(code)
                    || code != 0 && rollBackJoin(home, List.of());
            return again ? OptionalInt.empty() : OptionalInt.of(code);
        } catch (StartException e) {
            if (!rollBackJoin(home, e.lines())) {
                throw e;
            }
            return OptionalInt.empty();
        }
    }

    /** Rolls back an unconfirmed join and logs the reasons; returns whether there was one. */
    private static boolean rollBackJoin(Path home, List<String> reasons) throws StartException {
        boolean rolledBack = ProvisioningBridge.rollBackJoin(home);
        if (rolledBack) {
            reasons.forEach(logger()::warning);
            logger().warning("the cluster never admitted this node; continuing with the files from before the join");
        }
        return rolledBack;
    }

    private static Logger logger() {
        return Logger.getLogger(NodeProgram.class.getName());
    }

    private static int runOnce(
            Path distribution, NodeRequest request, MountProtection mount, ProxmoxMode host, ServiceState service)
            throws StartException {
        ProvisioningBridge.recover(request.home());
        var notices = new ArrayList<String>();
        NodeOptions options = host.prepare(notices::add); // recovery may have completed a join
        boolean proxmox = request.dropIn().proxmox();
        if (options.hasOwnRing() && !proxmox) {
            notices.addAll(ConfigurationFetch.run(options));
        }
        var members = options.isInCluster()
                ? Optional.of(ConfigurationCheck.members(
                        options.config(), options.name(), options.hasOwnRing(), options.home()))
                : Optional.<ClusterMembers>empty();
        if (options.alone() && !proxmox) {
            ConfigurationCheck.neverHadOne(options.home());
        }
        var settings = PassiveMode.omitsRefusedSettings()
                ? BundleSettings.afterRefusal(distribution, options.home(), options.safeMode())
                : BundleSettings.read(distribution, options.home(), options.safeMode());
        options.home().create();
        var features = request.selectFeatures(distribution);
        try (HomeLock lock = HomeLock.take(options.home());
                var _ = proxmox ? null : PmxcfsLock.take(options.home())) { // ProxmoxMode holds it across restarts
            if (options.hasOwnRing()) {
                ConfigurationCheck.bindable(members.orElseThrow());
            }
            options = new NodeName(options.home()).adopt(request.name(), options, members, notices::add);
            var logging = NodeLog.open(options);
            Logger log = logger();
            log.log(Level.INFO, "node {0} starts, process {1,number,#}, home {2}", new Object[] {
                members.map(NodeProgram::name)
                        .orElse(options.engine().equals(NodeRequest.LOCAL) ? "(standalone)" : "(without a ring)"),
                ProcessHandle.current().pid(),
                options.home().root()
            });
            if (options.alone()) {
                log.log(
                        Level.INFO,
                        "{0} does not exist, so this node is standalone; use ''pvecm create'' or ''pvecm add''"
                                + " to create or join a cluster",
                        proxmox ? "corosync.conf in the cluster file system" : options.config());
            }
            notices.forEach(log::warning);
            if (PassiveMode.omitsRefusedSettings()) {
                log.severe(PassiveMode.REFUSED_SETTINGS + "; correct the error above, and restart quorate");
            }
            members.map(LoopbackCheck::warnings).orElse(List.of()).forEach(log::warning);
            settings.warnings().forEach(log::warning);
            if (options.safeMode()) {
                log.warning(
                        "safe mode: no plugin is started and no built-in bundle is replaced; restart without --safe-mode to use them");
            }
            options.mount().ifPresent(mount::start);
            var framework = new NodeFramework(distribution, options, settings, features);
            // The node may join the ring before all bundles have started.
            StopSignal signal = StopSignal.handle(framework, lock, mount, service);
            try (logging) {
                framework.start(logging, host);
                service.started(framework.probe());
                HeapLimit.guard();
                if (!framework.awaitStopWhile(
                        () -> NodeLifecycle.current().exitCode().isEmpty())) {
                    StopSignal.boundExit(framework);
                }
            } finally {
                signal.forget();
            }
            log.info("stopped");
            return NodeLifecycle.current().exitCode().orElse(0);
        } catch (IOException e) {
            throw StartException.environment(
                    "home " + options.home().root() + ": " + IoErrors.describe(e) + "; see its log directory");
        }
    }
}
