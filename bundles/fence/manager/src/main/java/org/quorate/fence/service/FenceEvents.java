package org.quorate.fence.service;

import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.quorate.access.UserConfig;
import org.quorate.events.EventLog;
import org.quorate.events.EventTypes;
import org.quorate.events.Occurrence;
import org.quorate.events.Severity;
import org.quorate.fence.FenceEvidence;
import org.quorate.fence.FenceProof;
import org.quorate.fence.FenceRequest;

/** Records fencing in the event log, if there is one. Thread safe; never blocks. */
final class FenceEvents {
    private final AtomicReference<@Nullable EventLog> log = new AtomicReference<>();

    void bind(EventLog service) {
        log.set(service);
    }

    void unbind(EventLog service) {
        log.compareAndSet(service, null);
    }

    /** Returns the id of the event, or an empty string. */
    String started(FenceRequest request, boolean member) {
        return record(about(request, EventTypes.FENCE_STARTED, Severity.INFO, "started")
                .with("member", member));
    }

    void failed(FenceRequest request, String started, String reason, Duration took) {
        record(about(request, EventTypes.FENCE_FAILED, Severity.ERROR, "failed")
                .withCause(started)
                .withReason(reason)
                .with(EventTypes.DURATION, took.toMillis()));
    }

    void confirmed(FenceProof proof, String started, String message) {
        record(Occurrence.of(EventTypes.FENCE_CONFIRMED, Severity.WARNING, message)
                .withCause(started)
                .withActor(proof.evidence() == FenceEvidence.WATCHDOG ? "" : proof.user())
                .with("target", proof.node())
                .with("action", word(proof.action()))
                .with("evidence", word(proof.evidence()))
                .with("devices", String.join(",", proof.devices()))
                .with("proof", proof.version())
                .with(EventTypes.DURATION, proof.took().toMillis()));
    }

    private static Occurrence about(FenceRequest request, String type, Severity severity, String verb) {
        return Occurrence.of(type, severity, request.node() + " " + word(request.action()) + " " + verb)
                .withActor(request.user())
                .with("target", request.node())
                .with("action", word(request.action()));
    }

    /** Describes for the log who has caused an action. */
    static String origin(String user) {
        return user.equals(UserConfig.AUTOMATIC) ? "automatic" : "requested by " + user;
    }

    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    private String record(Occurrence occurrence) {
        var present = log.get();
        return present == null ? "" : present.record(occurrence).id();
    }
}
