package org.quorate.config.replicated;

import static org.quorate.config.replicated.Polling.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.ClusterMembers.ResolvedNode;
import org.quorate.config.ConfigurationException;
import org.quorate.config.readdress.AddressEdit;
import org.quorate.config.readdress.ClusterAddresses;
import org.quorate.config.readdress.MoveReport;
import org.quorate.config.readdress.NewAddresses;
import org.quorate.config.readdress.Provisional;
import org.quorate.config.readdress.ReaddressException;
import org.quorate.config.replicated.MemberSurvey.Question;
import org.quorate.config.replicated.MemberSurvey.Report;
import org.quorate.config.replicated.trial.Trial;
import org.quorate.ring.ClusterRing;
import org.quorate.tree.ClusterTree;

/**
 * Moves a running cluster to other addresses, on the calling thread. The confirmation of the trial commits the move: before it, the
 * members revert on their own, and after it, they complete the move on their own.
 */
@Component
public final class Readdress implements ClusterAddresses {
    private static final Duration SWITCH_TIMEOUT = Duration.ofSeconds(20);

    /** The members revert after this time. Operators give whole seconds, so the value also identifies the trials of this class. */
    private static final Duration WINDOW = Duration.ofSeconds(45).plusMillis(1);

    private static final String REPEAT =
            "; the cluster keeps the new addresses; repeat the command to complete the move";

    private final ActiveConfiguration configuration;
    private final ClusterRing ring;
    private final ClusterTree tree;
    private final ReplicatedTrials trials;
    private final MemberSurvey survey;
    private final SharedFile file;

    /** A change of {@code corosync.conf}. */
    private record Change(AddressEdit edit, MoveMethod method) {
        String links() {
            return edit.links().stream().map(String::valueOf).collect(Collectors.joining(" "));
        }
    }

    /** Called by the component runtime. */
    @Activate
    public Readdress(
            @Reference ActiveConfiguration configuration,
            @Reference ClusterRing ring,
            @Reference ClusterTree tree,
            @Reference ReplicatedTrials trials,
            @Reference MemberSurvey survey) {
        this.configuration = configuration;
        this.ring = ring;
        this.tree = tree;
        this.trials = trials;
        this.survey = survey;
        this.file = trials.file();
    }

    /** Returns whether a trial is a move, which needs all its participants. */
    static boolean owns(Trial trial) {
        return trial.window().equals(WINDOW);
    }

    @Override
    public List<String> preview(NewAddresses wanted, boolean force) throws ReaddressException, InterruptedException {
        var report = new MoveReport();
        var _ = plan(wanted, force, report);
        report.refuseIfObstructed();
        return report.asDryRun();
    }

    @Override
    public List<String> move(NewAddresses wanted, boolean force, Consumer<String> progress)
            throws ReaddressException, InterruptedException {
        progress.accept("checking the nodes");
        awaitEarlierMove();
        var report = new MoveReport();
        var change = plan(wanted, force, report);
        report.refuseIfObstructed();
        if (change.isPresent()) {
            tryAndConfirm(change.get(), progress);
            progress.accept("waiting until all members use the confirmed file");
            awaitCompletion();
        }
        if (!wanted.management().isEmpty()) {
            progress.accept("checking the management addresses");
            var failures = new MoveReport();
            ask(Question.FINISH_MOVE, wanted.text()).forEach((node, reply) -> failures.include(node, reply.problem()));
            if (failures.hasObstacles()) {
                throw new ReaddressException(String.join("\n", failures.endingWith("the move is incomplete" + REPEAT)));
            }
        }
        offline().forEach(node -> report.warning(node + " is offline, and follows when it returns"));
        return report.endingWith(
                change.isPresent() ? "the cluster uses the new addresses" : "the cluster uses these addresses already");
    }

