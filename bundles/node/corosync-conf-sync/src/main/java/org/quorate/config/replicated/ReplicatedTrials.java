package org.quorate.config.replicated;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.ClusterMembers.ResolvedNode;
import org.quorate.config.ConfigurationException;
import org.quorate.config.ConfigurationTrials;
import org.quorate.config.CorosyncConf;
import org.quorate.config.Problem;
import org.quorate.config.replicated.trial.Trial;
import org.quorate.config.replicated.trial.TrialMessage;
import org.quorate.config.replicated.trial.TrialState.Outcome;
import org.quorate.config.replicated.trial.TrialState.Status;
import org.quorate.group.ProcessGroups;
import org.quorate.ring.ClusterReload;
import org.quorate.ring.ClusterRing;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Checks and carries out the operator's requests to begin, confirm and revert a trial. */
@Component(
        immediate = true,
        service = {ConfigurationTrials.class, ReplicatedTrials.class})
public final class ReplicatedTrials implements ConfigurationTrials {
    static final String CONFIRM_WITHOUT_QUORUM =
            "the unconfirmed change reverts by itself when its time expires (see 'pvecm config status');"
                    + " confirm again if quorum returns before that, or run 'pvecm config revert'";

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private record Endpoint(int nodeId, int link, String address) {}

    private final ActiveConfiguration configuration;
    private final ClusterRing ring;
    private final ClusterReload reload;
    private final ClusterTree tree;
    private final SharedFile file;
    private final TrialRunner runner;
    private final Confirmations confirmations;

    /** Joins the group of the nodes that support trials. */
    @Activate
    public ReplicatedTrials(
            @Reference ActiveConfiguration configuration,
            @Reference ProcessGroups groups,
            @Reference ClusterRing ring,
            @Reference ClusterReload reload,
            @Reference ClusterTree tree,
            @Reference TrialJournal journal,
            @Reference ServiceHosts hosts,
            @Reference OwnWrites ownWrites) {
        this.configuration = configuration;
        this.ring = ring;
        this.reload = reload;
        this.tree = tree;
        this.file = new SharedFile(tree, new NodeFolders(tree), hosts, ownWrites, configuration);
        this.runner = new TrialRunner(groups, configuration, journal);
        this.confirmations = new Confirmations(tree);
        runner.join();
    }

    @Reference(updated = "changed")
    void changed(ActiveConfiguration unused) {
        runner.configurationChanged();
    }

    @Deactivate
    void close() {
        confirmations.close();
        runner.close();
    }

    @Override
    public void begin(CorosyncConf next, Duration window) throws ConfigurationException, InterruptedException {
        if (window.compareTo(MIN_WINDOW) < 0 || window.compareTo(MAX_WINDOW) > 0) {
            throw refused("the time for the confirmation must be between 5s and 24h", "");
        }
        try (var _ = file.lock()) {
            file.awaitWritable();
            var _ = beginLocked(next, window);
        }
    }

    /** As {@link #begin}, for a caller that holds the lock of the {@link #file}. */
    Trial beginLocked(CorosyncConf next, Duration window) throws ConfigurationException, InterruptedException {
        var parsed = file.checkSuccessor(next);
        var participants = participants();
        configuration.checkTrial(parsed);
        requireSettled();
        var trial = new Trial(
                ThreadLocalRandom.current().nextLong(),
                runner.version(),
                parsed.configVersion(),
                window,
                participants,
                next.text());
        runner.send(new TrialMessage.Start(trial));
        awaitStart(trial);
        return trial;
    }

    SharedFile file() {
        return file;
    }

    /** Returns whether all members support trials, and the previous change is complete. */
    boolean canBegin() {
        return runner.members().containsAll(ring.status().members()) && isSettled();
    }

    Optional<Trial> running() {
        return runner.status().map(Status::trial);
    }

    /** Reverts this trial on all members that this node reaches, unless it has ended. Returns at once. */
    void abort(Trial trial, String reason) {
        runner.abort(trial, reason);
    }

    private Set<Integer> participants() throws ConfigurationException {
        if (reload.hasCorosyncMembers()) {
            throw refused(
                    "a member runs corosync, which cannot revert a change", "apply the file without --confirm-within");
        }
        var members = ring.status().members();
        var unable = members.stream()
                .filter(node -> !runner.members().contains(node))
                .toList();
        if (!unable.isEmpty()) {
            throw refused(
                    names(unable) + " cannot revert a change: release 0.1.0, or still starting",
                    "upgrade or wait, or apply the file without --confirm-within");
        }
        return Set.copyOf(members);
    }

    private void requireSettled() throws ConfigurationException {
        if (!isSettled()) {
            throw refused("an earlier change is not in effect yet", "see 'quorate config status' and the node's log");
        }
    }

    private boolean isSettled() {
        return !tree.has(Confirmations.FILE)
                && !file.presentConfiguration().isNewerThan(configuration.cluster())
                && isInEffect();
    }

    private boolean isInEffect() {
        return isInEffect(ring, configuration);
    }

    /** Returns whether the ring uses the configured transport and exactly the configured addresses. */
    static boolean isInEffect(ClusterRing ring, ActiveConfiguration configuration) {
        var status = ring.status();
        var wanted = configuration.members().nodes().stream()
                .flatMap(node -> node.addresses().entrySet().stream()
                        .map(link -> new Endpoint(
                                node.nodeId(),
                                link.getKey(),
                                link.getValue().getAddress().getHostAddress())))
                .collect(Collectors.toSet());
        var used = status.links().stream()
                .map(link -> new Endpoint(link.nodeId(), link.link(), link.address()))
                .collect(Collectors.toSet());
        return status.transport()
                        .equals(Optional.of(configuration.cluster().totem().transport()))
                && used.equals(wanted);
    }

