package org.quorate.config.active;

import static java.lang.System.Logger.Level.ERROR;
import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.WARNING;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.Hashtable;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ClusterMembers;
import org.quorate.config.ConfigurationException;
import org.quorate.config.CorosyncConf;
import org.quorate.config.KnownNodes;
import org.quorate.config.Problem;
import org.quorate.config.plan.Configured;
import org.quorate.config.plan.Moment;
import org.quorate.config.plan.Plan;
import org.quorate.config.plan.Planner;
import org.quorate.config.readdress.LocalMachine;
import org.quorate.input.IoErrors;
import org.quorate.node.NodeHome;
import org.quorate.node.NodeIdentity;
import org.quorate.node.mode.PassiveMode;

/**
 * Registers the {@link ActiveConfiguration} of the node's file, and who the node is by it. A bad file is told in the log, one line for each
 * problem, and nothing is registered: a thrown exception would reach the operator as a stack trace.
 */
@Component(
        service = {},
        immediate = true)
public final class FileConfiguration {
    private static final System.Logger LOG = System.getLogger(FileConfiguration.class.getName());

    private final NodeHome home;
    private final Loaded loading;
    private final HostAddresses host = HostAddresses.system();
    private @Nullable ServiceRegistration<NodeIdentity> identity;
    private @Nullable ServiceRegistration<?> registration;

    /** Reads the file and resolves its names, which may block. A node that is in no cluster has no file. */
    @Activate
    public FileConfiguration(BundleContext context, @Reference NodeHome home) {
        this.home = home;
        var engine = context.getProperty("quorate.engine");
        this.loading = new Loaded(home, !"corosync".equals(engine), context);
        if (!NodeHome.LOCAL.equals(engine)) {
            load().ifPresent(loaded -> register(context, loaded));
        }
        if (identity == null && PassiveMode.NO_ENGINE.equals(engine)) {
            // The link "local" and the socket pve2 need the node's name, even if the file is invalid.
            identity = home.name()
                    .map(name -> context.registerService(NodeIdentity.class, new NodeIdentity(0, name), null))
                    .orElse(null);
        }
    }

    @Deactivate
    synchronized void close() {
        if (registration != null) {
            registration.unregister();
            registration = null;
        }
        if (identity != null) {
            identity.unregister();
            identity = null;
        }
    }

    private synchronized void register(BundleContext context, Configured loaded) {
        registration = context.registerService(
                new String[] {ActiveConfiguration.class.getName(), KnownNodes.class.getName()},
                new InUse(loaded),
                null);
        var local = loaded.members().local();
        identity = context.registerService(NodeIdentity.class, new NodeIdentity(local.nodeId(), local.name()), null);
    }

    private Optional<Configured> load() {
        try {
            var loaded = loading.first();
            resolveHostName(loaded);
            warn(loaded);
            var members = loaded.members();
            LOG.log(
                    INFO,
                    () -> "configuration " + home.configFile() + ": this is node "
                            + Integer.toUnsignedString(members.localNodeId()) + " ("
                            + members.local().name() + ") of "
                            + members.nodes().size());
            return Optional.of(loaded);
        } catch (ConfigurationException e) {
            e.problems().forEach(problem -> LOG.log(ERROR, problem.toString()));
            return Optional.empty();
        }
    }

    /** Runs for a file, but never for a trial, so that the hosts file needs no revert. */
    private void followManagementAddresses(Configured loaded) {
        try {
            LocalMachine.of(home.root())
                    .follow(loaded.cluster(), loaded.members().local().name(), List.of())
                    .forEach(change -> LOG.log(INFO, "new management address in " + change));
        } catch (IOException e) {
            LOG.log(
                    ERROR,
                    "cannot write the management addresses of corosync.conf to " + IoErrors.withPath(e)
                            + "; fix that, and run 'quorate config reload'");
        }
    }

    private void resolveHostName(Configured loaded) {
        followManagementAddresses(loaded);
        var link = firstLink(loaded);
        if (HostAddresses.appliesTo(link)) {
            host.resolve();
            if (host.usable().isEmpty()) {
                LOG.log(
                        INFO,
                        "the host name resolves to no address of this machine other than loopback, so the management address"
                                + " is that of the first link, {0}; to change that, correct /etc/hosts and run ''quorate config reload''",
                        link.getHostAddress());
            } else {
                LOG.log(
                        INFO,
                        "the management address is {0}",
                        host.management(link).getHostAddress());
            }
        }
    }

    private static InetAddress firstLink(Configured loaded) {
        return loaded.members().local().addresses().firstEntry().getValue().getAddress();
    }

    private static void warn(Configured loaded) {
        loaded.cluster().warnings().forEach(warning -> LOG.log(WARNING, warning));
    }

    /** Tells those who use the service that it has changed. */
    private synchronized void changed(long reloads) {
        if (registration != null) {
            var properties = new Hashtable<String, Object>();
            properties.put(ActiveConfiguration.RELOADS, reloads);
            registration.setProperties(properties);
        }
    }

    /** Thread safe; one change at a time. */
    private final class InUse implements ActiveConfiguration {
        private volatile Configured loaded;

        /** Why the node's own file was not reloaded. */
        private volatile List<String> fileProblems = List.of();

        /** Why the last text that was offered is not used. */
        private volatile List<String> textProblems = List.of();

        /** What is written to the file, and waits for a restart or a reload. */
        private volatile List<String> waiting = List.of();

        /** The configuration to which a trial reverts. */
        private volatile @Nullable Configured beforeTrial;

        private final AwaitedRestart restart = new AwaitedRestart();
        private long reloads;

        /** Written to the file, and not in use yet. */
        private @Nullable ClusterConfig staged;

        InUse(Configured loaded) {
            this.loaded = loaded;
        }

