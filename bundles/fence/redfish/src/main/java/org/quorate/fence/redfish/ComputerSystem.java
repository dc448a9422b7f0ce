package org.quorate.fence.redfish;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.fence.redfish.RedfishException.Kind;

/** The power of one Redfish ComputerSystem. Only the state {@code Off} counts as off. */
final class ComputerSystem {
    private static final Duration POLL = Duration.ofMillis(500);
    private static final int MAX_LISTED = 8;

    private final Session session;
    private final String link;
    private final Deadline deadline;

    private ComputerSystem(Session session, String link, Deadline deadline) {
        this.session = session;
        this.link = link;
        this.deadline = deadline;
    }

    /** Logs in, and selects the configured system or else the only one. */
    static ComputerSystem find(Session session, Parameters parameters, Deadline deadline)
            throws RedfishException, InterruptedException {
        var configured = parameters.system();
        var root = session.open();
        return new ComputerSystem(
                session, configured.isPresent() ? configured.get() : onlyMember(session, root.document()), deadline);
    }

    private static String onlyMember(Session session, Document root) throws RedfishException, InterruptedException {
        var systems = session.get(root.get("Systems")
                .link()
                .orElseThrow(() -> new RedfishException("the service root has no Systems; check redfish_uri")));
        var members = systems.get("Members").items();
        var links = members.stream().flatMap(member -> member.link().stream()).toList();
        if (links.isEmpty()) {
            throw new RedfishException("the BMC lists no system; check the account's privileges, or set systems_uri");
        }
        boolean paged = systems.get("Members@odata.nextLink").text().isPresent();
        if (members.size() > 1 || paged) { // never left to the program, which would switch the last one
            throw new RedfishException("the BMC manages several systems; set systems_uri to one of "
                    + String.join(", ", links.stream().limit(MAX_LISTED).toList())
                    + (paged || links.size() > MAX_LISTED ? ", ..." : ""));
        }
        return links.getFirst();
    }

    boolean isOn() throws RedfishException, InterruptedException {
        return !state(session.get(link)).equals("Off");
    }

    private String state(Document system) throws RedfishException {
        return system.get("PowerState")
                .text()
                .map(String::strip)
                .orElseThrow(() -> new RedfishException(
                        Kind.TRANSIENT, link + " reports no PowerState; check that systems_uri names a single system"));
    }

    /** Returns when the BMC reports the wanted state. */
    void switchTo(boolean on) throws RedfishException, InterruptedException {
        var system = session.get(link);
        var state = state(system);
        boolean accepted = false;
        while (!reached(state, on)) {
            // A shutdown in progress may hang, so ForceOff does not wait for it.
            if (accepted || (on && isTransition(state))) {
                deadline.pause(POLL);
                system = poll();
            } else {
                var reply = reset(system, on);
                accepted = reply.succeeded();
                system = accepted ? poll() : afterRefusal(reply, state, on);
            }
            state = state(system);
        }
    }

    private static boolean reached(String state, boolean on) {
        return on ? state.equals("On") || state.equals("Paused") : state.equals("Off");
    }

    private static boolean isTransition(String state) {
        return state.equals("PoweringOn") || state.equals("PoweringOff");
    }

    /** A BMC may refuse a reset during a transition and for some seconds after it, or because the state has just been reached. */
    private Document afterRefusal(Reply refusal, String before, boolean on)
            throws RedfishException, InterruptedException {
        if (refusal.status() == Reply.UNAUTHORIZED || refusal.status() == 403) {
            throw refusal.failure();
        }
        var system = session.get(link);
        var state = state(system);
        if (reached(state, on)) {
            return system;
        }
        boolean temporary = isTransition(before) || isTransition(state) || refusal.isStateConflict();
        if (!temporary || deadline.left().compareTo(POLL.multipliedBy(2)) <= 0) {
            throw refusal.failure();
        }
        deadline.pause(POLL);
        return poll();
    }

    /** Reads the system until it has a state. A BMC can be unavailable briefly while the power changes. */
    private Document poll() throws RedfishException, InterruptedException {
        while (true) {
            try {
                var system = session.get(link);
                state(system);
                return system;
            } catch (RedfishException e) {
                if (e.kind() != Kind.TRANSIENT || deadline.left().compareTo(POLL) <= 0) {
                    throw e;
                }
                deadline.pause(POLL);
            }
        }
    }

    private Reply reset(Document system, boolean on) throws RedfishException, InterruptedException {
        var action = system.get("Actions").get("#ComputerSystem.Reset");
        var target = action.get("target")
                .text()
                .orElseThrow(() -> new RedfishException(link + " has no action ComputerSystem.Reset"));
        var allowed = allowedTypes(action);
        var usable = on ? List.of("On", "ForceOn") : List.of("ForceOff");
        var type = usable.stream()
                .filter(candidate -> allowed.isEmpty() || allowed.contains(candidate))
                .findFirst()
                .orElseThrow(() -> new RedfishException(
                        Kind.UNSUPPORTED,
                        link + " does not offer the reset type " + usable.getFirst() + " (only "
                                + String.join(", ", allowed) + "); use another fence device"));
        return session.send("POST", target, Document.format(Map.of("ResetType", type)));
    }

    /** Returns an empty list if the BMC does not state the types. */
    private List<String> allowedTypes(Document action) throws RedfishException, InterruptedException {
        var inline = action.get("ResetType@Redfish.AllowableValues").texts();
        var info = action.get("@Redfish.ActionInfo").text();
        if (!inline.isEmpty() || info.isEmpty()) {
            return inline;
        }
        try {
            return session.get(info.get()).get("Parameters").items().stream()
                    .filter(parameter -> parameter.get("Name").text().equals(Optional.of("ResetType")))
                    .flatMap(parameter -> parameter.get("AllowableValues").texts().stream())
                    .toList();
        } catch (RedfishException e) {
            return List.of(); // the reset itself shows whether the type is supported
        }
    }
}
