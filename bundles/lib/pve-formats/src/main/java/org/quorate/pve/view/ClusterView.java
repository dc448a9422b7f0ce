package org.quorate.pve.view;

import org.quorate.access.UserConfig;
import org.quorate.ha.HaFile;
import org.quorate.pve.formats.DatacenterConfig;
import org.quorate.pve.formats.JobsConfig;
import org.quorate.pve.formats.ReplicationConfig;
import org.quorate.pve.formats.SectionFile;
import org.quorate.pve.formats.SectionSyntax;
import org.quorate.pve.formats.StorageConfig;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeSnapshot;

/**
 * The parsed configuration of the cluster at one moment. It includes every change that this node had applied when the view was taken, so it
 * is fit for deletions and permissions; call {@link ClusterTree#sync} first to include those of all nodes. Immutable.
 *
 * <p>Taking a view costs nothing. All bundles share the parsed files, and each version of a file is parsed once, when it is first needed.
 */
public final class ClusterView {
    private static final String HA_RESOURCES = HaFile.RESOURCES.path();

    // These depend only on the snapshot that is passed to them, so sharing them between file systems could cost time,
    // but not correctness.
    private static final DirectoryIndex<GuestIndex> GUESTS =
            new DirectoryIndex<>("nodes", GuestIndex::isGuestFile, GuestIndex.EMPTY, GuestIndex::with);
    private static final ParsedFile<Users> USERS = new ParsedFile<>("user.cfg", Users::parse);
    private static final ParsedFile<StorageConfig> STORAGES =
            new ParsedFile<>(StorageConfig.FILE, StorageConfig::parse);
    private static final ParsedFile<DatacenterConfig> DATACENTER =
            new ParsedFile<>(DatacenterConfig.FILE, DatacenterConfig::parse);
    private static final ParsedFile<ReplicationConfig> REPLICATION =
            new ParsedFile<>(ReplicationConfig.FILE, ReplicationConfig::parse);
    private static final ParsedFile<JobsConfig> JOBS = new ParsedFile<>(JobsConfig.FILE, JobsConfig::parse);
    private static final ParsedFile<SectionFile> RESOURCES =
            new ParsedFile<>(HA_RESOURCES, content -> SectionFile.parse(HA_RESOURCES, SectionSyntax.HA, content));

    private final TreeSnapshot snapshot;

    private record Users(UserConfig config, Lazy<Pools> pools) {
        static Users parse(byte[] content) {
            var config = UserConfig.parse(content);
            return new Users(config, new Lazy<>(() -> Pools.of(config)));
        }
    }

    private ClusterView(TreeSnapshot snapshot) {
        this.snapshot = snapshot;
    }

    /** Returns the current view. Take a new one for each request or decision. */
    public static ClusterView of(ClusterTree tree) {
        return new ClusterView(tree.snapshot());
    }

    /** Returns the view of a snapshot, such as that of a stopped node's database. */
    public static ClusterView of(TreeSnapshot snapshot) {
        return new ClusterView(snapshot);
    }

    /** Returns the files, for a bundle's own {@link ParsedFile} or {@link DirectoryIndex}. */
    public TreeSnapshot snapshot() {
        return snapshot;
    }

    /** Returns the guests of all nodes. */
    public GuestIndex guests() {
        return GUESTS.in(snapshot);
    }

    /** Returns {@code user.cfg}. */
    public UserConfig users() {
        return USERS.in(snapshot).config();
    }

    /** Returns the pools. */
    public Pools pools() {
        return USERS.in(snapshot).pools().get();
    }

    /** Returns {@code storage.cfg}. */
    public StorageConfig storages() {
        return STORAGES.in(snapshot);
    }

    /** Returns {@code datacenter.cfg}. */
    public DatacenterConfig datacenter() {
        return DATACENTER.in(snapshot);
    }

    /** Returns {@code replication.cfg}. */
    public ReplicationConfig replication() {
        return REPLICATION.in(snapshot);
    }

    /** Returns {@code jobs.cfg}. */
    public JobsConfig jobs() {
        return JOBS.in(snapshot);
    }

    /** Returns {@code ha/resources.cfg}. */
    public SectionFile haResources() {
        return RESOURCES.in(snapshot);
    }
}
