package org.quorate.integration.layers;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaFieldAccess.AccessType;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.access.UserConfig;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ConfigurationException;
import org.quorate.ha.config.Scheduling;
import org.quorate.tree.AbsentNode;
import org.quorate.tree.RuntimeState;
import org.quorate.tree.TemporaryPaths;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

/** Enforces the dependency rules of docs/architecture.md. */
@Tag("slow")
class LayeringTest {
    private static final Path BUNDLES = Path.of("../bundles");
    private static final JavaClasses ALL = importAll();

    /** Packages of each provider; what stands in several bundles' names is told apart by these. */
    private static final List<String> PROVIDERS = List.of(
            "org.quorate.group.host..",
            "org.quorate.group.corosync..",
            "org.quorate.group.local..",
            "org.quorate.quorum.votes..",
            "org.quorate.quorum.heuristics..",
            "org.quorate.quorum.qnetd..",
            "org.quorate.status.service..",
            "org.quorate.clusterfs.service..",
            "org.quorate.clusterfs.sqlite..",
            "org.quorate.clusterfs.fuse..",
            "org.quorate.history.service..",
            "org.quorate.ha.service..",
            "org.quorate.ha.ocf..",
            "org.quorate.fence.redfish..",
            "org.quorate.quorum.disk..",
            "org.quorate.storage.drbd..",
            "org.quorate.firewall..",
            "org.quorate.peers..",
            "org.quorate.storage.service..",
            "org.quorate.storage.replication..",
            "org.quorate.guest.service..",
            "org.quorate.guest.migration..",
            "org.quorate.guest.qemu..",
            "org.quorate.guest.lxc..",
            "org.quorate.fence.service..",
            "org.quorate.fence.exec..",
            "org.quorate.fence.ipmi..",
            "org.quorate.access.certificates..",
            "org.quorate.access.users..",
            "org.quorate.access.audit..",
            "org.quorate.access.joining..",
            "org.quorate.access.machine..",
            "org.quorate.access.ldap..",
            "org.quorate.clusterfs.nio..",
            "org.quorate.settings.replicated..",
            "org.quorate.matrix..",
            "org.quorate.health.service..",
            "org.quorate.health.checks..",
            "org.quorate.events.service..",
            "org.quorate.log..",
            "org.quorate.metrics..",
            "org.quorate.ipc.corosync..",
            "org.quorate.ipc.pve2..",
            "org.quorate.timeseries.archive..",
            "org.quorate.timeseries.export..",
            "org.quorate.netcheck.cluster..",
            "org.quorate.transport.knet..",
            "org.quorate.transport.udpu..",
            "org.quorate.transport.udp..",
            "org.quorate.compression.lz4..",
            "org.quorate.compression.zstd..",
            "org.quorate.rest..",
            "org.quorate.console..",
            "org.quorate.tasks.service..",
            "org.quorate.conditions..",
            "org.quorate.plugins..",
            "org.quorate.inventory.service..",
            "org.quorate.shell..");

    /** The mechanism itself, and libraries that do not run in a node. */
    private static final String[] WITHOUT_SUPERVISION = {
        "org.quorate.threads..", "org.quorate.simulator..", "org.quorate.transport.kit..", "org.quorate.plugin.kit.."
    };

    private static JavaClasses importAll() {
        try (var bundles = Files.walk(BUNDLES, 2)) {
            var folders = new ArrayList<Path>();
            bundles.map(bundle -> bundle.resolve("target/classes"))
                    .filter(classes -> !classes.startsWith(BUNDLES.resolve("products"))) // see ShippedProductsTest
                    .filter(Files::isDirectory)
                    .forEach(folders::add);
            return new ClassFileImporter().importPaths(folders);
        } catch (IOException e) {
            throw new AssertionError("cannot read the bundles' classes", e);
        }
    }

