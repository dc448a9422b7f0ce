package org.quorate.ha.manager;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.ha.DisarmMode;

/** What somebody wants of the master, in the words of Proxmox VE's {@code ha-manager}. */
public sealed interface Request {
    /** The plan with it. */
    Plan in(Plan plan);

    /** As it is written, and read by {@link #of}. */
    String text();

    /**
     * A service is to go to another node.
     *
     * @param live whether a guest may keep running meanwhile
     */
    record Relocate(String service, String node, boolean live) implements Request {
        /** Creates a request to stop the service and to start it on that node. */
        public Relocate(String service, String node) {
            this(service, node, false);
        }

        @Override
        public Plan in(Plan plan) {
            var services = new TreeMap<>(plan.services());
            services.computeIfPresent(service, (_, last) -> moved(last));
            return plan.with(services);
        }

        /** Returns an assignment with this request's node. A guest still returns to a node that is in maintenance. */
        Assignment moved(Assignment last) {
            var next = last.to(last.state(), node);
            if (!last.order().isOfGuest()) {
                return next.withHome("").afterTrying(Set.of(), last.problem());
            }
            return switch (last.state()) {
                case REQUEST_START, STARTED, STOPPED ->
                    next.ordered(last.order().withRestart(!live));
                case RELOCATE -> next;
                case REQUEST_STOP, FENCE, RECOVERY, FREEZE, ERROR, IGNORED -> last;
            };
        }

        @Override
        public String text() {
            return (live ? MIGRATE : RELOCATE) + " " + service + " " + node;
        }
    }

    /** A guest whose requested state has just become {@code stopped} has so many seconds to shut down. */
    record Stop(String service, long seconds) implements Request {
        /** The longest timeout. */
        public static final long MAX_SECONDS = 86_400;

        @Override
        public Plan in(Plan plan) {
            var services = new TreeMap<>(plan.services());
            services.computeIfPresent(
                    service,
                    (_, last) ->
                            last.order().isOfGuest() ? last.ordered(last.order().withStopSeconds(seconds)) : last);
            return plan.with(services);
        }

        @Override
        public String text() {
            return STOP + " " + service + " " + seconds;
        }
    }

    /**
     * HA is to be disarmed or armed.
     *
     * @param disarm empty to arm it
     */
    record Arming(Optional<DisarmMode> disarm) implements Request {
        @Override
        public Plan in(Plan plan) {
            return new Plan(
                    plan.services(), plan.maintenance(), disarm.map(mode -> new Disarm(mode, plan.isDisarmed())));
        }

        @Override
        public String text() {
            return disarm.map(mode -> DISARM + " " + mode.name().toLowerCase(Locale.ROOT))
                    .orElse(ARM);
        }
    }

    /** A node is to have no services, or may have some again. */
    record Maintenance(String node, boolean begins) implements Request {
        @Override
        public Plan in(Plan plan) {
            var nodes = new TreeSet<>(plan.maintenance());
            if (begins) {
                nodes.add(node);
            } else {
                nodes.remove(node);
            }
            return new Plan(plan.services(), nodes, plan.disarm());
        }

        @Override
        public String text() {
            return (begins ? BEGIN : END) + " " + node;
        }
    }

    /** First word of a {@link Relocate}. */
    String RELOCATE = "relocate";

    /** First word of a live {@link Relocate}. */
    String MIGRATE = "migrate";

    /** First word of a {@link Stop}. */
    String STOP = "stop";

    /** First word of an {@link Arming} that disarms. */
    String DISARM = "disarm-ha";

    /** An {@link Arming} that arms. */
    String ARM = "arm-ha";

    /** First word of a {@link Maintenance} that begins. */
    String BEGIN = "enable-node-maintenance";

    /** First word of a {@link Maintenance} that ends. */
    String END = "disable-node-maintenance";

    /** What was written; empty if it is nothing of that kind. */
    static Optional<Request> of(String text) {
        var words = text.strip().split(" ", -1);
        return Optional.ofNullable(
                switch (words[0]) {
                    case RELOCATE, MIGRATE ->
                        words.length == 3 ? new Relocate(words[1], words[2], words[0].equals(MIGRATE)) : null;
                    case STOP ->
                        words.length == 3 && words[2].matches("[0-9]{1,9}")
                                ? new Stop(words[1], Long.parseLong(words[2]))
                                : null;
                    case BEGIN, END -> words.length == 2 ? new Maintenance(words[1], words[0].equals(BEGIN)) : null;
                    case DISARM ->
                        words.length == 2 && words[1].matches("freeze|ignore")
                                ? new Arming(Optional.of(DisarmMode.valueOf(words[1].toUpperCase(Locale.ROOT))))
                                : null;
                    case ARM -> words.length == 1 ? new Arming(Optional.empty()) : null;
                    default -> null;
                });
    }
}
