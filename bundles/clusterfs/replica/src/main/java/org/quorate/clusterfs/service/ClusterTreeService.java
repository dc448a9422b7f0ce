package org.quorate.clusterfs.service;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;
import org.quorate.clusterfs.replica.Member;
import org.quorate.clusterfs.replica.RingVotes;
import org.quorate.clusterfs.snapshot.ReplicaSnapshot;
import org.quorate.clusterfs.tree.Applied;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Paths;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.wire.Operation;
import org.quorate.config.ActiveConfiguration;
import org.quorate.group.ProcessGroups;
import org.quorate.node.FatalErrors;
import org.quorate.node.NodeIdentity;
import org.quorate.quorum.Quorum;
import org.quorate.quorum.QuorumStatus;
import org.quorate.spi.history.PastTrees;
import org.quorate.spi.history.TreeRecorder;
import org.quorate.spi.store.TreeStore;
import org.quorate.status.ClusterLog;
import org.quorate.status.ClusterStatus;
import org.quorate.threads.Supervised;
import org.quorate.tree.AbsentNode;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.Prompt;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;
import org.quorate.tree.TreeListener;
import org.quorate.tree.TreeLock;
import org.quorate.tree.TreeProblem;
import org.quorate.tree.TreeSnapshot;
import org.quorate.tree.TreeStatus;
import org.quorate.tree.TreeWatch;

/**
 * The tree of this node. Reads are answered as long as the component is there; without a ring or without quorum, only
 * changes wait or are refused. Other bundles use it through a {@link BundleTree}.
 */
@Component(
        configurationPid = ClusterTreeService.PID,
        configurationPolicy = ConfigurationPolicy.REQUIRE,
        service = ClusterTreeService.class)
@Designate(ocd = ClusterTreeService.Config.class)
@SuppressWarnings("deprecation") // scheduling hints are deprecated for plugins only
public final class ClusterTreeService implements ClusterTree {
    static final String PID = "org.quorate.clusterfs";

    private static final String NO_ENTRY = ".";

    /** The name of the barrier, which the metrics do not count as a change. */
    private static final String SYNC = "sync";

    @ObjectClassDefinition(name = "Cluster file system")
    @interface Config {
        @AttributeDefinition(
                name = "Most entries",
                min = "1",
                max = "3200000",
                description =
                        "Maximum number of entries, including directories. Checked on the node that creates one. More than"
                                + " 3200000 are not possible, because the index would not fit into a message.")
        int max_entries() default 262144;

        @AttributeDefinition(
                name = "Most bytes",
                min = "1",
                description = "Maximum total size of all files. Checked on the writing node.")
        long max_bytes() default 134217728;

        @AttributeDefinition(
                name = "Maximum file size in bytes",
                min = "1",
                max = "1048576",
                description =
                        "Maximum size of one file. Checked on the writing node. More than 1 MiB is not possible: other"
                                + " members" + " would refuse it.")
        int max_file_bytes() default 1048576;

        @AttributeDefinition(
                name = "Deadline",
                min = "0",
                description = "Timeout in milliseconds after which an undecided change fails with EBUSY; at least 100."
                        + " 0 follows corosync.conf: token + consensus + 2 s, and at least 10 s.")
        int deadline_ms() default WriteDeadline.AUTOMATIC;
    }

    private final Admission admission;
    private final WriteDeadline deadline;
    private final ScheduledThreadPoolExecutor timer;
    private final Deadlines deadlines;
    private final ObservedFiles observed = new ObservedFiles();
    private final BlockingDetector blockingDetector = new BlockingDetector(System::nanoTime);
    private final Listeners listeners = new Listeners(observed, blockingDetector);
    private final TemporaryNames temporaryNames = new TemporaryNames(System.currentTimeMillis());
    private final Truncations truncations = new Truncations();
    private final Health health = new Health();
    private final ReplicaHost host;
    private final Runnable releaseStore;
    private final Subscriptions subscriptions;
    private final UnusedStores unusedStores = new UnusedStores();
    private final HealthMonitor monitor;
    private final QuorumEvents quorumEvents;
    private final Bound services = new Bound();
    private final HistoryDirectory past = new HistoryDirectory();
    private volatile VirtualEntries virtual = new VirtualEntries(null, Map.of(), past);
    private volatile @Nullable Quorum quorum;
    private volatile int localNodeId;
    private volatile RingVotes votes = RingVotes.NONE;