    @Test
    void thereAreClassesToJudge() {
        assertThat(ALL.size()).isGreaterThan(200);
        for (var provider : PROVIDERS) {
            var name = provider.substring(0, provider.length() - 2);
            assertThat(ALL.stream().anyMatch(type -> type.getPackageName().startsWith(name)))
                    .as(name)
                    .isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "org.quorate.totem..",
                "org.quorate.link..",
                "org.quorate.netcheck.probe..",
                "org.quorate.quorum.votes..",
                "org.quorate.quorum.wire..",
                "org.quorate.quorum.disk.lease..",
                "org.quorate.clusterfs.tree..",
                "org.quorate.clusterfs.wire..",
                "org.quorate.clusterfs.replica..",
                "org.quorate.clusterfs.commit..",
                "org.quorate.clusterfs.merge..",
                "org.quorate.status.log..",
                "org.quorate.status.wire..",
                "org.quorate.status.exchange..",
                "org.quorate.pve.formats..",
                "org.quorate.conditions.election..",
                "org.quorate.plugins.rollout..",
                "org.quorate.guest.migration.core..",
                "org.quorate.storage.drbd.core..",
                "org.quorate.events.causes..",
                "org.quorate.events.observe..",
                "org.quorate.config.replicated.trial..",
                "org.quorate.guest.order..",
                "org.quorate.guest.jobs.core..",
                "org.quorate.ha.config..",
                "org.quorate.ha.manager..",
                "org.quorate.ha.control..",
                "org.quorate.fence.sequence.."
            })
    void coresKnowOnlyTheJdkAndEachOtherAndTouchNothing(String core) {
        var itself = switch (core.split("\\.")[2]) {
            case "clusterfs" ->
                List.of(
                        "org.quorate.clusterfs.tree..",
                        "org.quorate.clusterfs.wire..",
                        "org.quorate.clusterfs.replica..",
                        "org.quorate.clusterfs.commit..",
                        "org.quorate.clusterfs.merge..");
            case "status" ->
                List.of("org.quorate.status.log..", "org.quorate.status.wire..", "org.quorate.status.exchange..");
            case "ha" ->
                List.of(
                        "org.quorate.ha..",
                        "org.quorate.spi.ha..",
                        "org.quorate.events..",
                        "org.quorate.pve.formats..");
            case "events" -> List.of("org.quorate.events..", "org.quorate.ring..", "org.quorate.quorum..");
            case "pve" -> // for the records Realm and FileProblem
                List.of(core, "org.quorate.access..", "org.quorate.spi.files..", "org.quorate.health..");
            case "fence" -> List.of("org.quorate.fence..", "org.quorate.spi.fence..");
            case "quorum" -> List.of(core, "org.quorate.quorum.votes..", "org.quorate.quorum.wire..");
            default -> List.of(core);
        };
        var allowed = new ArrayList<>(itself);
        allowed.addAll(List.of("java.lang..", "java.util..", "java.nio..", "java.time..", "java.security.."));
        allowed.addAll(List.of("java.io..", "java.math..", "org.jspecify..", "org.osgi.annotation.."));
        if (core.equals("org.quorate.link..") || core.equals("org.quorate.netcheck.probe..")) {
            allowed.addAll(List.of("java.net..", "javax.crypto.."));
        }
        check(classes()
                .that()
                .resideInAPackage(core)
                .should()
                .onlyDependOnClassesThat(DescribedPredicate.describe(
                        "are of the JDK or the core",
                        type -> type.isPrimitive()
                                || core.startsWith(type.getPackageName() + ".probe") // the contract it answers with
                                || core.equals("org.quorate.ha.control..") // how its store refuses a write
                                        && (type.isEquivalentTo(TreeException.class)
                                                || type.isEquivalentTo(TreeError.class)
                                                || type.isEquivalentTo(AbsentNode.class))
                                || core.equals("org.quorate.clusterfs.merge..") // which paths it merges, and how
                                        && (type.isEquivalentTo(RuntimeState.class)
                                                || type.getName().startsWith(UserConfig.class.getName()))
                                || core.equals("org.quorate.clusterfs.tree..") // which names are temporary
                                        && type.isEquivalentTo(TemporaryPaths.class)
                                || type.isArray()
                                || allowed.stream()
                                        .map(name -> name.substring(0, name.length() - 2))
                                        .anyMatch(type.getPackageName()::startsWith))));
        check(noClasses()
                .that()
                .resideInAPackage(core)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("java.nio.file..", "java.nio.channels..", "java.util.concurrent.locks.."));
        // An address says where to, and opens nothing.
        check(noClasses()
                .that()
                .resideInAPackage(core)
                .should()
                .dependOnClassesThat()
                .haveNameMatching("java\\.net\\.(?!Inet(4|6|Socket)?Address$|UnknownHostException$).*"));
        check(noClasses()
                .that()
                .resideInAPackage(core)
                .should()
                .dependOnClassesThat()
                .haveNameMatching("java\\.io\\.(File|RandomAccessFile|Print|Console).*"));
        check(noClasses().that().resideInAPackage(core).should().callMethod(System.class, "nanoTime"));
        check(noClasses().that().resideInAPackage(core).should().callMethod(System.class, "currentTimeMillis"));
        check(noClasses()
                .that()
                .resideInAPackage(core)
                .should()
                .dependOnClassesThat()
                .areAssignableTo(Thread.class));
    }