        @Override
        public ClusterConfig cluster() {
            return loaded.cluster();
        }

        @Override
        public ClusterMembers members() {
            return loaded.members();
        }

        @Override
        public InetAddress managementAddress() {
            return host.management(firstLink(loaded));
        }

        @Override
        public boolean lacksHostAddress() {
            return HostAddresses.appliesTo(firstLink(loaded)) && host.usable().isEmpty();
        }

        @Override
        public List<String> refused() {
            return Stream.of(fileProblems, textProblems, waiting)
                    .flatMap(List::stream)
                    .toList();
        }

        @Override
        public Plan plan(Path file) throws ConfigurationException {
            return Planner.plan(loaded, loading.read(file, loaded));
        }

        @Override
        public synchronized void reload() throws ConfigurationException {
            try {
                var next = loading.read(home.configFile(), loaded);
                use(next, Planner.plan(loaded, next));
            } catch (ConfigurationException e) {
                fileProblems = lines(e);
                throw e;
            }
        }

        @Override
        public synchronized boolean reloadWithoutRestart() throws ConfigurationException {
            var next = loading.read(home.configFile(), loaded);
            try {
                use(next, Planner.plan(loaded, next));
            } catch (ConfigurationException _) {
                return false; // the file is valid, but a running node cannot change to it
            }
            return waiting.isEmpty();
        }

        @Override
        public void checkTrial(ClusterConfig next) throws ConfigurationException {
            Reversibility.check(loaded, loading.of(next, loaded));
        }

        @Override
        public synchronized void beginTrial(String text, String name) throws ConfigurationException {
            if (beforeTrial != null || !waiting.isEmpty()) {
                throw new ConfigurationException(List.of(new Problem(
                        name, 0, "", "", "an earlier change is not complete", "see 'quorate config status'")));
            }
            var document = CorosyncConf.parse(text, name)
                    .with(
                            "totem.config_version",
                            Long.toUnsignedString(cluster().configVersion()));
            var next = loading.of(ClusterConfig.parse(document.text(), name, loading.transports()), loaded);
            Reversibility.check(loaded, next);
            var plan = Planner.plan(loaded, next);
            beforeTrial = loaded;
            loaded = next;
            warn(next);
            announce("configuration: trying " + name + " without writing it", plan);
        }

        @Override
        public synchronized void endTrial() {
            var previous = beforeTrial;
            if (previous != null) {
                loaded = previous;
                beforeTrial = null;
                LOG.log(INFO, "configuration: returning to " + home.configFile());
                changed(++reloads);
            }
        }

        @Override
        public boolean isOnTrial() {
            return beforeTrial != null;
        }

        @Override
        public boolean replace(String text, String name) throws ConfigurationException {
            return write(text, name, true);
        }

        @Override
        public boolean stage(String text, String name) throws ConfigurationException {
            return write(text, name, false);
        }

        private synchronized boolean write(String text, String name, boolean useNow) throws ConfigurationException {
            try {
                var cluster = ClusterConfig.parse(text, name, loading.transports());
                var written = staged != null ? staged : beforeTrial != null ? beforeTrial.cluster() : cluster();
                // A rollout that a restart of the file system has interrupted offers its text again.
                boolean resumed = staged != null && staged.document().text().equals(text);
                if (!resumed && !cluster.isNewerThan(written)) {
                    textProblems = ignored(cluster, written);
                    return false;
                }
                var next = loading.of(cluster, loaded);
                var plan = Planner.plan(loaded, next);
                cluster.document().write(home.configFile());
                if (useNow) {
                    use(next, plan);
                } else {
                    staged = cluster;
                    textProblems = List.of();
                    waiting = List.of("version " + Long.toUnsignedString(cluster.configVersion()) + " is written to "
                            + home.configFile() + " and waits for the reload of the corosync members; if none"
                            + " follows, run corosync-cfgtool -R");
                }
                return true;
            } catch (ConfigurationException e) {
                throw refused(e);
            } catch (IOException e) {
                throw refused(new ConfigurationException(List.of(new Problem(
                        home.configFile().toString(),
                        0,
                        "",
                        "",
                        "cannot be written (" + e.getMessage() + ")",
                        "free disk space, or give this user write permission"))));
            }
        }

        private ConfigurationException refused(ConfigurationException why) {
            textProblems = lines(why);
            return why;
        }

        private static List<String> lines(ConfigurationException why) {
            return why.problems().stream().map(Problem::toString).toList();
        }

        /** An older text is normal while the node catches up; an edit with the same version is a mistake. */
        private static List<String> ignored(ClusterConfig offered, ClusterConfig written) {
            return written.isNewerThan(offered)
                            || offered.document()
                                    .text()
                                    .equals(written.document().text())
                    ? List.of()
                    : List.of(offered.document().fileName() + ": ignored, because its config_version is still "
                            + Long.toUnsignedString(written.configVersion()) + "; increase it");
        }

        private void use(Configured next, Plan plan) {
            resolveHostName(next);
            loaded = next;
            staged = null;
            beforeTrial = null;
            fileProblems = List.of();
            textProblems = List.of();
            waiting = restart.after(plan.steps());
            warn(next);
            announce(
                    "configuration " + home.configFile() + ": read again, version "
                            + Long.toUnsignedString(plan.nextVersion()) + " follows version "
                            + Long.toUnsignedString(plan.version()),
                    plan);
        }

        private void announce(String what, Plan plan) {
            LOG.log(INFO, what + "; " + plan.steps().size() + " steps");
            plan.steps()
                    .forEach(step ->
                            LOG.log(step.moment() == Moment.RESTART ? WARNING : INFO, "configuration: " + step));
            changed(++reloads);
        }
    }
}
