package org.quorate.plugins.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.quorate.access.AuditLog;
import org.quorate.group.ProcessGroups;
import org.quorate.input.Excerpt;
import org.quorate.node.NodeHome;
import org.quorate.node.NodeIdentity;
import org.quorate.plugin.PluginException;
import org.quorate.plugin.PluginStatus;
import org.quorate.plugin.Plugins;
import org.quorate.plugins.local.LocalPlugins;
import org.quorate.plugins.local.Versions;
import org.quorate.plugins.rollout.Artifact;
import org.quorate.plugins.rollout.Change;
import org.quorate.plugins.rollout.ClusterView;
import org.quorate.plugins.rollout.Coordinator.Request;
import org.quorate.plugins.rollout.Entry;
import org.quorate.plugins.rollout.Report;
import org.quorate.quorum.Quorum;
import org.quorate.ring.ClusterRing;
import org.quorate.spi.command.Table;
import org.quorate.status.ClusterStatus;
import org.quorate.support.ProductPart;
import org.quorate.support.Sha256;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Validates and audits requests, and starts a rollout for each. */
@Component(
        service = {Plugins.class, ClusterPlugins.class},
        immediate = true)
public final class ClusterPlugins implements Plugins {
    private static final int MAX_QUOTE_CHARS = 200;
    private static final Logger LOG = System.getLogger(ClusterPlugins.class.getName());

    /**
     * The options of an installation.
     *
     * @param sha256 the digest that the file must have
     * @param identity the name and version that the file must have, separated by a space
     * @param nodes the names of the canaries; empty for all nodes
     */
    public record Options(Optional<String> sha256, Optional<String> identity, List<String> nodes, boolean dryRun) {}

    private interface Preparation {
        Request prepare() throws PluginException, IOException, InterruptedException;
    }

    private final BundleContext context;
    private final NodeIdentity identity;
    private final LocalPlugins local;
    private final Quorum quorum;
    private final ClusterRing ring;
    private final JarStore store;
    private final CommittedState committed;
    private final Participant participant;
    private final AtomicBoolean busy = new AtomicBoolean();

    // Dynamic, so that a rollout can replace their providers.
    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable AuditLog auditLog;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable ClusterStatus status;

    /** Opens the node's JAR store. */
    @Activate
    public ClusterPlugins(
            BundleContext context,
            @Reference NodeHome home,
            @Reference NodeIdentity identity,
            @Reference LocalPlugins local,
            @Reference ClusterTree tree,
            @Reference ProcessGroups groups,
            @Reference Quorum quorum,
            @Reference ClusterRing ring)
            throws IOException {
        this.context = context;
        this.identity = identity;
        this.local = local;
        this.quorum = quorum;
        this.ring = ring;
        var directory = home.state().resolve("rollout");
        this.store = new JarStore(directory);
        this.committed = new CommittedState(tree);
        var runner = new ActionRunner(
                local, store, committed, new UnconfirmedPlugins(directory.resolve("unconfirmed")), this::audit);
        this.participant = new Participant(identity.nodeId(), local, store, committed, runner, groups, this::view);
    }

    @Activate
    void start() {
        participant.start();
    }

    @Deactivate
    void stop() {
        participant.close();
    }

    @Override
    public List<PluginStatus> list() {
        var view = participant.view();
        try {
            return StatusList.of(view, committed.read(), participant.departed());
        } catch (PluginException e) {
            return view.reports().entrySet().stream()
                    .flatMap(report -> report.getValue().plugins().stream()
                            .map(plugin -> new PluginStatus(
                                    plugin.name(),
                                    view.name(report.getKey()),
                                    plugin.version(),
                                    plugin.state(),
                                    plugin.source(),
                                    String.valueOf(e.getMessage()))))
                    .sorted(Comparator.comparing(PluginStatus::name).thenComparing(PluginStatus::node))
                    .toList();
        }
    }

    @Override
    public void install(InputStream jar, Optional<String> sha256, String user, Consumer<String> progress)
            throws PluginException, InterruptedException {
        install(jar, new Options(sha256, Optional.empty(), List.of(), false), user, progress);
    }

