package org.quorate.rename;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ConfigurationException;
import org.quorate.config.FormerNames;
import org.quorate.config.SharedConfiguration;
import org.quorate.group.ProcessGroups;
import org.quorate.node.NodeHome;
import org.quorate.node.NodeIdentity;
import org.quorate.node.NodeProcess;
import org.quorate.node.demand.NodeStart;
import org.quorate.node.lifecycle.NodeLifecycle;
import org.quorate.quorum.Quorum;
import org.quorate.quorum.QuorumStatus;
import org.quorate.rename.Members.Step;
import org.quorate.spi.rename.NodeReferences;
import org.quorate.spi.rename.NodeRename;
import org.quorate.support.Renaming;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;
import org.quorate.tree.TreeWatch;

/** Runs the {@link Participant} of a cluster member, and its {@link Coordinator}. Both are idle unless a rename is recorded. */
@Component(service = RenameService.class, immediate = true)
public final class RenameService {
    private static final System.Logger LOG = System.getLogger(RenameService.class.getName());
    private static final String CONFIGURATION = "corosync.conf";

    /** The write of the new name may need this node's confirmation, and the other members must load the file first. */
    private static final long RESTART_DELAY_MILLIS = 2000;

    private final ClusterTree tree;
    private final ActiveConfiguration active;
    private final SharedConfiguration shared;
    private final NodeIdentity self;
    private final Quorum quorum;
    private final NodeProcess process;
    private final NodeLifecycle lifecycle;
    private final List<NodeReferences> references = new CopyOnWriteArrayList<>();
    private final Loop participating = new Loop("quorate-rename", () -> !follow().isEmpty() || isUnderWay());
    private final Loop coordinating = new Loop("quorate-rename-coordinator", this::coordinate);
    private final RenameGroup group;
    private final Participant participant;
    private final Coordinator coordinator;
    private final List<TreeWatch> watches;
    private final AtomicBoolean restarting = new AtomicBoolean();

    private record Parsed(String text, Optional<ClusterConfig> config) {}

    private volatile Parsed parsed = new Parsed("", Optional.empty());

    /** The problems that were logged last. Used by the participant's thread. */
    private List<String> logged = List.of();

