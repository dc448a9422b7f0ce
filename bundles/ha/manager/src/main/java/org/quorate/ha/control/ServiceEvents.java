package org.quorate.ha.control;

import java.util.Optional;
import org.quorate.events.EventTypes;
import org.quorate.events.Occurrence;
import org.quorate.events.Severity;
import org.quorate.ha.manager.Duty;
import org.quorate.ha.manager.LocalState;
import org.quorate.ha.manager.Report;
import org.quorate.spi.ha.ResourceAnswer;

/** Derives events from the agent calls on this node. */
final class ServiceEvents {
    private ServiceEvents() {}

    /** Returns the event of a completed call; empty if the call confirmed what was known. */
    static Optional<Occurrence> of(
            String service, Duty duty, ResourceAnswer answer, LocalState before, LocalState after) {
        return (switch (duty) {
                    case START ->
                        Optional.of(
                                answer instanceof ResourceAnswer.Running
                                        ? Occurrence.of(
                                                EventTypes.SERVICE_STARTED, Severity.INFO, service + " was started")
                                        : failed("start", service + " could not be started", answer));
                    case STOP -> stop(service, answer, before);
                    case NONE, PROBE, RESUME, CLAIM, RELEASE ->
                        before.isRunning() && !after.isRunning()
                                ? Optional.of(failed("monitor", service + " has failed", answer))
                                : Optional.<Occurrence>empty();
                })
                .map(what -> what.with("service", service));
    }

    private static Optional<Occurrence> stop(String service, ResourceAnswer answer, LocalState before) {
        if (answer instanceof ResourceAnswer.Stopped) {
            return Optional.of(Occurrence.of(EventTypes.SERVICE_STOPPED, Severity.INFO, service + " was stopped"));
        }
        // A stop is retried indefinitely.
        return before.report().orElse(null) instanceof Report.NotStopped(var _, int attempts)
                        && attempts >= Report.NotStopped.MAX_ATTEMPTS
                ? Optional.empty()
                : Optional.of(failed("stop", service + " could not be stopped", answer));
    }

    private static Occurrence failed(String operation, String message, ResourceAnswer answer) {
        var reason = switch (answer) {
            case ResourceAnswer.Failed failure -> failure.reason();
            case ResourceAnswer.Running _ -> "it is still running";
            case ResourceAnswer.Stopped _ -> "it is not running";
        };
        return Occurrence.of(EventTypes.SERVICE_FAILED, Severity.ERROR, message)
                .withReason(reason)
                .with("operation", operation);
    }
}