    /** Installs a bundle or a product with options. */
    public void install(InputStream jar, Options options, String user, Consumer<String> progress)
            throws PluginException, InterruptedException {
        run("install", user, progress, () -> upload(jar, options, user, progress));
    }

    @Override
    public void rollback(String name, String user, Consumer<String> progress)
            throws PluginException, InterruptedException {
        rollback(name, false, user, progress);
    }

    /** Rolls a plugin back, or only checks whether that is possible. */
    public void rollback(String name, boolean dryRun, String user, Consumer<String> progress)
            throws PluginException, InterruptedException {
        run("rollback", user, progress, () -> {
            var entry = installed(name);
            if (!entry.reversible()) {
                throw new PluginException(
                        name + " was already rolled back to " + entry.current().version()
                                + ", and no earlier version is kept; use 'quorate plugin install' or 'quorate plugin remove'");
            }
            return new Request(user, Change.rollback(name, entry), false, dryRun);
        });
    }

    @Override
    public void remove(String name, String user, Consumer<String> progress)
            throws PluginException, InterruptedException {
        remove(name, false, user, progress);
    }

    /** Removes a plugin, or only checks whether that is possible. */
    public void remove(String name, boolean dryRun, String user, Consumer<String> progress)
            throws PluginException, InterruptedException {
        run("remove", user, progress, () -> new Request(user, Change.remove(name, installed(name)), false, dryRun));
    }

