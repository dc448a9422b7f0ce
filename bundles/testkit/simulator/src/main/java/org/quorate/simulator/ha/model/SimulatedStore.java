package org.quorate.simulator.ha.model;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.ha.control.HaStore;
import org.quorate.ha.control.NodeDocument;
import org.quorate.ha.control.Owner;
import org.quorate.ha.control.Ports.Proof;
import org.quorate.ha.manager.Claim;
import org.quorate.ha.manager.Place;
import org.quorate.ha.manager.Plan;
import org.quorate.ha.manager.Request;
import org.quorate.tree.TreeException;

/** The HA files of one process, at the paths that {@code HaFiles} uses. A file holds a value in place of its JSON form. */
public abstract class SimulatedStore implements HaStore {
    public static final String RESOURCES = "ha/resources.cfg";
    public static final String RULES = "ha/rules.cfg";
    public static final String GROUPS = "ha/groups.cfg";
    public static final String PLAN = "ha/manager_status";
    public static final String REQUESTS = "ha/requests";
    public static final String PROOFS = "ha/fenced/";

    private static final String VALID_RULES = "ha/rules.last-valid";
    private static final String OWNER = "ha/owner";
    private static final String CLAIMS = "ha/claims";

    /** A file and its content. The content of a {@code .cfg} file is its text. */
    public record File(String path, Object value, long inode, long version) {}

    /** The content of {@link #PLAN}. */
    public record ManagerStatus(Plan plan, String master) {}

    private record ClaimFile(Place place, Map<String, String> options) {}

    /** Returns the file at a path. */
    protected abstract Optional<File> find(String path);

    /** Returns the files in a directory and its subdirectories, in any order. */
    protected abstract Stream<File> below(String directory);

    /** Replaces a file atomically, and waits for the acknowledgement. */
    protected abstract void put(String path, Object value) throws TreeException, InterruptedException;

    private <T> Optional<T> read(String path, Class<T> type) {
        return find(path).map(File::value).map(type::cast);
    }

    private List<File> oldestFirst(String directory) {
        return below(directory).sorted(Comparator.comparingLong(File::version)).toList();
    }

    private TextFile text(String path) {
        return find(path)
                .map(file -> new TextFile((String) file.value(), file.inode(), file.version()))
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
    public static String statusPath(String node) {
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
        return find(statusPath(node)).map(File::version).orElse(0L);
    }

    @Override
    public Map<String, Request> requests() {
        var requests = new LinkedHashMap<String, Request>();
        oldestFirst(REQUESTS).forEach(file -> requests.put(file.path(), (Request) file.value()));
        return requests;
    }

    @Override
    public Map<String, List<Claim>> claims() {
        var claims = new TreeMap<String, List<Claim>>();
        for (var file : oldestFirst(CLAIMS)) {
            var service = file.path().substring(CLAIMS.length() + 1, file.path().lastIndexOf('/'));
            var claim = (ClaimFile) file.value();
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
    public Optional<Proof> proof(String node) {
        return read(PROOFS + node, Proof.class);
    }
}
