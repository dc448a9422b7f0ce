package org.quorate.simulator.ha;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.quorate.ha.control.HaStore;
import org.quorate.ha.control.NodeDocument;
import org.quorate.ha.control.Owner;
import org.quorate.ha.control.Ports.Proof;
import org.quorate.ha.manager.Claim;
import org.quorate.ha.manager.Place;
import org.quorate.ha.manager.Plan;
import org.quorate.ha.manager.Request;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

/** The cluster file system as one process sees it. Reads may lag; a write in a ring that is breaking may be applied locally only. */
final class SimulatedStore implements HaStore {
    private final HaWorld world;
    private final Machine machine;
    private Replica view;

    SimulatedStore(HaWorld world, Machine machine) {
        this.world = world;
        this.machine = machine;
        this.view = machine.files;
    }

    void refresh() {
        view = machine.files;
    }

    void change(Consumer<Replica> change) throws TreeException {
        var ring = machine.ring;
        if (ring.quorate && !ring.isIntact() && world.chance.oneIn(2)) {
            machine.files = machine.files.next(change);
        }
        catchUp();
        view = view.next(change);
        for (var member : ring.members) {
            member.files = view;
            member.process().ifPresent(NodeProcess::wake);
        }
    }

    @Override
    public long catchUp() throws TreeException {
        refresh();
        if (!machine.ring.quorate) {
            throw new TreeException(TreeError.EACCES, "no quorum");
        }
        if (!machine.ring.isIntact()) {
            throw new TreeException(TreeError.EBUSY, "the ring has lost a member");
        }
        return view.version;
    }

    Optional<String> location(String guest) {
        return Optional.ofNullable(view.locations.get(guest));
    }

    Optional<Proof> proof(String node) {
        return Optional.ofNullable(view.proofs.get(node));
    }

    @Override
    public boolean areUsed() {
        return true;
    }

    @Override
    public TextFile resources() {
        return view.resources;
    }

    @Override
    public TextFile rules() {
        return view.rules;
    }

    @Override
    public TextFile groups() {
        return TextFile.ABSENT;
    }

    @Override
    public Optional<String> validRules() {
        return view.validRules;
    }

    @Override
    public void writeValidRules(String text) throws TreeException {
        change(files -> files.validRules = Optional.of(text));
    }

    @Override
    public Optional<Owner> owner() {
        return view.owner;
    }

    @Override
    public void removeOwner() throws TreeException {
        change(files -> files.owner = Optional.empty());
    }

    @Override
    public Plan plan() {
        return view.plan;
    }

    @Override
    public String master() {
        return view.master;
    }

    @Override
    public Optional<NodeDocument> node(String name) {
        return Optional.ofNullable(view.nodes.get(name)).map(Replica.Status::document);
    }

    @Override
    public void write(Owner owner) throws TreeException {
        change(files -> files.owner = Optional.of(owner));
    }

    @Override
    public void write(Plan plan, String master) throws TreeException {
        change(files -> {
            files.plan = plan;
            files.master = master;
        });
    }

    @Override
    public void write(String name, NodeDocument node) throws TreeException {
        change(files -> files.nodes.put(name, new Replica.Status(node, files.version)));
    }

    @Override
    public long statusVersion(String node) {
        var status = view.nodes.get(node);
        return status == null ? 0 : status.version();
    }

    @Override
    public List<String> nodeDirectories() {
        return List.copyOf(view.nodes.keySet());
    }

    @Override
    public Map<String, Request> requests() {
        return view.requests;
    }

    @Override
    public void remove(String path) throws TreeException {
        change(files -> files.requests.remove(path));
    }

    @Override
    public Map<String, List<Claim>> claims() {
        return view.claims;
    }

    @Override
    public void claim(String service, Place place, Map<String, String> options) throws TreeException {
        change(files -> {
            var claims = without(files, service, place);
            claims.add(new Claim(place.node(), place.boot(), files.version, options));
            files.claims.put(service, claims);
        });
    }

    @Override
    public void release(String service, Place place) throws TreeException {
        change(files -> {
            files.claims.put(service, without(files, service, place));
            files.claims.values().removeIf(List::isEmpty);
        });
    }

    private static List<Claim> without(Replica files, String service, Place place) {
        var claims = new ArrayList<>(files.claims.getOrDefault(service, List.of()));
        claims.removeIf(claim -> claim.isOf(place));
        return claims;
    }
}