    private void run(String verb, String user, Consumer<String> progress, Preparation preparation)
            throws PluginException, InterruptedException {
        if (!busy.compareAndSet(false, true)) {
            throw refused(user, verb, "a rollout is in progress on this node; try again when it has finished");
        }
        RolloutRun run = null;
        try {
            var request = preparation.prepare();
            var change = request.change();
            var action = (request.dryRun() ? "dry run of " : "") + verb + " " + change.name();
            audit(
                    user,
                    action
                            + change.target()
                                    .map(jar -> " " + jar.version() + " (sha256 " + jar.sha256() + ")")
                                    .orElse(""),
                    "started");
            run = new RolloutRun(participant, committed, request, line -> audit(user, action, line));
            run.start(failure -> {
                release();
                audit(
                        user,
                        failure.map(problem -> verb + " " + problem).orElse(action),
                        failure.isEmpty() ? "done" : "failed");
            });
        } catch (PluginException e) {
            throw refused(user, verb, String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw refused(user, verb, "cannot receive the JAR: " + e.getMessage() + "; nothing was changed");
        } finally {
            if (run == null) {
                release();
            }
        }
        run.await(progress);
    }

    boolean isRollingOut() {
        return busy.get() || participant.view().trial().isPresent();
    }

    private void release() {
        participant.pin("");
        busy.set(false);
    }

    private Request upload(InputStream in, Options options, String user, Consumer<String> progress)
            throws PluginException, IOException, InterruptedException {
        var canaries = ids(options.nodes());
        var expected = options.sha256().map(digest -> digest.toLowerCase(Locale.ROOT));
        if (expected.isPresent() && !Artifact.isDigest(expected.get())) {
            throw new PluginException("sha256: found '" + Excerpt.of(expected.get(), MAX_QUOTE_CHARS)
                    + "', must be 64 hexadecimal digits");
        }
        var file = store.createPartial();
        try {
            JarStore.receive(in, file);
            var digest = Sha256.hex(file);
            if (!expected.orElse(digest).equals(digest)) {
                throw new PluginException("the file"
                        + options.identity().map(name -> " of " + name).orElse("") + " has the SHA-256 digest " + digest
                        + ", not " + expected.orElseThrow() + "; obtain the file again");
            }
            var jar = check(file);
            var found = jar.name() + " " + jar.version();
            if (!options.identity().orElse(found).equals(found)) {
                throw new PluginException("the file contains " + found + ", not "
                        + options.identity().orElseThrow() + "; correct the repository's index");
            }
            if (options.dryRun()) {
                jar.parts().forEach(part -> progress.accept(found + " contains " + part));
            }
            EssentialBundles.refuse(context, jar.name());
            var entry = entry(jar.name());
            refuseReusedVersion(jar, entry);
            var change =
                    Change.install(jar.name(), entry, new Artifact(jar.version(), digest, Files.size(file)), canaries);
            participant.pin(digest);
            store.add(file, digest);
            return new Request(user, change, !jar.parts().isEmpty(), options.dryRun());
        } finally {
            Files.deleteIfExists(file);
        }
    }

    private static void refuseReusedVersion(LocalPlugins.Jar jar, Optional<Entry> entry) throws PluginException {
        var known = entry.map(Entry::artifacts).orElse(List.of());
        var conflict = known.stream()
                .flatMap(other ->
                        Versions.conflict(jar.version(), jar.sha256(), other.version(), other.sha256()).stream())
                .findFirst();
        if (conflict.isPresent()
                && known.stream().noneMatch(other -> other.sha256().equals(jar.sha256()))) {
            throw new PluginException(jar.name() + " " + jar.version() + " was refused: " + conflict.get());
        }
    }

    private Set<Integer> ids(List<String> nodes) throws PluginException {
        var known = new TreeMap<String, Integer>();
        participant.view().names().forEach((id, name) -> known.put(name, id));
        for (var node : nodes) {
            if (!known.containsKey(node)) {
                throw new PluginException("the cluster has no node '" + Excerpt.of(node, MAX_QUOTE_CHARS)
                        + "'; give some of " + String.join(", ", known.keySet()));
            }
        }
        known.keySet().retainAll(nodes);
        return Set.copyOf(known.values());
    }

    /** Checks an upload, without showing the operator the name of the temporary file. */
    private LocalPlugins.Jar check(Path file) throws PluginException, InterruptedException {
        try {
            return local.check(file);
        } catch (PluginException e) {
            throw new PluginException(String.valueOf(e.getMessage())
                    .replace(file.toString(), "the file")
                    .replace(file.getFileName().toString(), "the file"));
        }
    }

    private Entry installed(String name) throws PluginException, InterruptedException {
        var entry = entry(name);
        if (entry.isEmpty()) {
            var product = Stream.of(context.getBundles())
                    .filter(bundle -> name.equals(bundle.getSymbolicName()))
                    .flatMap(bundle -> ProductPart.at(bundle.getLocation()).stream())
                    .findFirst();
            if (product.isPresent()) {
                throw new PluginException(
                        name + " is part of the product " + product.get().product() + "; name that product instead");
            }
            var names = committed.read().keySet().stream().sorted().toList();
            throw new PluginException(
                    Excerpt.of(name, MAX_QUOTE_CHARS) + " was not installed with 'quorate plugin install'; "
                            + (names.isEmpty() ? "no plugin was" : "give one of " + String.join(", ", names))
                            + ". To remove a plugin with source deploy, delete it from that directory");
        }
        return entry.get();
    }

    private Optional<Entry> entry(String name) throws PluginException, InterruptedException {
        try {
            committed.sync();
        } catch (TreeException e) {
            throw new PluginException("plugins cannot be changed now: " + e.getMessage() + "; check pvecm status");
        }
        return Optional.ofNullable(committed.read().get(name));
    }

    private ClusterView view(Map<Integer, Report> reports) {
        var names = new HashMap<Integer, String>();
        var nodes = status;
        if (nodes != null) {
            nodes.nodes().forEach(node -> names.put(node.nodeId(), node.name()));
        }
        names.put(identity.nodeId(), identity.name());
        return new ClusterView(
                identity.nodeId(),
                quorum.status().quorate(),
                Set.copyOf(ring.status().members()),
                names,
                reports);
    }

    private PluginException refused(String user, String verb, String problem) {
        audit(user, verb + ": " + problem, "failed");
        return new PluginException(problem);
    }

    private void audit(String user, String action, String outcome) {
        LOG.log(Level.INFO, "{0}", Table.printable("plugin rollout by " + user + ": " + action + ": " + outcome));
        var log = auditLog;
        if (log != null) {
            log.completed("plugin", user, action, outcome);
        }
    }
}
