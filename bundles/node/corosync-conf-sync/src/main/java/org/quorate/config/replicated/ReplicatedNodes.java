package org.quorate.config.replicated;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.SshKeys;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ClusterDeparture;
import org.quorate.config.ClusterNodes;
import org.quorate.config.ConfigurationException;
import org.quorate.config.CorosyncConf;
import org.quorate.config.FormerNames;
import org.quorate.config.NodeEntry;
import org.quorate.config.NodelistEdit;
import org.quorate.config.Problem;
import org.quorate.config.SharedConfiguration;
import org.quorate.node.FatalErrors;
import org.quorate.quorum.Quorum;
import org.quorate.quorum.QuorumRefusedException;
import org.quorate.quorum.QuorumStatus;
import org.quorate.ring.ClusterReload;
import org.quorate.ring.RingControl;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Writes who belongs to the cluster into the {@code corosync.conf} of the tree, and tidies up after those who go. */
@Component(immediate = true, configurationPid = "org.quorate.config.replicated")
@Designate(ocd = ReplicatedNodes.Config.class)
public final class ReplicatedNodes implements ClusterNodes, SharedConfiguration, ClusterDeparture {
    private static final System.Logger LOG = System.getLogger(ReplicatedNodes.class.getName());

    @ObjectClassDefinition(name = "Nodes of the cluster")
    @interface Config {
        @AttributeDefinition(
                name = "Join timeout",
                min = "1",
                description =
                        "Seconds within which a new node must join or confirm that it has its files. After that, the join is rolled back.")
        int join_patience_seconds() default 300;
    }

    private final SharedFile file;
    private final NodeFolders folders;
    private final Quorum quorum;
    private final Arrivals arrivals;
    private final Newcomers newcomers;
    private final Withdrawal withdrawal;
    private final Duration patience;
    private final Splits splits;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable RingControl ring;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable SshKeys keys;

    /** Looks for those who have come before. */
    @Activate
    public ReplicatedNodes(
            @Reference ClusterTree tree,
            @Reference Quorum quorum,
            @Reference ActiveConfiguration configuration,
            @Reference Arrivals arrivals,
            @Reference FatalErrors errors,
            @Reference ClusterReload reload,
            @Reference OwnWrites ownWrites,
            @Reference ServiceHosts hosts,
            @Reference Splits splits,
            Config config) {
        this.splits = splits;
        this.folders = new NodeFolders(tree);
        this.file = new SharedFile(tree, folders, hosts, ownWrites, configuration);
        this.quorum = quorum;
        this.arrivals = arrivals;
        this.newcomers = new Newcomers(file, quorum, arrivals, this::takeBack, errors);
        this.withdrawal = new Withdrawal(file, hosts, quorum, reload, ownWrites, this::tidy);
        this.patience = Duration.ofSeconds(config.join_patience_seconds());
        arrivals.tell(this::counted);
        newcomers.lookLater();
    }

    @Deactivate
    void close() {
        arrivals.tellNobody();
        newcomers.close();
    }

    /** Called with the configuration, and again when another file is in use. */
    @Reference(updated = "use")
    void use(ActiveConfiguration service) {
        file.use(service);
        newcomers.lookLater();
    }

    private void counted() {
        file.lookAgain();
        newcomers.lookLater();
    }

    @Override
    public ClusterConfig change(UnaryOperator<CorosyncConf> edit) throws ConfigurationException, InterruptedException {
        return file.change(present -> {
            var edited = edit.apply(present);
            return edited.text().equals(present.text()) ? present : NodelistEdit.next(edited);
        });
    }

    @Override
    public ClusterConfig replace(CorosyncConf next) throws ConfigurationException, InterruptedException {
        return file.change(_ -> file.checkSuccessor(next).document());
    }

    @Override
    public Optional<Problem> split() {
        return splits.find();
    }

    // ---- who comes

    @Override
    public ClusterConfig add(NodeEntry node) throws ConfigurationException, InterruptedException {
        checkReuse(node, file.present());
        return file.change(present -> NodelistEdit.with(present, node));
    }

    @Override
    public ClusterConfig addAgain(NodeEntry node) throws ConfigurationException, InterruptedException {
        makeRoom(node);
        return add(node);
    }

    @Override
    public ClusterConfig invite(NodeEntry node) throws ConfigurationException, InterruptedException {
        makeRoom(node);
        return file.change(
                present -> NodelistEdit.with(present, node, Instant.now().plus(patience)));
    }

    /** Whoever was interrupted tries again. */
    private void makeRoom(NodeEntry node) throws ConfigurationException, InterruptedException {
        check(node);
        if (isStillToCome(node.name(), file.present())) {
            takeBack(node.name());
        }
    }

    @Override
    public ClusterConfig expect(String name) throws ConfigurationException, InterruptedException {
        return file.change(present -> NodelistEdit.withoutEnd(present, name));
    }