    @Test
    void noProviderKnowsAnother() {
        for (var provider : PROVIDERS) {
            var others =
                    PROVIDERS.stream().filter(other -> !other.equals(provider)).toArray(String[]::new);
            check(noClasses()
                    .that()
                    .resideInAPackage(provider)
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(others));
        }
    }

    @Test
    void theSimulatorKnowsOnlyTheCoresAndTheParserOfConfigurationsAndNobodyKnowsIt() {
        check(classes()
                .that()
                .resideInAPackage("org.quorate.simulator..")
                .should()
                .onlyDependOnClassesThat(resideInAnyPackage(
                                "org.quorate.simulator..",
                                "org.quorate.totem..",
                                "org.quorate.quorum.votes..",
                                "org.quorate.quorum.wire..",
                                "org.quorate.clusterfs.tree..",
                                "org.quorate.clusterfs.wire..",
                                "org.quorate.clusterfs.replica..",
                                "org.quorate.clusterfs.commit..",
                                "org.quorate.clusterfs.merge..",
                                "org.quorate.ha",
                                "org.quorate.ha.control..",
                                "org.quorate.ha.manager..",
                                "org.quorate.spi.ha..",
                                "org.quorate.fence",
                                "org.quorate.fence.sequence..",
                                "org.quorate.spi.fence..",
                                "java..",
                                "org.jspecify..",
                                "org.osgi.annotation..")
                        .or(type(TreeException.class))
                        .or(type(TreeError.class))
                        .or(type(AbsentNode.class))
                        .or(type(Scheduling.class))
                        .or(type(ClusterConfig.class))
                        .or(type(ConfigurationException.class))));
        check(noClasses()
                .that()
                .resideOutsideOfPackage("org.quorate.simulator..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("org.quorate.simulator.."));
    }

    @Test
    void contractsKnowNoProvider() {
        check(noClasses()
                .that()
                .resideInAnyPackage(
                        "org.quorate.spi..",
                        "org.quorate.netcheck",
                        "org.quorate.tree..",
                        "org.quorate.history",
                        "org.quorate.tasks",
                        "org.quorate.inventory",
                        "org.quorate.fence",
                        "org.quorate.access",
                        "org.quorate.status",
                        "org.quorate.ring..",
                        "org.quorate.node")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(PROVIDERS.toArray(String[]::new)));
    }

    @Test
    void theLauncherOnlyStartsANode() {
        checkProgram(
                "launcher",
                "access", // the log masks secrets
                "node..",
                "support",
                "threads..",
                "input..",
                "config",
                "config.catchup",
                "provisioning",
                "provisioning.home",
                "clusterfs.fuse.kernel",
                "clusterfs.tree");
    }

    /** The CLI reaches a running node through its shell socket. It uses the store only for the database of a stopped node. */
    @Test
    void theCliUsesContractsAndLibraries() {
        checkProgram(
                "cli",
                "launcher",
                "support",
                "access",
                "events",
                "events.store",
                "events.timeline",
                "health",
                "health.report",
                "health.checks", // doctor applies a node's rules to corosync and pmxcfs
                "health.files",
                "quorum",
                "quorum.votequorum",
                "ring",
                "spi.files",
                "input",
                "node.mode",
                "config",
                "config.readdress",
                "plugin",
                "plugins.repository",
                "provisioning..",
                "pve.formats",
                "shell.wire",
                "shell.guard",
                "operations..",
                "spi.operation",
                "shell.corosync",
                "netcheck",
                "netcheck.command",
                "netcheck.host",
                "netcheck.probe",
                "spi.store",
                "tree",
                "clusterfs.tree",
                "clusterfs.sqlite",
                "clusterfs.service");
    }

    @Test
    void theToolsUseTheCliAndTheSimulator() {
        checkProgram(
                "tools",
                "cli..",
                "launcher",
                "config",
                "simulator..",
                "ha..",
                "spi.ha",
                "pve.formats",
                "tree",
                "support",
                "input");
        noClasses()
                .that()
                .resideOutsideOfPackage("org.quorate.tools.hasim")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("org.quorate.ha..", "org.quorate.spi.ha")
                .because("only ha-sim runs the HA controllers")
                .check(new ClassFileImporter().importPath(Path.of("../distribution/tools/target/classes")));
    }

    /** Both may authenticate users and look up nodes. The shell also has the commands of the ring and the quorum. */
    @Test
    void theFrontEndsNameNoFeatureAndEditNoFile() {
        var frontEnds = noClasses()
                .that()
                .resideInAnyPackage("org.quorate.rest..", "org.quorate.shell..", "org.quorate.operations..");
        var features = Stream.of(
                        "ha",
                        "fence",
                        "guest",
                        "storage",
                        "filter",
                        "firewall",
                        "history",
                        "timeseries",
                        "events",
                        "netcheck",
                        "plugin",
                        "panel",
                        "tasks",
                        "provisioning",
                        "pve.edit")
                .map(name -> "org.quorate." + name + "..")
                .toArray(String[]::new);
        check(frontEnds.should().dependOnClassesThat(resideInAnyPackage(features)));
        check(
                frontEnds
                        .should()
                        .accessTargetWhere(
                                DescribedPredicate.describe(
                                        "it changes a file; declare an operation in the file's feature",
                                        access -> access.getTarget()
                                                .getFullName()
                                                .matches(
                                                        "org\\.quorate\\.(tree\\.ClusterTree\\.(update|put)|access\\.Accounts\\.change)\\(.*"))));
    }

    @Test
    void noBundleDependsOnAProgram() {
        check(noClasses()
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("org.quorate.launcher..", "org.quorate.cli..", "org.quorate.tools.."));
    }

    /** Checks that a module of the distribution uses, of our own packages, only itself and those given. */
    private static void checkProgram(String module, String... allowed) {
        var own = "org.quorate." + module + "..";
        var others = Stream.of(allowed).map(name -> "org.quorate." + name).toArray(String[]::new);
        noClasses()
                .should()
                .dependOnClassesThat(resideInAnyPackage("org.quorate..")
                        .and(resideInAnyPackage(own)
                                .or(resideInAnyPackage(others))
                                .negate()))
                .check(new ClassFileImporter().importPath(Path.of("../distribution", module, "target/classes")));
    }

    /** The cluster file system's own provider implements the option, and the plugin kit runs outside a node. */
    @Test
    void filesAreReplacedByDurableFiles() {
        var rule = noClasses()
                .that()
                .resideOutsideOfPackages("org.quorate.support", "org.quorate.clusterfs.nio", "org.quorate.plugin.kit")
                .should()
                .accessField(StandardCopyOption.class, "ATOMIC_MOVE")
                .because("a rename without fsync can leave an empty file; use DurableFiles");
        check(rule);
        for (var module : List.of("launcher", "cli")) {
            rule.check(new ClassFileImporter().importPath(Path.of("../distribution", module, "target/classes")));
        }
    }

    @Test
    void processesAreStartedByPrograms() {
        checkOnlySupportUses(
                "java\\.lang\\.(ProcessBuilder\\.<init>|Runtime\\.exec).*",
                "Programs",
                "LaunchedProcess"); // the released NodeProcess.pvecm returns a ProcessBuilder
    }

    @Test
    void functionsAreLinkedByNative() {
        checkOnlySupportUses(
                "java\\.lang\\.foreign\\.Linker\\b.*",
                "Native",
                "PamProgram", // runs as a single class file in its own JVM
                "WatchdogFile"); // self-fencing depends only on the JDK
    }

    /** Also fails for an exception that is no longer needed. The plugin kit runs outside a node. */
    private static void checkOnlySupportUses(String target, String replacement, String... exceptions) {
        var users = ALL.stream()
                .filter(resideInAnyPackage("org.quorate.support", "org.quorate.plugin.kit..")
                        .negate())
                .filter(type -> type.getAccessesFromSelf().stream()
                        .anyMatch(access -> access.getTarget().getFullName().matches(target)))
                .map(type -> type.getSimpleName());
        assertThat(users).as("use org.quorate.support." + replacement).containsExactlyInAnyOrder(exceptions);
    }

    /** These classes configure a library. State that outlives a bundle belongs in NodeLifecycle. */
    @Test
    void noStateIsKeptInSystemProperties() {
        var writers = ALL.stream()
                .filter(type -> type.getCodeUnits().stream()
                        .anyMatch(code ->
                                calls(code, "java\\.lang\\.System\\.(setProperty|clearProperty|getProperties)\\(.*")))
                .map(type -> type.getSimpleName());
        assertThat(writers)
                .isSubsetOf(
                        "BoundedServer",
                        "Commands",
                        "HistoryRecorder",
                        "FelixServer",
                        "JvmState",
                        "PmxcfsRules",
                        "RedfishMock",
                        "SqliteTreeStore",
                        "SshShell")
                .isNotEmpty();
    }

    /** The JDK's executors hide failures, and cancel a periodic task after its first one. */
    @Test
    void executorsAreCreatedBySupervised() {
        var unsupervised = "java\\.util\\.(Timer\\.<init>|concurrent\\.("
                + "Executors\\.new(?!VirtualThreadPerTask)|(\\w*ThreadPoolExecutor|ForkJoinPool)\\.<init>"
                + "|CompletableFuture\\.runAsync)).*";
        check(noClasses()
                .that()
                .resideOutsideOfPackages(WITHOUT_SUPERVISION)
                .should()
                .accessTargetWhere(DescribedPredicate.describe(
                        "it creates an executor; use Supervised.executor",
                        access -> access.getTarget().getFullName().matches(unsupervised))));
    }

    /** A virtual thread that is not kept does one job, and the launcher logs its failure. */
    @Test
    void platformThreadsAndThreadsKeptInFieldsAreSupervised() {
        var unsupervised = ALL.stream()
                .filter(resideInAnyPackage(WITHOUT_SUPERVISION).negate())
                .flatMap(type -> type.getCodeUnits().stream())
                .filter(LayeringTest::createsLongLivedThread)
                .filter(code -> !calls(code, "org\\.quorate\\.threads\\.Supervised\\..*"))
                .filter(code -> !calls(code, ".*\\.FutureTask\\.get\\(\\)")) // the caller receives the failure
                .map(JavaCodeUnit::getFullName);
        assertThat(unsupervised)
                .as("wrap the thread's work in Supervised.vital, restarting or logged")
                .isEmpty();
    }

    private static boolean createsLongLivedThread(JavaCodeUnit code) {
        boolean kept = code.getFieldAccesses().stream()
                .anyMatch(access -> access.getAccessType() == AccessType.SET
                        && access.getTarget().getRawType().isEquivalentTo(Thread.class));
        return calls(code, "java\\.lang\\.Thread\\.(ofPlatform|<init>).*")
                || kept && calls(code, "java\\.lang\\.Thread\\.(ofVirtual|startVirtualThread).*");
    }

    private static boolean calls(JavaCodeUnit code, String target) {
        return code.getCallsFromSelf().stream()
                .anyMatch(call -> call.getTarget().getFullName().matches(target));
    }

    private static void check(ArchRule rule) {
        rule.check(ALL);
    }
}
