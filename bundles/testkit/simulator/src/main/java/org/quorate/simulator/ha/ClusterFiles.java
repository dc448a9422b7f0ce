package org.quorate.simulator.ha;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.ha.config.Scheduling;
import org.quorate.ha.control.HaStore;
import org.quorate.ha.control.HaStore.TextFile;
import org.quorate.ha.control.NodeDocument;
import org.quorate.ha.control.Owner;
import org.quorate.ha.control.Ports.Proof;
import org.quorate.ha.manager.Claim;
import org.quorate.ha.manager.Place;
import org.quorate.ha.manager.Plan;
import org.quorate.ha.manager.Request;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

/** The HA files on a volume, at the paths that {@code HaFiles} uses. The methods of {@link HaStore} block; the others do not. */
final class ClusterFiles implements HaStore {
    static final String RESOURCES = "ha/resources.cfg";
    static final String RULES = "ha/rules.cfg";
    static final String GROUPS = "ha/groups.cfg";
    static final String PLAN = "ha/manager_status";
    static final String REQUESTS = "ha/requests";
    static final String PROOFS = "ha/fenced/";

    private static final String VALID_RULES = "ha/rules.last-valid";
    private static final String OWNER = "ha/owner";
    private static final String CLAIMS = "ha/claims";

    /** The content of {@link #PLAN}. */
    record ManagerStatus(Plan plan, String master) {}

    private record ClaimFile(Place place, Map<String, String> options) {}

    final Writes writes;

    private final HaWorld world;
    private final Volume volume;

    /** By guest: the node on which it was last found. */
    private final Map<String, Location> locations = new HashMap<>();

    private record Location(String node, Entry config) {}

    ClusterFiles(HaWorld world, Volume volume) {
        this.world = world;
        this.volume = volume;
        this.writes = new Writes(world, volume);
    }

    /** Begins a write, and blocks the polling thread until it has ended. */
    void await(Consumer<Writes.Done> write) throws TreeException, InterruptedException {
        var error = volume.await(write);
        if (error.isPresent()) {
            throw new TreeException(TreeError.valueOf(error.get().name()), "the write was not acknowledged");
        }
    }

    @Override
    public long catchUp() throws TreeException, InterruptedException {
        await(writes::sync);
        return version();
    }

    long version() {
        return volume.tree().version();
    }

    boolean has(String path) {
        return volume.tree().find(path) != null;
    }

    private Stream<Entry> below(String directory) {
        return list(directory).stream().flatMap(entry -> entry.isDirectory() ? below(entry.path()) : Stream.of(entry));
    }

    private void put(String path, Object value) throws TreeException, InterruptedException {
        volume.admit(Optional.of(value));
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

    @Override
    public void remove(String path) throws TreeException, InterruptedException {
        volume.admit(Optional.empty());
        await(done -> writes.delete(path, done));
    }

    @Override
    public boolean areUsed() {
        return has(RESOURCES) || has(PLAN);
    }

    @Override
    public List<String> nodeDirectories() {
        return list("nodes").stream().map(Entry::name).toList();
    }

    @Override
    public Scheduling scheduling() {
        return world.options.scheduling();
    }

    private Optional<Entry> find(String path) {
        return Optional.ofNullable(volume.tree().find(path));
    }

    private <T> Optional<T> read(String path, Class<T> type) {
        return find(path).flatMap(world.documents::decode).map(type::cast);
    }

    private List<Entry> oldestFirst(String directory) {
        return below(directory)
                .filter(file -> file.size() > 0)
                .sorted(Comparator.comparingLong(Entry::version))
                .toList();
    }

    private TextFile text(String path) {
        return find(path)
                .map(file -> new TextFile(new String(file.content(), UTF_8), file.inode(), file.version()))
                .orElse(TextFile.ABSENT);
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
        return text(GROUPS);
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

    /** Returns the path of a node's status. */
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
        return find(statusPath(node))
                .filter(file -> file.size() > 0)
                .map(Entry::version)
                .orElse(0L);
    }

    @Override
    public Map<String, Request> requests() {
        var requests = new LinkedHashMap<String, Request>();
        oldestFirst(REQUESTS)
                .forEach(file -> requests.put(
                        file.path(), (Request) world.documents.decode(file).orElseThrow()));
        return requests;
    }

    @Override
    public Map<String, List<Claim>> claims() {
        var claims = new TreeMap<String, List<Claim>>();
        for (var file : oldestFirst(CLAIMS)) {
            var service = file.path().substring(CLAIMS.length() + 1, file.path().lastIndexOf('/'));
            var claim = (ClaimFile) world.documents.decode(file).orElseThrow();
            claims.computeIfAbsent(service, _ -> new ArrayList<>())
                    .add(new Claim(claim.place.node(), claim.place.boot(), file.version(), claim.options));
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

    /** Returns the proof that a node was fenced. */
    Optional<Proof> proof(String node) {
        return read(PROOFS + node, Proof.class);
    }

    void ask(Request request, Writes.Done done) {
        writes.put(REQUESTS + "/" + world.unique(), world.documents.encode(request), done);
    }

    void record(String node, Proof proof, Writes.Done done) {
        writes.put(PROOFS + node, world.documents.encode(proof), done);
    }

    static String guestPath(String guest, String node) {
        return "nodes/" + node + "/" + guest.replace("vm:", "qemu-server/") + ".conf";
    }

    /** Returns the node that has a guest's configuration; the empty string if none has. */
    String location(String guest) {
        var last = locations.get(guest);
        if (last != null && volume.tree().entry(last.config.inode()) == last.config) {
            return last.node;
        }
        for (var machine : world.machines) {
            var config = volume.tree().find(guestPath(guest, machine.name));
            if (config != null) {
                locations.put(guest, new Location(machine.name, config));
                return machine.name;
            }
        }
        return "";
    }
}