    private void awaitStart(Trial trial) throws ConfigurationException, InterruptedException {
        boolean answered = runner.await(
                TIMEOUT,
                () -> ending(trial).isPresent()
                        || runner.status()
                                .filter(status -> status.trial().id() == trial.id()
                                        && status.unproven().isEmpty())
                                .isPresent());
        var ending = ending(trial);
        if (ending.isPresent()) {
            throw refused(ending.get().text(), "");
        }
        if (!answered) {
            runner.send(new TrialMessage.Abort(trial.id(), "not all members have loaded it"));
            throw refused(
                    "not all members have loaded the file, so it is reverted",
                    "see 'pvecm status' and 'quorate config status'");
        }
    }

    private Optional<TrialRunner.Ending> ending(Trial trial) {
        return runner.last().filter(ending -> ending.trial().id() == trial.id());
    }

    @Override
    public long confirm(boolean force) throws ConfigurationException, InterruptedException {
        return confirm(status -> force ? List.of() : objections(status), "try again, revert, or confirm with --force");
    }

    /** Confirms this trial if all participants run it. The caller has seen the ring switch. */
    void confirmSwitched(Trial trial) throws ConfigurationException, InterruptedException {
        var _ = confirm(
                status -> status.trial().id() != trial.id()
                        ? List.of("another change has replaced it")
                        : status.unproven().isEmpty()
                                ? List.of()
                                : List.of("no contact with " + names(status.unproven())),
                "");
    }

    private long confirm(Function<Status, List<String>> check, String remedy)
            throws ConfigurationException, InterruptedException {
        current();
        Trial trial;
        try (var _ = file.lock(CONFIRM_WITHOUT_QUORUM)) {
            file.awaitWritable();
            var status = current();
            var objections = check.apply(status);
            if (!objections.isEmpty()) {
                throw refused("not confirmed: " + String.join("; ", objections), remedy);
            }
            trial = status.trial();
            commit(trial);
        }
        var version = "version " + Long.toUnsignedString(trial.version());
        if (!runner.await(
                TIMEOUT,
                () -> runner.version() != trial.base() && runner.status().isEmpty())) {
            throw refused(
                    version + " is confirmed, but this node has not stored it yet", "see 'quorate config status'");
        }
        if (!configuration.cluster().document().text().equals(trial.text())) {
            throw refused(version + " was replaced by another change at the same time", "see 'quorate config status'");
        }
        return trial.version();
    }

    private void commit(Trial trial) throws ConfigurationException, InterruptedException {
        try {
            confirmations.commit(trial.text());
        } catch (TreeException e) {
            throw refused(
                    (e.mayHaveBeenApplied() ? "the outcome of the confirmation is unknown: " : "not confirmed: ")
                            + e.getMessage(),
                    "see 'quorate config status' on a quorate node");
        }
    }

    private Status current() throws ConfigurationException {
        return runner.status()
                .filter(status -> !status.isExpired(System.nanoTime()))
                .orElseThrow(() -> refused(
                        "no change awaits confirmation on this node",
                        lastOutcome().orElse("")));
    }

    private List<String> objections(Status status) {
        var objections = new ArrayList<String>();
        if (!status.unproven().isEmpty()) {
            objections.add("no contact with " + names(status.unproven())
                    + ", which would revert and may need the new file copied by hand");
        }
        if (!isInEffect()) {
            objections.add("the ring has not switched to the new transport or addresses (see the node's log)");
        }
        return objections;
    }

    @Override
    public long revert() throws ConfigurationException, InterruptedException {
        var trial = current().trial();
        runner.abort("requested on " + configuration.members().local().name());
        if (!runner.await(
                TIMEOUT, () -> ending(trial).isPresent() && runner.status().isEmpty())) {
            throw refused("the revert has not completed yet", "see 'quorate config status'");
        }
        if (runner.version() != trial.base()) {
            throw refused("not reverted: " + lastOutcome().orElse(""), "");
        }
        return trial.version();
    }

    @Override
    public Optional<Pending> pending() {
        return runner.status()
                .map(status -> new Pending(
                        status.trial().version(),
                        Duration.ofNanos(Math.max(0, status.deadline() - System.nanoTime())),
                        objections(status)));
    }

    @Override
    public Optional<String> lastOutcome() {
        return runner.last()
                .map(ending -> ending.outcome() == Outcome.REVERTED
                                && runner.version() != ending.trial().base()
                        ? ending.text() + "; version " + Long.toUnsignedString(runner.version())
                                + " has been applied since"
                        : ending.text());
    }

    String names(Collection<Integer> nodes) {
        var known = configuration.members().nodes();
        return nodes.stream()
                .map(id -> known.stream()
                        .filter(node -> node.nodeId() == id)
                        .map(ResolvedNode::name)
                        .findFirst()
                        .orElse("node " + Integer.toUnsignedString(id)))
                .sorted()
                .collect(Collectors.joining(", "));
    }

    private static ConfigurationException refused(String why, String nextStep) {
        return new ConfigurationException(List.of(new Problem("corosync.conf", 0, "", "", why, nextStep)));
    }
}
