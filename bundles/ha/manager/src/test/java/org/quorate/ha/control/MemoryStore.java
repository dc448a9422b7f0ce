package org.quorate.ha.control;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.ha.manager.Claim;
import org.quorate.ha.manager.Place;
import org.quorate.ha.manager.Plan;
import org.quorate.ha.manager.Request;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

/** One node's access to HA files in memory. While it is frozen, its writes take effect but are not acknowledged. */
final class MemoryStore implements HaStore {
    /** The files that all nodes share. */
    static final class Files {
        long version = 1;
        String resources = "";
        Plan plan = Plan.NONE;
        String master = "";
        Optional<Owner> owner = Optional.empty();
        final Map<String, NodeDocument> nodes = new HashMap<>();
        final Map<String, Long> statusVersions = new HashMap<>();
        final Map<String, List<Claim>> claims = new TreeMap<>();
    }

    boolean frozen;
    private final Files files;

    MemoryStore(Files files) {
        this.files = files;
    }

    /** Lets a test pass time, or observe the node, during a poll. */
    Runnable afterWrite = () -> {};

    private void change(Runnable change) throws TreeException {
        files.version++;
        afterWrite.run();
        change.run();
        if (frozen) {
            throw new TreeException(TreeError.EBUSY, "the write was not stored in time");
        }
    }

    @Override
    public boolean areUsed() {
        return true;
    }

    @Override
    public long catchUp() {
        return files.version;
    }

    @Override
    public TextFile resources() {
        return new TextFile(files.resources, files.resources.length(), files.resources.length());
    }

    @Override
    public TextFile rules() {
        return TextFile.ABSENT;
    }

    @Override
    public TextFile groups() {
        return TextFile.ABSENT;
    }

    @Override
    public Optional<String> validRules() {
        return Optional.of("");
    }

    @Override
    public void writeValidRules(String text) {
        throw new AssertionError("there are no rules");
    }

    @Override
    public Optional<Owner> owner() {
        return files.owner;
    }

    @Override
    public void removeOwner() throws TreeException {
        change(() -> files.owner = Optional.empty());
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
        change(() -> files.owner = Optional.of(owner));
    }

    @Override
    public void write(Plan plan, String master) throws TreeException {
        change(() -> {
            files.plan = plan;
            files.master = master;
        });
    }

    @Override
    public void write(String name, NodeDocument node) throws TreeException {
        change(() -> {
            files.nodes.put(name, node);
            files.statusVersions.put(name, files.version);
        });
    }

    @Override
    public long statusVersion(String node) {
        return files.statusVersions.getOrDefault(node, 0L);
    }

    @Override
    public List<String> nodeDirectories() {
        return List.copyOf(files.nodes.keySet());
    }

    @Override
    public Map<String, Request> requests() {
        return Map.of();
    }

    @Override
    public void remove(String path) {
        throw new AssertionError("there are no requests");
    }

    @Override
    public Map<String, List<Claim>> claims() {
        return new TreeMap<>(files.claims);
    }

    @Override
    public void claim(String service, Place place, Map<String, String> options) throws TreeException {
        change(() -> {
            var claims = without(service, place);
            claims.add(new Claim(place.node(), place.boot(), files.version, options));
            files.claims.put(service, claims);
        });
    }

    @Override
    public void release(String service, Place place) throws TreeException {
        change(() -> {
            files.claims.put(service, without(service, place));
            files.claims.values().removeIf(List::isEmpty);
        });
    }

    private List<Claim> without(String service, Place place) {
        var claims = new ArrayList<>(files.claims.getOrDefault(service, List.of()));
        claims.removeIf(claim -> claim.isOf(place));
        return claims;
    }
}