    @Override
    public void check(NodeEntry node) throws ConfigurationException {
        if (!arrivals.status().quorate()) {
            throw SharedFile.refused("cannot be changed: the cluster is not quorate", "see pvecm status");
        }
        var present = file.present();
        checkReuse(node, present);
        if (isStillToCome(node.name(), present)) {
            ClusterConfig.of(NodelistEdit.with(NodelistEdit.without(present, node.name()), node)); // in two steps
        } else {
            file.check(NodelistEdit.with(present, node));
        }
    }

    private void checkReuse(NodeEntry node, CorosyncConf present) throws ConfigurationException {
        var offline = file.inUse().members().nodes().stream()
                .map(each -> each.name())
                .filter(name -> !arrivals.isMember(name))
                .toList();
        var reuse = FormerNames.of(present).obstacleToReuse(node.name(), offline);
        if (reuse.isPresent()) {
            var parts = reuse.get().split("; ", 2);
            throw SharedFile.refused("cannot get this node: " + parts[0], parts[1]);
        }
    }

    private boolean isStillToCome(String name, CorosyncConf present) {
        return !arrivals.isMember(name) && NodelistEdit.waiting(present).containsKey(name);
    }

    // ---- who goes

    @Override
    public ClusterConfig remove(String name) throws ConfigurationException, InterruptedException {
        if (file.inUse().members().local().name().equals(name)) {
            throw SharedFile.refused(
                    "cannot remove " + name + ", which is this node",
                    "run this command on another node, or 'pvecm leave' on this one");
        }
        // The quorum status no longer has the name once the new file is loaded.
        var ids = file.inUse().members().nodes().stream()
                .filter(node -> node.name().equals(name))
                .map(node -> node.nodeId())
                .toList();
        var next = file.change(present -> NodelistEdit.without(present, name), () -> end(name));
        file.await(
                name + " is removed, and still a member of the ring",
                () -> arrivals.status().nodes().stream().noneMatch(node -> ids.contains(node.nodeId())));
        expectNoMoreThan(next, name);
        tidy(name);
        return next;
    }

    @Override
    public ClusterConfig takeBack(String name) throws ConfigurationException, InterruptedException {
        var next = file.change(present -> {
            if (!isStillToCome(name, present)) {
                throw SharedFile.refused(
                        "has no node " + name + " with a pending join", "remove a member with pvecm delnode");
            }
            return NodelistEdit.without(present, name);
        });
        tidy(name);
        return next;
    }

    @Override
    public Standing standing() {
        return withdrawal.standing();
    }

    @Override
    public List<String> obstacles() {
        return withdrawal.obstacles();
    }

    @Override
    public void withdraw(Supplier<List<String>> callerObstacles) throws ConfigurationException, InterruptedException {
        withdrawal.withdraw(callerObstacles);
    }

    /** It cannot use a file in which it is not, and the others would wait for it. */
    private void end(String name) {
        var control = ring;
        for (var node : arrivals.status().nodes()) {
            if (control != null && node.name().equals(name)) {
                control.kill(node.nodeId(), name + " was removed from the cluster");
            }
        }
    }

    /** As long as the votes of the one that goes are there, they are expected, too. */
    private void expectNoMoreThan(ClusterConfig next, String gone) throws ConfigurationException, InterruptedException {
        int votes = next.nodes().stream().mapToInt(NodeEntry::votes).sum()
                + arrivals.status().device().map(QuorumStatus.Device::votes).orElse(0);
        if (next.quorum().expectedVotes().isEmpty() && arrivals.status().highestExpected() > votes) {
            try {
                quorum.expectVotes(votes);
                // Then it is counted: before, what the removed node leaves could not be tidied up without quorum.
                file.await(gone + " is removed, and its votes are still expected", () -> {
                    var status = arrivals.status();
                    return status.quorate() || status.highestExpected() <= votes;
                });
            } catch (QuorumRefusedException e) {
                LOG.log(Level.WARNING, "{0} is removed, and its votes are still expected: {1}", gone, e.getMessage());
            }
        }
    }

    private void tidy(String gone) throws InterruptedException {
        try {
            if (!folders.remove(gone)) {
                LOG.log(
                        Level.WARNING,
                        "nodes/{0} still contains files, possibly of guests; move them to other nodes or remove them",
                        gone);
            }
        } catch (TreeException e) {
            LOG.log(Level.WARNING, "nodes/{0} is not removed: {1}; remove it", gone, e.getMessage());
        }
        var service = keys;
        try {
            if (service != null) {
                service.withdraw(gone);
            }
        } catch (AccessRefusedException e) {
            LOG.log(
                    Level.WARNING,
                    "priv/authorized_keys still has the keys of {0}: {1}; remove the lines that end with @{0}",
                    gone,
                    e.getMessage());
        }
    }
}
