package org.quorate.quorum.qnetd;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.quorate.config.QuorumOptions;
import org.quorate.quorum.QuorumExplanation.Proof;
import org.quorate.quorum.QuorumStatus;
import org.quorate.spi.quorum.DeviceVotes.Opinion;
import org.quorate.spi.quorum.Heuristics.Outcome;
import org.quorate.spi.quorum.Heuristics.Result;
import org.quorate.spi.quorum.QuorumDevice;

/** Holds what {@link QnetdDevice} knows about its server. It needs no other service, so that it forms no cycle with the explainer. */
@Component(service = {QnetdReport.class, QuorumDevice.class})
public final class QnetdReport implements QuorumDevice {
    private static final String CONNECTING = "the connection is being opened";

    private @Nullable QnetdSettings server;
    private Opinion opinion = Opinion.SILENT;
    private int members;
    private String problem = CONNECTING;
    private Result heuristics = Result.UNDEFINED;
    private Optional<Proof> proof = Optional.empty();
    private QuorumOptions.@Nullable Device timeouts;
    private Optional<QuorumStatus> tally = Optional.empty();
    private Optional<StatusText.Link> link = Optional.empty();
    private Optional<StatusText.Poll> poll = Optional.empty();

    /** Sets the server; null if none is configured. */
    synchronized void configured(@Nullable QnetdSettings next) {
        if (next == null || server == null || !server.isSame(next)) {
            disconnected(CONNECTING);
            proof = Optional.empty();
            poll = Optional.empty();
        }
        server = next;
    }

    synchronized void useTimeouts(QuorumOptions.Device device) {
        timeouts = device;
    }

    synchronized void counted(QuorumStatus status) {
        tally = Optional.of(status);
    }

    synchronized void connected(String tlsState) {
        link = Optional.of(new StatusText.Link(Instant.now(), tlsState));
        opinion = Opinion.UNDECIDED;
    }

    synchronized void disconnected(String why) {
        opinion = Opinion.SILENT;
        heuristics = Result.UNDEFINED;
        problem = why;
        link = Optional.empty();
    }

    synchronized void replied() {
        proof = Optional.of(new Proof(Instant.now(), "a message from the QNetd server"));
    }

    /** Records the decision about a ring with this number of members. */
    synchronized void decided(Opinion next, int ringMembers) {
        opinion = next;
        members = ringMembers;
        poll = Optional.of(new StatusText.Poll(Instant.now(), next == Opinion.FOR));
    }

    synchronized void checked(Result result) {
        heuristics = result;
    }

    @Override
    public synchronized Optional<Report> report() {
        var settings = server;
        if (settings == null) {
            return Optional.empty();
        }
        // ffsplit rejects a minority even if no other node runs, so that rejection proves nothing about the others.
        boolean minority = settings.net().algorithm().equals("ffsplit")
                && 2 * members < settings.nodes().size();
        boolean elsewhere = opinion == Opinion.AGAINST && !minority;
        var reason = switch (opinion) {
            case SILENT -> "the QNetd server is unreachable (" + problem + ")";
            case UNDECIDED -> "the QNetd server has not decided yet";
            case FOR -> "the QNetd server votes for this partition";
            case AGAINST ->
                elsewhere
                        ? "the QNetd server votes for another partition"
                        : "the QNetd server does not vote for less than half of the nodes (ffsplit)";
        };
        return Optional.of(new Report(
                "QDevice",
                settings.toString(),
                proof,
                reason + (heuristics.outcome() == Outcome.FAIL ? "; " + heuristics.describe() : ""),
                elsewhere ? Optional.of(Set.of()) : Optional.empty(),
                remedies(settings)));
    }

    @Override
    public synchronized Optional<String> toolStatus(boolean verbose) {
        if (server == null || timeouts == null) {
            return Optional.empty();
        }
        var text = new StatusText(server, verbose);
        text.addDevice(timeouts, tally, poll);
        text.addNetSettings();
        text.addConnection(opinion, link, heuristics.outcome(), proof.map(Proof::time));
        return Optional.of(text.toString());
    }

    private List<String> remedies(QnetdSettings settings) {
        var remedies = new ArrayList<String>();
        if (opinion == Opinion.SILENT) {
            remedies.add("check that corosync-qnetd runs at " + settings + " and that this node reaches that TCP port");
        } else if (opinion == Opinion.AGAINST) {
            heuristics
                    .failedCommand()
                    .ifPresent(name -> remedies.add("repair what the heuristic exec_" + name + " tests on this node"));
        }
        return remedies;
    }
}
