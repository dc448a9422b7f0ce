package org.quorate.quorum.disk.sbd.reader;

import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;
import org.quorate.events.Occurrence;
import org.quorate.events.Severity;
import org.quorate.health.Finding;

/** Describes a reader's status as an event and as health findings. */
final class Reports {
    private static final String UNARMED = "SBD cannot fence this node";
    private static final String FAILING =
            "the SBD mailbox cannot be checked, so the watchdog will reset this machine unless the disk returns in time";
    private static final String FENCED = "this node was fenced by SBD";
    private static final String RESETTING = "SBD is resetting this machine";

    private Reports() {}

    static Optional<Occurrence> event(ReaderStatus status) {
        var event = switch (status.state()) {
            case STARTING -> null;
            case ARMED -> Occurrence.of("sbd.armed", Severity.INFO, "SBD is armed");
            case UNARMED -> Occurrence.of("sbd.unarmed", Severity.WARNING, UNARMED);
            case FAILING -> Occurrence.of("sbd.failing", Severity.ERROR, FAILING);
            case FENCED -> Occurrence.of("sbd.fenced", Severity.WARNING, FENCED);
            case RESETTING -> Occurrence.of("sbd.reset", Severity.ERROR, RESETTING);
        };
        return Optional.ofNullable(event).map(known -> known.withReason(status.detail()));
    }

    static Level level(Occurrence event) {
        return switch (event.severity()) {
            case INFO -> Level.INFO;
            case WARNING -> Level.WARNING;
            case ERROR -> Level.ERROR;
        };
    }

    static List<Finding> findings(ReaderStatus status) {
        return switch (status.state()) {
            case STARTING -> List.of();
            case ARMED ->
                status.risk().isEmpty()
                        ? List.of()
                        : List.of(
                                Finding.ofNode(
                                        org.quorate.health.Severity.WARNING,
                                        status.risk()
                                                + ", so the programs sbd and fence_sbd would report success too early",
                                        "shorten the watchdog's timeout, or run 'quorate sbd create --force --watchdog SECONDS'"));
            case UNARMED -> critical(UNARMED, status);
            case FAILING -> critical(FAILING, status);
            case FENCED -> critical(FENCED, status);
            case RESETTING -> critical(RESETTING, status);
        };
    }

    /** The remedy follows the last semicolon of a detail. */
    private static List<Finding> critical(String summary, ReaderStatus status) {
        var detail = status.detail();
        int end = detail.lastIndexOf("; ");
        return List.of(Finding.ofNode(
                org.quorate.health.Severity.CRITICAL,
                summary + ": " + (end < 0 ? detail : detail.substring(0, end)),
                end < 0 ? "check the shared disk and the watchdog" : detail.substring(end + 2)));
    }
}
