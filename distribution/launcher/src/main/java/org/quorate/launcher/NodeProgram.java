package org.quorate.launcher;

import java.io.IOException;
import java.nio.file.Path;
import java.security.Security;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.quorate.config.ClusterMembers;

/** Runs one node in the foreground until it is stopped. */
public final class NodeProgram {
    /** System property: exit code of a node that stops itself, set by {@code org.quorate.node.runtime}. */
    private static final String EXIT_CODE = "quorate.exit";

    /** System property: the node is to start again, set by the same bundle. */
    private static final String AGAIN = "quorate.again";

    private NodeProgram() {}

    /** Whether the node has met something that it cannot go on with, and has said so, or is about to start again. */
    public static boolean endsItself() {
        return System.getProperty(EXIT_CODE) != null || Boolean.getBoolean(AGAIN);
    }

    private static String name(ClusterMembers members) {
        return members.local().name() + " (" + Integer.toUnsignedString(members.localNodeId()) + ")";
    }

    /** Names are resolved when the configuration is read, and then as they are at that moment. */
    private static void askForNamesAnew() {
        Security.setProperty("networkaddress.cache.ttl", "0");
        Security.setProperty("networkaddress.cache.negative.ttl", "0");
    }

    /**
     * Returns when the node has stopped for good. One that becomes a member of a cluster meanwhile starts again, with the files that it has
     * then; and so does one that could not stay what it had become.
     *
     * @param distribution the folder with {@code system/}
     */
    public static int run(Path distribution, NodeRequest request) throws StartException {
        askForNamesAnew();
        var initial = new JvmState();
        try (var mount = new MountProtection()) {
            var code = tryLife(distribution, request, mount);
            while (code.isEmpty()) {
                initial.restore();
                code = tryLife(distribution, request, mount);
            }
            return code.getAsInt();
        }
    }

    /** Absent if it is to start again. */
    private static OptionalInt tryLife(Path distribution, NodeRequest request, MountProtection mount)
            throws StartException {
        var home = request.home();
        try {
            int code = live(distribution, request, mount);
            boolean again = Boolean.getBoolean(AGAIN) || code != 0 && isAsBefore(home, List.of());
            return again ? OptionalInt.empty() : OptionalInt.of(code);
        } catch (StartException e) {
            if (!isAsBefore(home, e.lines())) {
                throw e;
            }
            return OptionalInt.empty();
        }
    }

    /** It has just become a member, and could not go on as one, for reasons that are not in the log yet. */
    private static boolean isAsBefore(Path home, List<String> reasons) throws StartException {
        boolean left = ProvisioningBridge.rollBackJoin(home);
        if (left) {
            reasons.forEach(logger()::warning);
            logger().warning(
                            "the cluster has never admitted this node, so it goes on with the files from before it joined");
        }
        return left;
    }

    private static Logger logger() {
        return Logger.getLogger(NodeProgram.class.getName());
    }

    private static int live(Path distribution, NodeRequest request, MountProtection mount) throws StartException {
        ProvisioningBridge.recover(request.home());
        NodeOptions options = NodeOptions.of(request); // what was settled may make it a member
        var members = options.isInCluster()
                ? Optional.of(ConfigurationCheck.members(options.config(), options.name(), options.hasOwnRing()))
                : Optional.<ClusterMembers>empty();
        if (options.alone()) {
            ConfigurationCheck.neverHadOne(options.home());
        }
        options.home().create();
        try (HomeLock lock = HomeLock.take(options.home())) {
            if (options.hasOwnRing()) {
                ConfigurationCheck.bindable(members.orElseThrow());
            }
            NodeLog.open(options.home().log());
            Logger log = logger();
            log.log(Level.INFO, "node {0} starts, process {1,number,#}, home {2}", new Object[] {
                members.map(NodeProgram::name).orElse("in no cluster"),
                ProcessHandle.current().pid(),
                options.home().root()
            });
            if (options.alone()) {
                log.log(
                        Level.WARNING,
                        "there is no {0}, so this node is in no cluster yet; ''pvecm create'' makes one, ''pvecm add'' joins one,"
                                + " while it runs",
                        options.config());
            }
            options.mount().ifPresent(mount::start);
            var framework = new NodeFramework(distribution, options);
            // It may be in the ring before all of it is started.
            StopSignal signal = StopSignal.handle(framework, lock, mount);
            try {
                framework.start();
                HeapLimit.guard();
                Compilers.hurry();
                framework.awaitStop();
            } finally {
                signal.forget();
            }
            log.info("stopped");
            return Integer.getInteger(EXIT_CODE, 0);
        } catch (IOException e) {
            throw StartException.environment(
                    "home " + options.home().root() + ": " + Reason.of(e) + "; see its folder log");
        }
    }
}
