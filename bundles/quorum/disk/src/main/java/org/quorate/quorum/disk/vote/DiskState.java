package org.quorate.quorum.disk.vote;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.quorate.events.EventTypes;
import org.quorate.events.Occurrence;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.quorum.QuorumExplanation.Proof;
import org.quorate.quorum.QuorumListener;
import org.quorate.quorum.QuorumStatus;
import org.quorate.quorum.disk.lease.Decision.Reason;
import org.quorate.quorum.qdisk.QuorumDisk;
import org.quorate.spi.health.HealthCheck;
import org.quorate.spi.quorum.Heuristics;
import org.quorate.spi.quorum.QuorumDevice;

/** Holds the last tally and the last round, and reports them. It needs no service, because the tally calls it. */
@Component(
        service = {DiskState.class, QuorumListener.class, QuorumDevice.class, QuorumDisk.class, HealthCheck.class},
        property = HealthCheck.NAME + "=quorum-disk")
public final class DiskState implements QuorumListener, QuorumDevice, QuorumDisk, HealthCheck {
    private static final System.Logger LOG = System.getLogger(DiskState.class.getName());

    private volatile @Nullable QuorumStatus tally;
    private volatile @Nullable DiskStatus status;
    private volatile Runnable newRing = () -> {};
    private volatile Consumer<Occurrence> events = _ -> {};
    private String reported = "";
    private Optional<String> reportedRefusal = Optional.empty();

    @Override
    public void quorumChanged(QuorumStatus next) {
        var previous = tally;
        tally = next;
        if (previous == null || !previous.ring().equals(next.ring())) {
            newRing.run();
        }
    }

    void onNewRing(Runnable action) {
        newRing = action;
    }

    void onEvent(Consumer<Occurrence> log) {
        events = log;
    }

    Optional<QuorumStatus> tally() {
        return Optional.ofNullable(tally);
    }

    Optional<DiskStatus> status() {
        return Optional.ofNullable(status).map(last -> last.at(System.nanoTime()));
    }

    synchronized void clear() {
        status = null;
        reported = "";
        newRing = () -> {};
    }

    synchronized void publish(DiskStatus next) {
        status = next;
        notifyAll();
        if (!next.refusal().equals(reportedRefusal)) {
            reportedRefusal = next.refusal();
            reportedRefusal.ifPresent(why -> LOG.log(Level.WARNING, "{0}; the previous quorum disk stays in use", why));
        }
        boolean starting = next.lastAccess().isEmpty() && next.problem().isEmpty();
        var message = (next.votes()
                        ? "the quorum disk votes for this node"
                                + (next.problem().isPresent() ? " until the lease expires: " : ": ")
                        : "the quorum disk does not vote for this node: ")
                + next.reason();
        if (!starting && next.settings().options().votes() && !message.equals(reported)) {
            reported = message;
            boolean bad = next.remedy().isPresent() && next.decision().reason() != Reason.UNVERIFIED;
            LOG.log(bad ? Level.WARNING : Level.INFO, "{0}", message);
            events.accept(Occurrence.of(
                            EventTypes.QUORUM_DISK,
                            bad ? org.quorate.events.Severity.WARNING : org.quorate.events.Severity.INFO,
                            message)
                    .with("device", next.device())
                    .with("votes", next.votes()));
        }
    }

    /** Waits for the next round, or for this time. */
    @SuppressWarnings("WaitNotInLoop") // the caller loops
    synchronized void awaitRound(long millis) throws InterruptedException {
        wait(millis);
    }

    @Override
    public Optional<Status> disk() {
        return status().map(now -> new DiskReport(now).toApi());
    }

    @Override
    public Optional<Report> report() {
        return status().filter(now -> now.settings().options().votes())
                .map(now -> new Report(
                        "quorum disk",
                        now.device(),
                        now.lastAccess().map(time -> new Proof(time, "write and read")),
                        now.reason(),
                        now.otherHolder(),
                        now.votes() ? List.of() : now.remedy().stream().toList()));
    }

    @Override
    public List<Finding> check() {
        var findings = new ArrayList<Finding>();
        status().ifPresent(now -> {
            now.refusal()
                    .ifPresent(why -> findings.add(Finding.ofNode(
                            Severity.WARNING,
                            why,
                            "correct corosync.conf; until then, " + now.device() + " stays in use")));
            now.heuristics()
                    .filter(result -> result.outcome() == Heuristics.Outcome.FAIL)
                    .ifPresent(result -> findings.add(Finding.ofNode(
                            Severity.WARNING,
                            "in a split, the quorum disk prefers the other half: " + result.describe(),
                            "correct the cause, or the command in quorum.device.heuristics")));
            if (now.settings().rules().allVotes() % 2 != 0) {
                findings.add(Finding.ofCluster(
                        Severity.WARNING,
                        "the nodes have an odd number of votes, so the quorum disk only adds a point of failure",
                        "run 'pvecm qdisk remove'"));
            }
            if (!now.settings().options().votes()) {
                findings.add(Finding.ofCluster(
                        Severity.WARNING, "the setup of the quorum disk is incomplete", DiskSetup.START_OVER));
            } else if (List.of(Reason.NO_ACCESS, Reason.DIFFERENT_DISK, Reason.UNVERIFIED)
                    .contains(now.decision().reason())) {
                findings.add(Finding.ofNode(
                        Severity.WARNING,
                        "this node cannot get the vote of the quorum disk: " + now.reason(),
                        now.remedy().orElseThrow()));
            }
        });
        return findings;
    }
}
