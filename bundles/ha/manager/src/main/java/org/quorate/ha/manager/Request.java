package org.quorate.ha.manager;

import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** What somebody wants of the master, in the words of Proxmox VE's {@code ha-manager}. */
public sealed interface Request {
    /** The plan with it. */
    Plan in(Plan plan);

    /** As it is written, and read by {@link #of}. */
    String text();

    /** A service is to go to another node. */
    record Relocate(String service, String node) implements Request {
        @Override
        public Plan in(Plan plan) {
            var services = new TreeMap<>(plan.services());
            services.computeIfPresent(
                    service,
                    (_, last) -> last.to(last.state(), node).withHome("").afterTrying(Set.of(), last.problem()));
            return new Plan(services, plan.maintenance());
        }

        @Override
        public String text() {
            return RELOCATE + " " + service + " " + node;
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
            return new Plan(plan.services(), nodes);
        }

        @Override
        public String text() {
            return (begins ? BEGIN : END) + " " + node;
        }
    }

    /** First word of a {@link Relocate}. */
    String RELOCATE = "relocate";

    /** First word of a {@link Maintenance} that begins. */
    String BEGIN = "enable-node-maintenance";

    /** First word of a {@link Maintenance} that ends. */
    String END = "disable-node-maintenance";

    /** What was written; empty if it is nothing of that kind. */
    static Optional<Request> of(String text) {
        var words = text.strip().split(" ", -1);
        if (words.length == 3 && words[0].equals(RELOCATE)) {
            return Optional.of(new Relocate(words[1], words[2]));
        }
        return words.length == 2 && (words[0].equals(BEGIN) || words[0].equals(END))
                ? Optional.of(new Maintenance(words[1], words[0].equals(BEGIN)))
                : Optional.empty();
    }
}
