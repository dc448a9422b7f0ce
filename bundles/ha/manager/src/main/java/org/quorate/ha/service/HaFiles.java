package org.quorate.ha.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.quorate.ha.HaFile;
import org.quorate.ha.HaRefusedException;
import org.quorate.ha.config.ResourcesFile;
import org.quorate.ha.config.RulesFile;
import org.quorate.ha.config.Scheduling;
import org.quorate.ha.control.HaStore;
import org.quorate.ha.control.NodeDocument;
import org.quorate.ha.control.Owner;
import org.quorate.ha.manager.Claim;
import org.quorate.ha.manager.Place;
import org.quorate.ha.manager.Plan;
import org.quorate.ha.manager.Request;
import org.quorate.node.lifecycle.NodeLifecycle;
import org.quorate.pve.formats.DatacenterConfig;
import org.quorate.pve.formats.Section;
import org.quorate.pve.view.ClusterView;
import org.quorate.pve.view.ParsedFile;
import org.quorate.support.Renaming;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.Prompt;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

/** What nodes have in common, as files of the tree. Who writes waits until all have it. */
@SuppressWarnings("deprecation") // scheduling hints are deprecated for plugins only
final class HaFiles implements HaStore {
    private static final String RESOURCES = ResourcesFile.PATH;
    private static final String RULES = RulesFile.PATH;
    private static final String VALID_RULES = "ha/rules.last-valid";
    private static final String OWNER = "ha/owner";
    private static final String PLAN = "ha/manager_status";

    static final String REQUESTS = "ha/requests";

    private static final byte[] NOTHING = new byte[0];

    private final ClusterTree tree;
    private final RenamedNodes renamed;
    private final ParsedFile<Planned> plan =
            new ParsedFile<>(PLAN, content -> new Planned(Documents.readPlan(content), Documents.readMaster(content)));
    private final ParsedFile<Optional<Owner>> owner =
            new ParsedFile<>(OWNER, content -> content.length == 0 ? Optional.empty() : Documents.readOwner(content));
    private final ParsedFile<Map<String, Section>> resourceSections = new ParsedFile<>(
            RESOURCES, content -> Collections.unmodifiableMap(ResourcesFile.sections(new String(content, UTF_8))));
    private final Map<String, ParsedFile<String>> texts = new ConcurrentHashMap<>();
    private final Map<String, ParsedFile<Optional<NodeDocument>>> nodes = new ConcurrentHashMap<>();
    private final ClaimIndex claims = new ClaimIndex();

    private record Planned(Plan plan, String master) {}

    HaFiles(ClusterTree tree) {
        this(tree, new RenamedNodes(Optional::empty));
    }

    HaFiles(ClusterTree tree, RenamedNodes renamed) {
        this.renamed = renamed;
        this.tree = tree;
    }

    /** Returns the version of the cluster file system. {@link ClusterTree#status} would also compute a digest of all entries. */
    static long version(ClusterTree tree) {
        return tree.entry(0).map(TreeEntry::version).orElse(0L);
    }

    /** Returns the content of a file; empty if it does not exist. */
    byte[] read(String path) {
        try {
            return tree.content(path);
        } catch (TreeException e) {
            return NOTHING;
        }
    }

    /** Refuses an operator's command without quorum, or during a rename. Call it first, because other checks would go by stale files. */
    void requireQuorum() throws HaRefusedException {
        if (!tree.status().quorate()) {
            throw new HaRefusedException("this node has no quorum, so HA cannot be changed;"
                    + " use a node that has quorum, or run 'pvecm explain' to see how to restore it");
        }
        if (Renaming.isUnderWay(tree)) {
            throw new HaRefusedException("HA cannot be changed: " + Renaming.REFUSAL);
        }
    }

    private void write(String path, byte[] content) throws TreeException, InterruptedException {
        tree.makeFolders(path.substring(0, path.lastIndexOf('/')));
        ClusterTree.await(tree.put(path, content));
    }

    @Override
    public TextFile resources() {
        return textFile(RESOURCES);
    }

    @Override
    public TextFile rules() {
        return textFile(RULES);
    }

    @Override
    public TextFile groups() {
        return textFile(HaFile.GROUPS.path());
    }

    private TextFile textFile(String path) {
        var snapshot = tree.snapshot();
        var text = texts.computeIfAbsent(path, _ -> new ParsedFile<>(path, content -> new String(content, UTF_8)));
        return snapshot.file(path)
                .map(file -> new TextFile(text.in(snapshot), file.inode(), file.version()))
                .orElse(TextFile.ABSENT);
    }

    @Override
    public Optional<String> validRules() {
        try {
            return Optional.of(new String(tree.content(VALID_RULES), UTF_8));
        } catch (TreeException e) {
            return Optional.empty();
        }
    }

