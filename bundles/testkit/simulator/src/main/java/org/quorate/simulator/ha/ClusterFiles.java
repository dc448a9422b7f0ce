package org.quorate.simulator.ha;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Errno;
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

/** The HA files of one process, at the paths that {@code HaFiles} uses. The methods of {@link HaStore} block; the others do not. */
final class ClusterFiles implements HaStore {
    static final String RESOURCES = "ha/resources.cfg";
    static final String RULES = "ha/rules.cfg";

    private static final String VALID_RULES = "ha/rules.last-valid";
    private static final String OWNER = "ha/owner";
    private static final String PLAN = "ha/manager_status";
    private static final String CLAIMS = "ha/claims";
    private static final String REQUESTS = "ha/requests";
    private static final String PROOFS = "ha/fenced/";

    final Writes writes;

    private final HaWorld world;
    private final NodeProcess process;
    private final Volume volume;
    private boolean awaitingWrite;
    private Optional<Errno> error = Optional.empty();

    private record ManagerStatus(Plan plan, String master) {}

    private record ClaimFile(Place place, Map<String, String> options) {}

    ClusterFiles(HaWorld world, NodeProcess process, Volume volume) {
        this.world = world;
        this.process = process;
        this.volume = volume;
        this.writes = new Writes(world, process, volume);
    }

    // ---- waiting

    /** Returns whether the polling thread still waits for a write, even if its call had to give up early. */
    boolean isAwaitingWrite() {
        return awaitingWrite;
    }

    /** Begins a write, and blocks the polling thread until it has ended. */
    void await(Consumer<Writes.Done> write) throws TreeException, InterruptedException {
        if (!awaitingWrite && process.isAlive()) {
            awaitingWrite = true;
            error = Optional.of(Errno.EBUSY);
            write.accept(result -> {
                awaitingWrite = false;
                error = result;
            });
            world.blockedCalls.await(process, () -> !awaitingWrite);
        }
        if (!process.isAlive()) {
            throw new InterruptedException("the process has ended");
        }
        if (error.isPresent()) {
            throw new TreeException(TreeError.valueOf(error.get().name()), "the write was not acknowledged");
        }
    }

    @Override
    public long catchUp() throws TreeException, InterruptedException {
        await(writes::sync);
        return version();
    }

    // ---- files

    long version() {
        return volume.tree().version();
    }

    boolean has(String path) {
        return volume.tree().find(path) != null;
    }

    private <T> Optional<T> read(String path, Class<T> type) {
        return world.documents.decode(volume.tree().find(path), type);
    }

    private void put(String path, Object value) throws TreeException, InterruptedException {
        await(done -> writes.put(path, world.documents.encode(value), done));
    }

    /** Returns the entries of a directory without temporary files, the oldest first. */
    private List<Entry> list(String path) {
        var tree = volume.tree();
        var directory = tree.find(path);
        var entries = new ArrayList<>(directory == null ? List.of() : tree.children(directory.inode()));
        entries.removeIf(entry -> entry.name().startsWith("."));
        entries.sort(Comparator.comparingLong(Entry::version));
        return entries;
    }

    private TextFile text(String path) {
        var file = volume.tree().find(path);
        return file == null
                ? TextFile.ABSENT
                : new TextFile(new String(file.content(), UTF_8), file.inode(), file.version());
    }

    @Override
    public void remove(String path) throws TreeException, InterruptedException {
        await(done -> writes.delete(path, done));
    }

    // ---- configuration

    @Override
    public boolean areUsed() {
        return has(RESOURCES) || has(PLAN);
    }

    @Override
    public TextFile resources() {
        return text(RESOURCES);
    }

    @Override
    public TextFile rules() {
        return text(RULES);
    }

    @Override
    public TextFile groups() {
        return TextFile.ABSENT;
    }

    @Override
    public Optional<String> validRules() {
        return read(VALID_RULES, String.class);
    }

    @Override
    public void writeValidRules(String text) throws TreeException, InterruptedException {
        put(VALID_RULES, text);
    }

    @Override
    public Optional<Owner> owner() {
        return read(OWNER, Owner.class);
    }

    @Override
    public void write(Owner owner) throws TreeException, InterruptedException {
        put(OWNER, owner);
    }

    @Override
    public void removeOwner() throws TreeException, InterruptedException {
        remove(OWNER);
    }

    // ---- status

    @Override
    public Plan plan() {
        return read(PLAN, ManagerStatus.class).map(ManagerStatus::plan).orElse(Plan.NONE);
    }

    @Override
    public String master() {
        return read(PLAN, ManagerStatus.class).map(ManagerStatus::master).orElse("");
    }

    @Override
    public void write(Plan plan, String master) throws TreeException, InterruptedException {
        put(PLAN, new ManagerStatus(plan, master));
    }

    static String statusPath(String node) {
        return "nodes/" + node + "/lrm_status";
    }

    @Override
    public Optional<NodeDocument> node(String name) {
        return read(statusPath(name), NodeDocument.class);
    }

    @Override
    public void write(String name, NodeDocument node) throws TreeException, InterruptedException {
        put(statusPath(name), node);
    }

    @Override
    public long statusVersion(String node) {
        var file = volume.tree().find(statusPath(node));
        return file == null ? 0 : file.version();
    }

    @Override
    public List<String> nodeDirectories() {
        return list("nodes").stream().map(Entry::name).toList();
    }

    // ---- requests and claims

    void ask(Request request, Writes.Done done) {
        writes.put(REQUESTS + "/" + world.unique(), world.documents.encode(request), done);
    }

    @Override
    public Map<String, Request> requests() {
        var requests = new LinkedHashMap<String, Request>();
        for (var file : list(REQUESTS)) {
            world.documents.decode(file, Request.class).ifPresent(request -> requests.put(file.path(), request));
        }
        return requests;
    }

    @Override
    public Map<String, List<Claim>> claims() {
        var claims = new TreeMap<String, List<Claim>>();
        for (var service : list(CLAIMS)) {
            for (var file : list(service.path())) {
                world.documents
                        .decode(file, ClaimFile.class)
                        .ifPresent(claim -> claims.computeIfAbsent(service.name(), _ -> new ArrayList<>())
                                .add(new Claim(claim.place.node(), claim.place.boot(), file.version(), claim.options)));
            }
        }
        return claims;
    }

    @Override
    public void claim(String service, Place place, Map<String, String> options)
            throws TreeException, InterruptedException {
        put(claimPath(service, place), new ClaimFile(place, Map.copyOf(options)));
    }

    @Override
    public void release(String service, Place place) throws TreeException, InterruptedException {
        remove(claimPath(service, place));
    }

    private static String claimPath(String service, Place place) {
        return CLAIMS + "/" + service + "/" + place.node() + "." + place.boot();
    }

    // ---- fencing and guests

    Optional<Proof> proof(String node) {
        return read(PROOFS + node, Proof.class);
    }

    void record(String node, Proof proof, Writes.Done done) {
        writes.put(PROOFS + node, world.documents.encode(proof), done);
    }

    static String guestPath(String guest, String node) {
        return "nodes/" + node + "/qemu-server/" + guest.substring("vm:".length()) + ".conf";
    }

    /** Returns the node that has a guest's configuration; the empty string if none has. */
    String location(String guest) {
        for (var machine : world.machines) {
            if (has(guestPath(guest, machine.name))) {
                return machine.name;
            }
        }
        return "";
    }
}