    /** Continues a recorded rename. */
    @Activate
    public RenameService(
            @Reference ClusterTree tree,
            @Reference ActiveConfiguration active,
            @Reference SharedConfiguration shared,
            @Reference NodeIdentity self,
            @Reference NodeHome home,
            @Reference Quorum quorum,
            @Reference ProcessGroups groups,
            @Reference NodeProcess process,
            @Reference NodeLifecycle lifecycle) {
        this.tree = tree;
        this.active = active;
        this.shared = shared;
        this.self = self;
        this.quorum = quorum;
        this.process = process;
        this.lifecycle = lifecycle;
        var journal = new LocalJournal(home.state().resolve("renames"));
        participant = new Participant(tree, active::cluster, () -> List.copyOf(references), journal);
        group = new RenameGroup(groups, self.nodeId(), participating.executor, this::perform, coordinating::wake);
        coordinator = new Coordinator(tree, shared, group, this::state, System::nanoTime);
        watches = List.of(
                tree.watch(Renaming.PREPARED, this::changed),
                tree.watch(Renaming.COMMITTED, this::changed),
                tree.watch(CONFIGURATION, this::changed));
        // A node that was cut off receives the moved files at once, before any watch can report its new name.
        lifecycle.setRenameCheck(() -> identity() != Identity.SETTLED);
        checkIdentity();
        group.join();
        changed();
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addReferences(NodeReferences service) {
        references.add(service);
        participating.wake();
    }

    void removeReferences(NodeReferences service) {
        references.remove(service);
        participating.wake();
    }

    /** Does not wait for the participant's thread, which may be calling a plugin. */
    @Reference(updated = "reloaded")
    void reloaded(ActiveConfiguration unused) {
        checkIdentity();
        changed();
    }

    @Deactivate
    void close() {
        lifecycle.setRenameCheck(() -> false);
        watches.forEach(TreeWatch::close);
        participating.executor.shutdownNow();
        coordinating.executor.shutdownNow();
        group.close();
    }

    private void changed() {
        participating.wake();
        coordinating.wake();
    }

    private boolean isUnderWay() {
        return Renaming.isUnderWay(tree);
    }

    /** Holds this node's managers while its files are under another name, and restarts it when it has a new one. */
    private synchronized Identity checkIdentity() {
        var identity = identity();
        lifecycle.setRenaming(identity != Identity.SETTLED);
        if (identity == Identity.OUTDATED && !restarting.getAndSet(true)) {
            var name = FormerNames.of(active.cluster().document()).current(self.name());
            LOG.log(Level.WARNING, "node {0} was renamed to {1}, and restarts", self.name(), name);
            var _ = participating.executor.schedule(process::startAgain, RESTART_DELAY_MILLIS, TimeUnit.MILLISECONDS);
        }
        return identity;
    }

    private Identity identity() {
        var files = tree.snapshot();
        var text = files.file(CONFIGURATION)
                .map(file -> new String(file.content(), UTF_8))
                .orElse("");
        var last = parsed;
        if (!last.text().equals(text)) {
            last = new Parsed(text, parse(text));
            parsed = last;
        }
        return Identity.of(self, active.cluster(), last.config(), RenameRecord.in(files));
    }

    private static Optional<ClusterConfig> parse(String text) {
        try {
            return Optional.of(ClusterConfig.parse(text, CONFIGURATION));
        } catch (ConfigurationException _) {
            return Optional.empty(); // no node uses an invalid file
        }
    }

    /** Brings this node into the state that the record demands, and returns why it is not there yet. */
    private List<String> follow() throws InterruptedException {
        var identity = checkIdentity();
        var rename = RenameRecord.in(tree.snapshot());
        if (identity == Identity.OUTDATED) {
            return List.of("it is restarting");
        }
        if (!tree.has(Renaming.DIRECTORY) && identity == Identity.SETTLED) {
            return List.of(); // the first rename creates the directory
        }
        if (NodeStart.awaitsPlugins() || !tree.status().quorate()) {
            return List.of("it is starting, or has no quorum");
        }
        if (rename.isEmpty()) {
            return identity == Identity.SETTLED ? resume() : List.of("it has not received its files yet");
        }
        var names = rename.get().names();
        var waiting = new ArrayList<>(participant.suspend(names));
        if (rename.get().committed() && state().find(names.newName()).isEmpty()) {
            waiting.add("it does not use the new corosync.conf yet; see 'quorate config status'");
        }
        return waiting;
    }

    private List<String> resume() throws InterruptedException {
        var problems = new ArrayList<>(participant.resume());
        removeLeftovers().ifPresent(problems::add);
        if (!problems.equals(logged)) {
            problems.forEach(problem -> LOG.log(Level.WARNING, "rename: not complete on this node: {0}", problem));
        }
        logged = problems;
        return problems;
    }

    /** A node that was cut off during its rename may have created its old directory again before it restarted. */
    private Optional<String> removeLeftovers() throws InterruptedException {
        try {
            for (var former : active.formerNames().ofNode(self.name())) {
                if (tree.has("nodes/" + former)) {
                    new NodeFiles(tree, new NodeRename(former, self.name())).removeLeftovers();
                }
            }
            return Optional.empty();
        } catch (TreeException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private Report perform(Step step, NodeRename names) {
        try {
            ClusterTree.await(tree.sync()); // the request may have overtaken the record
            return switch (step) {
                case PLAN ->
                    NodeStart.awaitsPlugins()
                            ? Report.of(List.of("it is starting; wait for it"))
                            : participant.plan(names);
                case FOLLOW -> Report.of(follow());
                case APPLY -> Report.of(apply(names));
            };
        } catch (TreeException e) {
            return Report.of(List.of(String.valueOf(e.getMessage())));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Report.of(List.of("it is stopping"));
        }
    }

    private List<String> apply(NodeRename names) throws InterruptedException {
        boolean committed = RenameRecord.in(tree.snapshot())
                .filter(rename -> rename.committed() && rename.names().equals(names))
                .isPresent();
        var waiting = committed ? follow() : List.of("the rename is not committed");
        return waiting.isEmpty() ? participant.apply(names) : waiting;
    }

    private boolean coordinate() throws InterruptedException {
        try {
            if (isUnderWay() && group.members().stream().findFirst().equals(Optional.of(self.nodeId()))) {
                coordinator.advance();
            } else {
                coordinator.pause();
            }
        } catch (TreeException e) {
            LOG.log(Level.DEBUG, "rename: retrying: {0}", e.getMessage());
            coordinator.pause();
        }
        return isUnderWay();
    }

    ClusterState state() {
        var unsettled = new ArrayList<>(active.refused());
        shared.split().ifPresent(problem -> unsettled.add(problem.toString()));
        if (active.isOnTrial()) {
            unsettled.add("a change of corosync.conf is on trial; confirm or revert it");
        }
        var ring = quorum.status().nodes().stream().map(QuorumStatus.Node::nodeId);
        return new ClusterState(
                active.cluster(),
                active.members(),
                ring.collect(Collectors.toSet()),
                group.members(),
                tree.absentNodes(),
                unsettled);
    }

    RenameCommand command() {
        return new RenameCommand(tree, coordinator, this::state, self);
    }
}