    @Override
    public void writeValidRules(String text) throws TreeException, InterruptedException {
        write(VALID_RULES, text.getBytes(UTF_8));
    }

    @Override
    public Optional<Owner> owner() {
        return owner.in(tree.snapshot()).map(renamed::in);
    }

    @Override
    public void write(Owner owner) throws TreeException, InterruptedException {
        write(OWNER, Documents.write(owner));
    }

    @Override
    public void removeOwner() throws TreeException, InterruptedException {
        remove(OWNER);
    }

    /** The file with the services, as it stands. */
    String resourcesText() {
        return resources().text();
    }

    /** Returns the section of each service by its ID. */
    Map<String, Section> resourceSections() {
        return resourceSections.in(tree.snapshot());
    }

    /** Returns the cluster-wide options. */
    DatacenterConfig datacenter() {
        return ClusterView.of(tree).datacenter();
    }

    @Override
    public Scheduling scheduling() {
        return Scheduling.of(datacenter());
    }

    @Override
    public Plan plan() {
        return renamed.in(plan.in(tree.snapshot()).plan());
    }

    @Override
    public String master() {
        return plan.in(tree.snapshot()).master();
    }

    @Override
    public void write(Plan plan, String master) throws TreeException, InterruptedException {
        write(PLAN, Documents.write(plan, master));
    }

    @Override
    public boolean areUsed() {
        return tree.has(RESOURCES) || tree.has(PLAN);
    }

    @Override
    public long catchUp() throws TreeException, InterruptedException {
        var sync = tree.sync();
        ClusterTree.await(sync);
        if (NodeLifecycle.current().isRenaming()) { // the new files would assign this node's services to its other name
            throw new TreeException(TreeError.EBUSY, "this node is being renamed");
        }
        return sync.join();
    }

    /** Completes when the others have answered, as a partition with a quorum. What depends on it must not wait for anything. */
    CompletableFuture<?> askOthers() {
        return Prompt.promise(tree::sync);
    }

    @Override
    public long statusVersion(String node) {
        return entry(status(node)).map(TreeEntry::version).orElse(0L);
    }

    private Optional<TreeEntry> entry(String path) {
        try {
            return Optional.of(tree.entry(path));
        } catch (TreeException e) {
            return Optional.empty();
        }
    }

    @Override
    public Optional<NodeDocument> node(String name) {
        return nodes.computeIfAbsent(
                        name,
                        _ -> new ParsedFile<>(
                                status(name),
                                content -> content.length == 0
                                        ? Optional.empty()
                                        : Optional.of(Documents.readNode(content))))
                .in(tree.snapshot());
    }

    @Override
    public void write(String name, NodeDocument node) throws TreeException, InterruptedException {
        write(status(name), Documents.write(node));
    }

    @Override
    public List<String> nodeDirectories() {
        return list("nodes").stream().map(TreeEntry::name).toList();
    }

    static String status(String node) {
        return "nodes/" + node + "/lrm_status";
    }

    // ---- requests

    /** Asks the master for something. */
    void ask(Request request, String by) throws TreeException, InterruptedException {
        write(REQUESTS + "/" + by + "." + System.nanoTime(), request.text().getBytes(UTF_8));
    }

    @Override
    public Map<String, Request> requests() {
        var requests = new LinkedHashMap<String, Request>();
        // Read the newest first: the master deletes the oldest first, so no request appears without its successors.
        list(REQUESTS).stream()
                .sorted(Comparator.comparingLong(TreeEntry::version).reversed())
                .map(file -> REQUESTS + "/" + file.name())
                .forEach(path ->
                        Request.of(new String(read(path), UTF_8)).ifPresent(request -> requests.put(path, request)));
        return requests.reversed();
    }

    // ---- claims

    @Override
    public Map<String, List<Claim>> claims() {
        return claims.in(tree.snapshot());
    }

    /** Returns the entries of a directory; empty if it does not exist. */
    List<TreeEntry> list(String path) {
        try {
            return tree.list(tree.entry(path).inode());
        } catch (TreeException e) {
            return List.of();
        }
    }

    @Override
    public void claim(String service, Place place, Map<String, String> options)
            throws TreeException, InterruptedException {
        write(path(service, place), Documents.writeOptions(options));
    }

    @Override
    public void release(String service, Place place) throws TreeException, InterruptedException {
        remove(path(service, place));
    }

    @Override
    public void remove(String path) throws TreeException, InterruptedException {
        try {
            ClusterTree.await(tree.delete(path));
        } catch (TreeException e) {
            if (e.error() != TreeError.ENOENT) {
                throw e;
            }
        }
    }

    private static String path(String service, Place place) {
        return ClaimIndex.DIRECTORY + "/" + service + "/" + place.node() + "." + place.boot();
    }
}
