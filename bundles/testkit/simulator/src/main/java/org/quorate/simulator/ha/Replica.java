package org.quorate.simulator.ha;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.quorate.ha.control.HaStore.TextFile;
import org.quorate.ha.control.NodeDocument;
import org.quorate.ha.control.Owner;
import org.quorate.ha.control.Ports.Proof;
import org.quorate.ha.manager.Claim;
import org.quorate.ha.manager.Plan;
import org.quorate.ha.manager.Request;

/** One version of the HA files. It is modified only inside {@link #next}, so machines can share it. */
final class Replica {
    long version = 1;
    TextFile resources = TextFile.ABSENT;
    TextFile rules = TextFile.ABSENT;
    Optional<String> validRules = Optional.empty();
    Optional<Owner> owner = Optional.empty();
    Plan plan = Plan.NONE;
    String master = "";
    final Map<String, Status> nodes = new TreeMap<>();
    final Map<String, List<Claim>> claims = new TreeMap<>();
    final Map<String, String> locations = new TreeMap<>();
    final Map<String, Proof> proofs = new TreeMap<>();
    final Map<String, Request> requests = new LinkedHashMap<>();

    record Status(NodeDocument document, long version) {}

    private Replica() {}

    static Replica initial(String resources, String rules) {
        var files = new Replica();
        files.resources = new TextFile(resources, 1, 1);
        files.rules = new TextFile(rules, 1, 1);
        return files;
    }

    /** Returns the next version, with a change applied. */
    Replica next(Consumer<Replica> change) {
        var next = new Replica();
        next.version = version + 1;
        next.resources = resources;
        next.rules = rules;
        next.validRules = validRules;
        next.owner = owner;
        next.plan = plan;
        next.master = master;
        next.nodes.putAll(nodes);
        next.claims.putAll(claims);
        next.locations.putAll(locations);
        next.proofs.putAll(proofs);
        next.requests.putAll(requests);
        change.accept(next);
        return next;
    }
}