    /** An interrupted or concurrent move ends by itself, in one state or the other. The plan reports one that does not. */
    private void awaitEarlierMove() throws InterruptedException {
        var _ = await(WINDOW, () -> trials.running().filter(Readdress::owns).isEmpty());
        var _ = await(
                SWITCH_TIMEOUT,
                () -> !Splits.isCurrent(tree) || trials.running().isPresent() || isSettled());
    }

    private boolean isSettled() {
        return trials.canBegin() && !Provisional.is(configuration.cluster().document());
    }

    // ---- the plan

    /** Reports every change and obstacle. Returns empty if {@code corosync.conf} stays, or if there is no valid successor. */
    private Optional<Change> plan(NewAddresses wanted, boolean force, MoveReport report) throws InterruptedException {
        var present = configuration.cluster();
        var edit = AddressEdit.of(present, wanted, report).filter(AddressEdit::changes);
        checkCluster(report);
        var replies = ask(Question.PREVIEW_MOVE, wanted.text());
        replies.forEach((node, reply) -> report.include(node, reply.problem()));
        if (edit.isEmpty()) {
            return Optional.empty();
        }
        checkSameFile(replies, report);
        offline()
                .forEach(node ->
                        report.risk(force, node + " is offline, so its addresses cannot be checked", "start it"));
        if (!present.quorum().equals(edit.get().next().quorum())) {
            report.obstacle("a trial cannot change the QNetd server; remove the line qdevice=, and edit"
                    + " quorum.device.net.host in corosync.conf");
        }
        AddressEdit.qnetd(present.document())
                .filter(_ -> wanted.qdevice().isEmpty())
                .ifPresent(host -> report.warning("the QNetd server stays at " + host
                        + "; check 'pvecm status' after removing the old addresses from the interfaces"));
        try {
            var method = MemberMove.method(configuration, edit.get().next());
            checkMethod(method, report);
            if (!report.hasObstacles()) {
                var _ = file.checkSuccessor(method.candidate());
            }
            return Optional.of(new Change(edit.get(), method));
        } catch (ConfigurationException e) {
            report.obstacles("with the new addresses, ", e);
            return Optional.empty();
        }
    }

    private void checkCluster(MoveReport report) {
        var others = ring.status().members().stream()
                .filter(node -> !survey.members().contains(node))
                .toList();
        if (!Splits.isCurrent(tree)) {
            report.obstacle("this node has no quorum; if the whole cluster has moved, add --offline on each node;"
                    + " otherwise see 'pvecm explain'");
        } else if (!others.isEmpty()) {
            report.obstacle(trials.names(others) + ": runs corosync or a release before 0.4.0, or is still starting;"
                    + " upgrade it or wait");
        } else if (trials.running().isPresent()) {
            report.obstacle("a change of corosync.conf awaits confirmation; see 'quorate config status'");
        } else if (!isSettled()) {
            report.obstacle("an earlier change of corosync.conf is not in effect yet; see 'quorate config status'");
        }
    }

    private void checkSameFile(Map<String, Report> replies, MoveReport report) {
        var present = configuration.cluster();
        long digest = MemberSurvey.digest(present.document());
        var differing = new ArrayList<String>();
        replies.forEach((node, reply) -> {
            if (reply.digest() != 0 && (reply.digest() != digest || reply.version() != present.configVersion())) {
                differing.add(node);
            }
        });
        file.shared()
                .filter(shared -> MemberSurvey.digest(shared.document()) != digest)
                .ifPresent(_ -> differing.add("the cluster file system"));
        if (!differing.isEmpty() && trials.running().isEmpty()) {
            report.obstacle("the move would discard the different corosync.conf of " + String.join(", ", differing)
                    + "; see 'quorate config status' there");
        }
    }

    private void checkMethod(MoveMethod method, MoveReport report) {
        if (method.temporaryPorts()) {
            report.change("for a few seconds, each link uses its UDP port plus 2, so that no node needs a restart");
        }
        if (method.needsMajority()
                && 2 * offline().size() >= configuration.members().nodes().size()) {
            report.obstacle("the ring switches only if more than half of the nodes are members; start "
                    + String.join(", ", offline()));
        }
    }

