package org.quorate.tools.hasim;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.ha.config.Scheduling;
import org.quorate.ha.control.HaStore;
import org.quorate.ha.control.NodeDocument;
import org.quorate.ha.control.Owner;
import org.quorate.ha.manager.Claim;
import org.quorate.ha.manager.Place;
import org.quorate.ha.manager.Plan;
import org.quorate.ha.manager.Request;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

/** One node's access to the {@link SharedFiles}. Writes need quorum. */
record Store(Cluster cluster, SharedFiles files, Machine machine) implements HaStore {
    private void change() throws TreeException {
        catchUp();
        if (machine.writesFail) {
            throw new TreeException(TreeError.EIO, "simulated failure");
        }
        files.version++;
    }

    @Override
    public long catchUp() throws TreeException {
        if (!cluster.isQuorate(machine.name)) {
            throw new TreeException(TreeError.EACCES, "no quorum");
        }
        return files.version;
    }

    @Override
    public boolean areUsed() {
        return true;
    }

    @Override
    public TextFile resources() {
        return files.resources;
    }

    @Override
    public TextFile rules() {
        return files.rules;
    }

    @Override
    public TextFile groups() {
        return files.groups;
    }

    @Override
    public Scheduling scheduling() {
        return files.scheduling;
    }

    @Override
    public Optional<String> validRules() {
        return files.validRules;
    }

    @Override
    public void writeValidRules(String text) throws TreeException {
        change();
        files.validRules = Optional.of(text);
    }

    @Override
    public Optional<Owner> owner() {
        return files.owner;
    }

    @Override
    public void removeOwner() throws TreeException {
        change();
        files.owner = Optional.empty();
    }

    @Override
    public Plan plan() {
        return files.plan;
    }

    @Override
    public String master() {
        return files.master;
    }

    @Override
    public Optional<NodeDocument> node(String name) {
        return Optional.ofNullable(files.nodes.get(name));
    }

    @Override
    public void write(Owner owner) throws TreeException {
        change();
        files.owner = Optional.of(owner);
    }

    @Override
    public void write(Plan plan, String master) throws TreeException {
        if (!cluster.mayPlan()) {
            throw new TreeException(TreeError.EPERM, "the cluster managers are paused");
        }
        change();
        cluster.planned(files.plan, plan, master);
        files.plan = plan;
        files.master = master;
    }

    @Override
    public void write(String name, NodeDocument node) throws TreeException {
        change();
        files.nodes.put(name, node);
        files.nodeVersions.put(name, files.version);
    }

    @Override
    public long statusVersion(String node) {
        return files.nodeVersions.getOrDefault(node, 0L);
    }

    @Override
    public List<String> nodeDirectories() {
        return List.copyOf(cluster.machines.keySet());
    }

    @Override
    public Map<String, Request> requests() {
        return new LinkedHashMap<>(files.requests);
    }

    @Override
    public void remove(String path) throws TreeException {
        change();
        files.requests.remove(path);
    }

    @Override
    public Map<String, List<Claim>> claims() {
        return new TreeMap<>(files.claims);
    }

    @Override
    public void claim(String service, Place place, Map<String, String> options) throws TreeException {
        change();
        var claims = without(service, place);
        claims.add(new Claim(place.node(), place.boot(), files.version, options));
        files.claims.put(service, claims);
    }

    @Override
    public void release(String service, Place place) throws TreeException {
        change();
        files.claims.put(service, without(service, place));
        files.claims.values().removeIf(List::isEmpty);
    }

    private List<Claim> without(String service, Place place) {
        var claims = new ArrayList<>(files.claims.getOrDefault(service, List.of()));
        claims.removeIf(claim -> claim.isOf(place));
        return claims;
    }
}