    /** Loads the tree. The group is joined when there is one. */
    @Activate
    public ClusterTreeService(
            Config config,
            BundleContext context,
            @Reference(name = "store", cardinality = ReferenceCardinality.AT_LEAST_ONE)
                    List<ServiceReference<TreeStore>> stores,
            @Reference StoreAccess access,
            @Reference FatalErrors errors,
            @Reference VersionMark mark,
            @Reference QuorumEvents quorumEvents) {
        this(config, access.load(StoreAccess.Source.of(context, stores)), errors, mark, quorumEvents);
    }

    ClusterTreeService(
            Config config, StoreAccess.Loaded loaded, FatalErrors errors, VersionMark mark, QuorumEvents quorumEvents) {
        admission = new Admission(
                Math.min(config.max_entries(), Tree.MAX_ENTRIES),
                config.max_bytes(),
                Math.min(config.max_file_bytes(), Tree.MAX_FILE_BYTES));
        deadline = new WriteDeadline(config.deadline_ms());
        releaseStore = loaded.release();
        timer = Supervised.executor(
                Thread.ofPlatform().name("quorate-clusterfs-timer").daemon().factory());
        timer.setRemoveOnCancelPolicy(true);
        deadlines = new Deadlines(timer);
        host = new ReplicaHost(
                loaded.store(),
                loaded.tree(),
                loaded.damage(),
                mark,
                new CapacityWarning(admission),
                health,
                errors,
                () -> votes,
                this::hasAllNodes,
                new ConfiguredIdentity(services::configuration),
                blockingDetector,
                listeners,
                temporaryNames,
                timer);
        subscriptions = new Subscriptions(host);
        monitor = new HealthMonitor(health, host, services, () -> votes, new MergeConflictService(this));
        long interval = HealthMonitor.INTERVAL.toMillis();
        timer.scheduleWithFixedDelay(monitor::poll, interval, interval, TimeUnit.MILLISECONDS);
        this.quorumEvents = quorumEvents;
        quorumEvents.tell(this::quorumChanged);
    }

    @Deactivate
    void close() {
        quorumEvents.tellNobody();
        host.membership().leave("the service is stopping");
        timer.shutdownNow();
        host.close();
        releaseStore.run();
    }

    // ---- services that come and go

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addCandidate(ServiceReference<TreeStore> store) {
        unusedStores.add(store);
    }

