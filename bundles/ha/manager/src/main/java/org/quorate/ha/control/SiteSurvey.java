package org.quorate.ha.control;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.ha.manager.Claim;
import org.quorate.ha.manager.Readiness;
import org.quorate.ha.manager.Site;
import org.quorate.ha.manager.Site.Standing;
import org.quorate.ha.manager.Sites;

/** Finds out where the guests are, and whether their nodes may still run them. Thread safe. */
record SiteSurvey(Ports ports, Fences fences) {
    /** Surveys the guests among the services. */
    Sites of(Partition partition, Collection<String> services, Map<String, List<Claim>> claims) {
        var locations = ports.agents().guests().locations(services);
        if (locations.isEmpty()) {
            return Sites.NONE;
        }
        var documents = new HashMap<String, NodeDocument>();
        var evacuated = new HashSet<String>();
        for (var name : partition.names()) {
            ports.store().node(name).ifPresent(status -> {
                documents.put(name, status);
                if (status.guests().mode() == GuestStatus.Mode.EVACUATED) {
                    evacuated.add(name);
                }
            });
        }
        var guests = new HashMap<String, Site>();
        locations.forEach((id, node) -> {
            var status = Optional.ofNullable(documents.get(node));
            var standing = standing(partition, id, node, status, claims.getOrDefault(id, List.of()));
            guests.put(id, site(partition, id, node, standing, documents));
        });
        return new Sites(guests, evacuated);
    }

    private Site site(
            Partition partition, String id, String node, Standing standing, Map<String, NodeDocument> documents) {
        var type = id.substring(0, id.indexOf(':'));
        var obstacles = new HashMap<String, String>();
        var outcomes = new HashMap<String, Site.Outcome>();
        var readiness = new HashMap<String, Readiness>();
        for (var name : partition.names()) {
            var status = documents.containsKey(name) ? documents.get(name).guests() : null;
            if (status != null && status.outcomes().containsKey(id)) {
                outcomes.put(name, status.outcomes().get(id));
            }
            var checked = status == null ? null : status.readiness().get(id);
            if (checked != null) {
                readiness.put(name, checked);
                if (!checked.isReady() && !name.equals(node)) {
                    obstacles.put(name, checked.obstacle());
                }
            }
            if (status != null && !status.types().contains(type)) {
                obstacles.put(name, "no plugin for services of type '" + type + "'");
            } else if (standing == Standing.VACATED && !name.equals(node)) {
                ports.agents().guests().recoveryObstacle(id, name).ifPresent(reason -> obstacles.put(name, reason));
            }
        }
        var order = standing == Standing.VACATED ? ports.agents().guests().recoveryOrder(id) : List.<String>of();
        return new Site(node, standing, obstacles, outcomes, order, readiness);
    }

    private Standing standing(
            Partition partition, String id, String node, Optional<NodeDocument> status, List<Claim> claims) {
        boolean active = status.filter(NodeDocument::active).isPresent();
        boolean online = partition.nodes().stream().anyMatch(each -> each.name().equals(node) && each.online());
        var guests = status.map(NodeDocument::guests).orElse(GuestStatus.NONE);
        if (guests.surrendered().contains(id) && (active || !online)) {
            return Standing.VACATED;
        }
        if (node.isEmpty() || online) {
            return Standing.HELD;
        }
        boolean fenced = claims.stream().anyMatch(claim -> claim.node().equals(node) && fences.isVoid(claim))
                || isPoweredOff(id, node, status);
        return fenced ? Standing.VACATED : guests.mode() == GuestStatus.Mode.FROZEN ? Standing.FROZEN : Standing.HELD;
    }

    /**
     * Returns whether a proof covers a guest without a claim. A watchdog ends only claimed services. A node writes no status while HA has
     * no services, so it may have returned since a proof that is older than the guest's entry.
     */
    private boolean isPoweredOff(String id, String node, Optional<NodeDocument> status) {
        boolean known = status.filter(last -> last.reports().containsKey(id)).isPresent();
        return ports.devices()
                .proof(node)
                .filter(proof -> !proof.byWatchdog()
                        && proof.version() >= ports.store().statusVersion(node)
                        && (known
                                || proof.version() >= ports.store().resources().version()))
                .isPresent();
    }
}