    // ---- the steps

    private void tryAndConfirm(Change change, Consumer<String> progress)
            throws ReaddressException, InterruptedException {
        progress.accept("starting a trial of the new addresses");
        Trial trial;
        try (var _ = file.lock()) {
            file.awaitWritable();
            trial = trials.beginLocked(change.method.candidate(), WINDOW);
        } catch (ConfigurationException e) {
            throw new ReaddressException(e.getMessage() + "\n" + afterRevert());
        }
        try {
            progress.accept("waiting until all members reach each other");
            awaitSwitch(trial, change.links());
            progress.accept("confirming the new addresses");
            trials.confirmSwitched(trial);
        } catch (ConfigurationException e) {
            // A confirmation with an unknown outcome can still arrive, and overrides the revert.
            throw new ReaddressException(
                    e.getMessage() + "\nthe cluster ends with either the old or the new addresses; repeat the command");
        } finally {
            trials.abort(trial, "the command has ended without a confirmation");
        }
    }

    private void awaitSwitch(Trial trial, String links) throws ReaddressException, InterruptedException {
        var causes = new ArrayList<String>();
        var _ = await(SWITCH_TIMEOUT, () -> {
            causes.clear();
            causes.addAll(problems(ask(Question.PENDING_MOVE, links)));
            return causes.isEmpty() || !isRunning(trial);
        });
        if (!isRunning(trial)) {
            throw new ReaddressException(trials.lastOutcome().orElse("the trial has ended") + "\n" + afterRevert());
        }
        if (!causes.isEmpty()) {
            trials.abort(trial, causes.getFirst());
            throw new ReaddressException(String.join("\n", causes) + "\n" + afterRevert());
        }
    }

    private String afterRevert() throws InterruptedException {
        return await(SWITCH_TIMEOUT, () -> !configuration.isOnTrial() && trials.canBegin())
                ? "nothing was changed"
                : "the ring has not settled yet; see 'quorate config status' on each node";
    }

    private void awaitCompletion() throws ReaddressException, InterruptedException {
        var causes = new ArrayList<String>();
        boolean complete = await(SWITCH_TIMEOUT.multipliedBy(2), () -> {
            var present = configuration.cluster();
            if (Provisional.is(present.document())) {
                return false;
            }
            var replies = ask(Question.PENDING_MOVE, "");
            causes.clear();
            causes.addAll(problems(replies));
            return causes.isEmpty()
                    && replies.values().stream().allMatch(reply -> reply.version() == present.configVersion());
        });
        if (!complete) {
            causes.add("not all members use the final corosync.conf yet; see 'quorate config status'" + REPEAT);
            throw new ReaddressException(String.join("\n", causes));
        }
    }

    // ---- the state of the cluster

    private boolean isRunning(Trial trial) {
        return trials.running().filter(running -> running.id() == trial.id()).isPresent();
    }

    private List<String> offline() {
        var members = ring.status().members();
        return configuration.members().nodes().stream()
                .filter(node -> !members.contains(node.nodeId())
                        && node.nodeId() != configuration.members().localNodeId())
                .map(ResolvedNode::name)
                .toList();
    }

    /** Returns the replies by node name. */
    private Map<String, Report> ask(Question question, String subject) throws InterruptedException {
        var replies = new TreeMap<String, Report>();
        survey.ask(question, subject, ring.status().members())
                .forEach((node, reply) -> replies.put(trials.names(List.of(node)), reply));
        return replies;
    }

    private static List<String> problems(Map<String, Report> replies) {
        return replies.entrySet().stream()
                .flatMap(reply -> reply.getValue().problem().lines().map(line -> reply.getKey() + ": " + line))
                .toList();
    }
}