    void removeCandidate(ServiceReference<TreeStore> store) {
        unusedStores.remove(store);
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    void bindGroups(ProcessGroups groups) {
        host.membership().use(groups);
    }

    void unbindGroups(ProcessGroups groups) {
        host.membership().forget(groups);
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    synchronized void bindQuorum(Quorum service) {
        quorum = service;
        count(service.status());
    }

    synchronized void unbindQuorum(Quorum service) {
        if (quorum == service) {
            quorum = null;
            setVotes(RingVotes.NONE);
        }
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    void bindIdentity(NodeIdentity identity) {
        monitor.identify(identity);
        localNodeId = identity.nodeId();
        var files =
                new StatusFiles(identity, services, observed, () -> host.tree().guests(), this::quorate);
        virtual = new VirtualEntries(identity.name(), files.byName(), past);
        listeners.allChanged();
    }

    void unbindIdentity(NodeIdentity identity) {
        // Who this node is does not change while it runs.
    }

    /** Called again when the file was read anew. */
    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            updated = "bindConfiguration")
    synchronized void bindConfiguration(ActiveConfiguration service) {
        services.configuration = service;
        deadline.follow(service);
        var counting = quorum;
        if (counting != null) {
            count(counting.status());
        }
    }

    void unbindConfiguration(ActiveConfiguration service) {
        services.configuration = services.configuration == service ? null : services.configuration;
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    void bindStatus(ClusterStatus service) {
        services.status = service;
    }

    void unbindStatus(ClusterStatus service) {
        services.status = services.status == service ? null : services.status;
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    void bindLog(ClusterLog service) {
        services.log = service;
    }

    void unbindLog(ClusterLog service) {
        services.log = services.log == service ? null : services.log;
    }

    /** What is there now. */
    private static final class Bound implements StatusFiles.Services {
        private volatile @Nullable ActiveConfiguration configuration;
        private volatile @Nullable ClusterStatus status;
        private volatile @Nullable ClusterLog log;

        @Override
        public @Nullable ActiveConfiguration configuration() {
            return configuration;
        }

        @Override
        public @Nullable ClusterStatus status() {
            return status;
        }

        @Override
        public @Nullable ClusterLog log() {
            return log;
        }
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addListener(TreeListener listener, Map<String, ?> properties) {
        subscriptions.add(listener, isPrompt(properties));
    }

    void removeListener(TreeListener listener) {
        subscriptions.remove(listener);
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addRecorder(TreeRecorder recorder, Map<String, ?> properties) {
        subscriptions.add(recorder, isPrompt(properties));
    }

    private static boolean isPrompt(Map<String, ?> properties) {
        return Boolean.TRUE.equals(properties.get(Prompt.PROPERTY));
    }

    void removeRecorder(TreeRecorder recorder) {
        subscriptions.remove(recorder);
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    void bindPast(PastTrees service) {
        past.bind(service);
    }

    void unbindPast(PastTrees service) {
        past.unbind(service);
    }

    private synchronized void quorumChanged(QuorumStatus status) {
        if (quorum != null) {
            count(status);
        }
    }

    private void count(QuorumStatus status) {
        var configuration = services.configuration;
        var configured = new HashMap<Integer, Integer>();
        if (configuration != null) {
            configuration.members().nodes().forEach(node -> configured.put(node.nodeId(), node.votes()));
        }
        host.others(configuration == null ? status.localNodeId() != 0 : configured.size() != 1);
        var cast = status.nodes().stream()
                .collect(Collectors.toMap(QuorumStatus.Node::nodeId, QuorumStatus.Node::votes, (one, _) -> one));
        int spare = status.provider().equals(QuorumStatus.NO_PROVIDER)
                ? status.totalVotes()
                : status.totalVotes() - status.quorum();
        var device = status.device()
                .map(known -> known.cast()
                        ? RingVotes.Device.FOR
                        : quorumEvents.isDeviceUndecided() ? RingVotes.Device.UNDECIDED : RingVotes.Device.OTHER)
                .orElse(RingVotes.Device.OTHER);
        int deviceVotes = status.device().map(QuorumStatus.Device::votes).orElse(0);
        setVotes(new RingVotes(
                status.quorate(), status.ring().sequence(), configured, cast, spare, deviceVotes, device));
    }

    private void setVotes(RingVotes count) {
        boolean before = quorate();
        if (!votes.equals(count)) {
            votes = count;
            host.votesChanged(before != count.quorate());
        }
    }

    private boolean quorate() {
        return votes.quorate();
    }

    private boolean hasAllNodes(List<Member> members) {
        var counted = quorum;
        if (counted == null) {
            return true;
        }
        var there = members.stream().map(Member::nodeId).collect(Collectors.toSet());
        return counted.status().nodes().stream().allMatch(node -> there.contains(node.nodeId()));
    }

    private List<Integer> memberIds() {
        return host.members().stream().map(Member::nodeId).toList();
    }

    ReplicaHost host() {
        return host;
    }

    Admission admission() {
        return admission;
    }

    int localNodeId() {
        return localNodeId;
    }

    // ---- reads

    private TreeReader reader() {
        return new TreeReader(host.tree(), quorate(), virtual);
    }

    @Override
    public TreeSnapshot snapshot() {
        return new ReplicaSnapshot(host.tree());
    }

    @Override
    public int maxFileBytes() {
        return admission.maxFileBytes();
    }

    @Override
    public TreeEntry entry(String path) throws TreeException {
        return reader().entry(path);
    }

    @Override
    public Optional<TreeEntry> entry(long inode) {
        return reader().entry(inode);
    }

    @Override
    public Optional<TreeEntry> child(long parentInode, String name) {
        return reader().child(parentInode, name);
    }

    @Override
    public Optional<String> path(long inode) {
        return reader().path(inode);
    }

    @Override
    public long contentStamp(long inode) throws TreeException {
        return reader().contentStamp(inode);
    }

    @Override
    public OptionalInt writer(long inode) {
        return reader().writer(inode);
    }

    @Override
    public List<TreeEntry> list(long inode) throws TreeException {
        return reader().list(inode);
    }

    @Override
    public byte[] content(long inode) throws TreeException {
        return reader().content(inode);
    }

    @Override
    public byte[] content(String path) throws TreeException {
        var generated = virtual.generate(path);
        if (generated != null) {
            return generated;
        }
        var reader = reader();
        return reader.content(reader.entry(path).inode());
    }

    @Override
    public LockDirectory lock(String name, Duration timeout) throws TreeException, InterruptedException {
        long began = System.nanoTime();
        try {
            return LockDirectory.take(this, lockReplica(System::nanoTime), name, timeout);
        } finally {
            host.metrics().waitedForLock(System.nanoTime() - began);
        }
    }

    @Override
    public TreeWatch watch(String path, Runnable onChange) {
        return subscriptions.watch(this, path, onChange);
    }

    LockDirectory.Replica lockReplica(LongSupplier clock) {
        return new LockDirectory.Replica() {
            @Override
            public @Nullable Entry find(String path) {
                return host.tree().find(path);
            }

            @Override
            public CompletableFuture<Long> mkdir(String path, Consumer<Applied> onDelivery) {
                var refused = first(Admission.path(path, virtual), admission.newEntry(host.tree(), path));
                List<Operation> steps = List.of(new Operation.Make(new Change.Mkdir(path)));
                return submit("mkdir " + path, refused, steps, null, onDelivery);
            }

            @Override
            public CompletableFuture<Long> send(String what, Change change) {
                return change(what, null, change);
            }

            @Override
            public boolean isQuorate() {
                return quorate();
            }

            @Override
            public boolean isClosed() {
                return timer.isShutdown();
            }

            @Override
            public long nanos() {
                return clock.getAsLong();
            }
        };
    }

    @Override
    public List<TreeLock> locks() {
        return host.locks().stream()
                .map(age -> new TreeLock(
                        age.lock().name(), age.lock().writer(), Duration.ofNanos(age.nanos()), age.isExpired()))
                .toList();
    }

    @Override
    public TreeStatus status() {
        var tree = host.tree();
        return new TreeStatus(
                tree.version(),
                tree.entries(),
                tree.bytes(),
                admission.maxEntries(),
                admission.maxBytes(),
                quorate(),
                host.text(),
                memberIds(),
                tree.index().summary().digest());
    }

    @Override
    public List<TreeProblem> problems() {
        return monitor.problems();
    }

    @Override
    public List<AbsentNode> absentNodes() {
        return AbsentNodes.of(services.configuration, host.absences());
    }

    @Override
    public boolean isReplayPending(String path) {
        return host.isReplayPending(path);
    }

    @Override
    public String acknowledgementRule() {
        return host.acknowledgementRule();
    }

    /** Polls the health now, in addition to the periodic poll. */
    void pollHealth() {
        monitor.poll();
    }

    // ---- changes

    @Override
    public CompletableFuture<Long> create(String path) {
        return truncations.emptying(path, () -> add("create", path, new Change.Create(path)));
    }

    @Override
    public CompletableFuture<Long> mkdir(String path) {
        return add("mkdir", path, new Change.Mkdir(path));
    }

    private CompletableFuture<Long> add(String operation, String path, Change change) {
        var refused = virtual.entry(path, quorate()) != null ? Errno.EEXIST : Admission.path(path, virtual);
        return change(operation + " " + path, first(refused, admission.newEntry(host.tree(), path)), change);
    }

    @Override
    public CompletableFuture<Long> write(String path, long offset, byte[] data) {
        var what = "write " + path;
        if (path.equals(DebugFile.NAME)) {
            var failed = DebugFile.write(data);
            return failed == null ? unchanged() : refused(what, failed);
        }
        var refused = first(
                Admission.path(path, virtual),
                admission.content(
                        host.tree(), path, offset, offset > Tree.MAX_FILE_BYTES ? offset : offset + data.length));
        if (refused == null && data.length == 0 && quorate()) {
            return nothingToWrite(what, path);
        }
        return change(what, refused, new Change.Write(path, (int) offset, data.clone()));
    }

    /** No bytes change nothing, but the file must be there. */
    private CompletableFuture<Long> nothingToWrite(String what, String path) {
        var tree = host.tree();
        var file = tree.find(path);
        if (file == null || file.isDirectory()) {
            return refused(what, file == null ? Errno.ENOENT : Errno.EISDIR);
        }
        return CompletableFuture.completedFuture(tree.version());
    }

    @Override
    public CompletableFuture<Long> truncate(String path, long length) {
        if (path.equals(DebugFile.NAME)) {
            return unchanged(); // what a shell does before it writes
        }
        var refused = first(Admission.path(path, virtual), admission.content(host.tree(), path, 0, length));
        var what = "truncate " + path;
        if (refused != null) {
            return refused(what, refused);
        }
        if (length == 0) {
            return truncations.emptying(path, () -> change(what, null, new Change.Truncate(path, 0)));
        }
        return submit(what, null, truncations.steps(host::tree, path, (int) length), null);
    }

    /** Three messages in a row: make a temporary file, fill it, move it over the target. */
    @Override
    public CompletableFuture<Long> put(String path, byte[] content) {
        var what = "put " + path;
        var tree = host.tree();
        var target = tree.find(path);
        var refused = first(
                Admission.path(path, virtual),
                target != null && target.isDirectory() ? Errno.EISDIR : null,
                admission.newEntry(tree, path),
                admission.content(tree, path, 0, content.length));
        var temporary = temporaryNames.beside(path);
        if (refused == null) {
            refused = Paths.check(temporary);
        }
        var steps = List.of(
                new Operation.Make(new Change.Create(temporary)),
                new Operation.Make(new Change.Write(temporary, 0, content.clone())),
                new Operation.Make(new Change.Rename(temporary, path)));
        var error = refused;
        Supplier<CompletableFuture<Long>> put = () -> submit(what, error, List.copyOf(steps), temporary);
        return content.length == 0 ? truncations.emptying(path, put) : put.get();
    }

    @Override
    public CompletableFuture<Long> rename(String from, String to) {
        var tree = host.tree();
        var what = "rename " + from + " to " + to;
        var refused = first(
                Admission.path(from, virtual),
                Admission.path(to, virtual),
                Admission.kinds(tree, from, to),
                Admission.movedDirectory(tree, from, to),
                Admission.longerPaths(tree, to.length() - from.length()));
        if (refused == null && from.equals(to) && tree.find(from) != null && quorate()) {
            return CompletableFuture.completedFuture(tree.version());
        }
        Supplier<CompletableFuture<Long>> rename = () -> change(what, refused, new Change.Rename(from, to));
        return truncations.mayBeEmpty(host::tree, from) ? truncations.emptying(to, rename) : rename.get();
    }

    @Override
    public CompletableFuture<Long> delete(String path) {
        return change("delete " + path, Admission.path(path, virtual), new Change.Delete(path));
    }

    /** Time 0 for a lock asks the cluster to remove it if it has expired, and is always refused. */
    @Override
    public CompletableFuture<Long> touch(String path, int mtimeSeconds) {
        var change = new Operation.Make(new Change.SetTime(path, mtimeSeconds));
        var lock = mtimeSeconds == 0 && Paths.isLock(path) ? host.tree().find(path) : null;
        List<Operation> steps = lock == null || !lock.isDirectory()
                ? List.of(change)
                : List.of(new Operation.RequestUnlock(lock.checksum(), path), change);
        var touched = submit("touch " + path, Admission.path(path, virtual), steps, null);
        // Without receipts, only the members' disks show that a node that renews a lock is not cut off.
        if (!Paths.isLock(path) || host.tracksReceipt()) {
            return touched;
        }
        var stored = forCaller(this::sync);
        return touched.thenCompose(version -> stored.get().thenApply(_ -> version));
    }

    /** Prepares a later step of the current call. For a non-blocking caller it can run on the ring thread, which must not wait. */
    private static Supplier<CompletableFuture<Long>> forCaller(Supplier<CompletableFuture<Long>> step) {
        return Prompt.isPromised() ? () -> Prompt.promise(step) : step;
    }

    /**
     * Takes a place in the order of changes without being one: all members refuse it, pmxcfs too, as no entry has that name.
     * What is not delivered ends with another error.
     */
    @Override
    public CompletableFuture<Long> sync() {
        var result = new CompletableFuture<Long>();
        change(SYNC, null, new Change.SetTime(NO_ENTRY, 0)).whenComplete((_, error) -> {
            if (error instanceof TreeException refused && refused.error() == TreeError.ENOENT) {
                result.complete(host.tree().version());
            } else {
                result.completeExceptionally(error);
            }
        });
        return result;
    }

    @Override
    public CompletableFuture<Long> fsync(String path) {
        var failure = forCaller(() -> failIncomplete(path));
        // A sync ends with the copy of the group, so a loss is known by then.
        return (isUnstored(host.tree(), path) ? sync() : unchanged())
                .thenCompose(version ->
                        host.isIncomplete(path) ? failure.get() : CompletableFuture.completedFuture(version));
    }

    private boolean isUnstored(Tree tree, String path) {
        var entry = tree.find(path);
        if (entry != null && entry.isDirectory()) {
            return quorate() && tree.children(entry.inode()).stream().anyMatch(this::isUnstored);
        }
        return entry != null && isUnstored(entry);
    }

    private boolean isUnstored(Entry entry) {
        return !host.isDurable(entry) && (entry.size() == 0 || Paths.isTemporary(entry.path()));
    }

    /** A missing file is created first. Otherwise a writer that ignores the error would create it, and publish only its last pieces. */
    private CompletableFuture<Long> failIncomplete(String path) {
        List<Operation> create = List.of(new Operation.Make(new Change.Create(path)));
        var present = host.tree().find(path) != null
                ? unchanged()
                : submit("create " + path, null, create, null, _ -> host.continued(path));
        return present.handle((_, _) -> Errors.of(Errno.EIO, "fsync " + path, Errors.CONTENT_LOST))
                .thenCompose(CompletableFuture::failedFuture);
    }

    private CompletableFuture<Long> unchanged() {
        return CompletableFuture.completedFuture(host.tree().version());
    }

    private static @Nullable Errno first(@Nullable Errno... errors) {
        for (var error : errors) {
            if (error != null) {
                return error;
            }
        }
        return null;
    }

    private CompletableFuture<Long> change(String what, @Nullable Errno refused, Change change) {
        return submit(what, refused, List.of(new Operation.Make(change)), null);
    }

    private CompletableFuture<Long> submit(
            String what, @Nullable Errno refused, List<Operation> steps, @Nullable String temporary) {
        return submit(what, refused, steps, temporary, _ -> {});
    }

    private CompletableFuture<Long> submit(
            String what,
            @Nullable Errno refused,
            List<Operation> steps,
            @Nullable String temporary,
            Consumer<Applied> onDelivery) {
        if (refused != null) {
            return refused(what, refused);
        }
        boolean counted = !what.equals(SYNC);
        if (!quorate()) {
            if (counted) {
                host.metrics().ended(ReplicaMetrics.Result.NO_QUORUM);
            }
            return CompletableFuture.failedFuture(Errors.of(Errno.EACCES, what, Errors.NO_QUORUM));
        }
        long now = System.nanoTime();
        var request = new Request(what, steps, temporary, now + deadline.nanos()).onDelivery(onDelivery);
        if (counted) {
            request.measure(host.metrics(), now);
        }
        deadlines.add(request);
        host.submit(request);
        return request.future();
    }

    private CompletableFuture<Long> refused(String what, Errno errno) {
        host.metrics().ended(ReplicaMetrics.Result.REJECTED);
        return CompletableFuture.failedFuture(Errors.of(errno, what));
    }
}
