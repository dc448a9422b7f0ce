package org.quorate.guest.service;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.quorate.access.Caller;
import org.quorate.events.Severity;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.ha.HaRefusedException;
import org.quorate.tasks.Cancellation;

/** Performs an operator's requests to change the power state of one guest. */
record PowerRequests(GuestHost host, Memberships memberships, GuestTasks tasks, BootRecord boot) {
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(60);

    /** An operation on a reserved guest. */
    @FunctionalInterface
    private interface Operation {
        void run(ReservedGuest reserved, Consumer<String> log) throws GuestException, InterruptedException;
    }

    String submit(Caller caller, GuestId guest, String action, Map<String, String> request)
            throws GuestException, InterruptedException {
        Privileges.require(caller, guest.aclPath(), "VM.PowerMgmt");
        var parameters = new Parameters(guest, request);
        boolean skipLock = parameters.skipLock(caller);
        boolean graceful = action.equals("shutdown") || action.equals("reboot");
        // For a start, and a stop that does not overrule, the timeout limits the wait for another operation.
        var timeout = parameters.seconds("timeout", graceful ? SHUTDOWN_TIMEOUT : GuestHost.BUSY_TIMEOUT);
        boolean force = action.equals("stop") || (graceful && parameters.flag("forceStop", false));
        boolean overrule = action.equals("stop") && parameters.flag("overrule-shutdown", true);
        var grace = graceful ? timeout : Duration.ZERO;
        Operation operation = switch (action) {
            case "start" -> (reserved, log) -> start(reserved, guest, skipLock, log);
            case "stop", "shutdown" -> (reserved, log) -> reserved.shutdownInTask(grace, force, log);
            case "reboot" ->
                (reserved, log) -> {
                    requireRunning(reserved, guest);
                    reserved.requireStartable(host.files().committed(guest), skipLock);
                    reserved.shutdownInTask(grace, force, log);
                    Cancellation.commit("it is starting " + guest + " again");
                    reserved.start(skipLock, log);
                };
            case "reset", "suspend", "resume" -> (reserved, _) -> signal(reserved, guest, action);
            default ->
                throw parameters.invalid(
                        "unknown action '" + action + "'; use start, stop, shutdown, reboot, reset, suspend or resume");
        };
        parameters.requireNoOthers();

        boolean stops = action.equals("stop") || action.equals("shutdown");
        if (!(stops && isStray(guest))) {
            host.files().local(guest);
            if ((stops || action.equals("start")) && memberships.isHaManaged(guest)) {
                return requestFromHa(caller, guest, stops, overrule, grace, skipLock);
            }
        }
        if (action.equals("start")) {
            host.files().committed(guest);
        }
        return tasks.run(guest.taskType(action), guest, caller, log -> {
            if (overrule) {
                var stop = new ForcedStop(host, guest);
                requireUnlocked(guest, skipLock || stop.isMigrating());
                for (var other : List.of("shutdown", "reboot")) {
                    tasks.abort(guest.taskType(other), Long.toString(guest.id()), "a stop request");
                }
                boot.settle(guest.id());
                stop.perform(log);
                return;
            }
            try (var reserved = host.reserve(guest, action, graceful ? GuestHost.BUSY_TIMEOUT : timeout)) {
                requireUnlocked(guest, skipLock);
                if (stops) {
                    boot.settle(guest.id());
                }
                operation.run(reserved, log);
            }
        });
    }

    /** Returns whether the guest has a process here although its file is elsewhere or gone. Such a process can still be stopped. */
    private boolean isStray(GuestId guest) throws GuestException, InterruptedException {
        return host.files().read(guest, host.files().node()).isEmpty()
                && host.activity(guest).isPresent();
    }

    private void requireUnlocked(GuestId guest, boolean skipLock) throws GuestException {
        var file = host.files().find(guest.id());
        if (!skipLock && file.isPresent()) {
            file.get().requireUnlocked();
        }
    }

    private void start(ReservedGuest reserved, GuestId guest, boolean skipLock, Consumer<String> log)
            throws GuestException, InterruptedException {
        StaleCopyGuard.warn(host, host.files().local(guest), log);
        if (!reserved.start(skipLock, log)) {
            throw new GuestException(Kind.CONFLICT, guest + " is already running");
        }
        boot.settle(guest.id());
    }

    private void requireRunning(ReservedGuest reserved, GuestId guest) throws GuestException, InterruptedException {
        reserved.requireNoProxmoxProcess();
        if (host.activity(guest).isEmpty()) {
            throw new GuestException(Kind.CONFLICT, guest + " is not running; start it with " + guest.command("start"));
        }
    }

    private void signal(ReservedGuest reserved, GuestId guest, String action)
            throws GuestException, InterruptedException {
        requireRunning(reserved, guest);
        var runtime = host.runtime(guest.type());
        if (action.equals("suspend")) {
            runtime.pause(guest.id(), true);
            host.record(guest, "suspended", Severity.INFO, guest + " was suspended");
        } else if (action.equals("reset")) {
            runtime.reset(guest.id());
            host.record(guest, "reset", Severity.INFO, guest + " was reset");
        } else {
            // Resuming is as dangerous as starting: the guest may have moved while it was paused.
            host.files().committed(guest);
            runtime.pause(guest.id(), false);
            host.record(guest, "resumed", Severity.INFO, guest + " was resumed");
        }
    }

    private String requestFromHa(
            Caller caller, GuestId guest, boolean stop, boolean overrule, Duration timeout, boolean skipLock)
            throws GuestException {
        var ha = memberships.requireHa(guest);
        var forced = new ForcedStop(host, guest);
        requireUnlocked(guest, skipLock || (overrule && forced.isMigrating()));
        return tasks.run(stop ? "hastop" : "hastart", guest, caller, log -> {
            try {
                if (stop) {
                    ha.stop(guest.haId(), timeout);
                } else {
                    ha.configure(guest.haId(), Map.of("state", "started"), false);
                }
            } catch (HaRefusedException e) {
                throw guest.error(Kind.CONFLICT, e);
            }
            if (overrule) {
                forced.cancel(log); // HA would wait for its migration to end.
            }
            log.accept("requested the HA state " + (stop ? "stopped" : "started") + " for " + guest.haId());
        });
    }
}
