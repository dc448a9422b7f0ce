package org.quorate.clusterfs.fuse;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;
import org.quorate.clusterfs.fuse.kernel.MountException;
import org.quorate.node.Handovers;
import org.quorate.node.NodeHome;
import org.quorate.tree.ClusterTree;

/**
 * Mounts the tree where the node wants it, from the first moment there is a tree until this component ends. The tree may
 * be exchanged meanwhile, and so may this component: its successor takes the mount over.
 * A mount that cannot be made is one line in the log; the node runs without it.
 */
@Component(name = TreeMount.PID, configurationPolicy = ConfigurationPolicy.REQUIRE)
@Designate(ocd = TreeMount.Config.class)
public final class TreeMount {
    static final String PID = "org.quorate.clusterfs.fuse";

    private static final Logger LOG = System.getLogger(TreeMount.class.getName());

    @ObjectClassDefinition(name = "Mount of the cluster's tree")
    @interface Config {
        @AttributeDefinition(
                name = "Group",
                description = "Group of all files, which may read what is not private. Without that group: root's.")
        String group() default "www-data";

        @AttributeDefinition(
                name = "Readers",
                min = "0",
                max = "16",
                description =
                        "Threads that take requests from the kernel while several programs read at once; else one does."
                                + " 0: one for each processor, at most 4.")
        int readers() default 0;

        @AttributeDefinition(
                name = "Poll",
                min = "0",
                max = "1000",
                description =
                        "Microseconds for which a reader stays awake after a request, if a processor is free; five times as long while a change is under way. 0: never.")
        int poll_microseconds() default 100;

        @AttributeDefinition(
                name = "Wait for the tree",
                min = "0",
                max = "60",
                description =
                        "Seconds for which callers wait while the tree or this bundle is being exchanged, before they get errors.")
        int tree_wait_seconds() default 5;
    }

    private final @Nullable Path folder;
    private final TreeEvents events;
    private final Handovers handovers;
    private final Settings settings;
    private final Trees trees;
    private boolean active;
    private @Nullable MountSession session;

    /** Made by the component runtime. */
    @Activate
    public TreeMount(
            Config config, @Reference NodeHome home, @Reference TreeEvents events, @Reference Handovers handovers) {
        this.folder = home.mount().orElse(null);
        this.events = events;
        this.handovers = handovers;
        this.settings = Settings.of(
                GroupFile.gid(config.group()),
                config.readers(),
                Duration.of(config.poll_microseconds(), ChronoUnit.MICROS),
                Duration.ofSeconds(config.tree_wait_seconds()));
        this.trees = new Trees(settings.treeWait());
    }

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    synchronized void bindTree(ClusterTree tree) {
        trees.arrived(tree);
        if (session != null) {
            session.listener().allChanged(); // another tree, maybe of another state
        } else {
            mountTree();
        }
    }

    /** Only what was activated is deactivated: a tree that came before is mounted now. A mount that was left does not wait for one. */
    @Activate
    synchronized void begin() {
        active = true;
        handovers
                .take(PID)
                .flatMap(left -> MountSession.takeOver(left, trees, settings))
                .ifPresentOrElse(this::use, this::mountTree);
    }

    private void mountTree() {
        if (active && folder != null && trees.has()) {
            mount(folder);
        }
    }

    void unbindTree(ClusterTree tree) {
        trees.left(tree);
    }

    private void mount(Path at) {
        try {
            use(MountSession.open(at, trees, settings));
        } catch (MountException failure) {
            LOG.log(Level.WARNING, "{0}; the node runs without mount", failure.getMessage());
        }
    }

    private void use(MountSession next) {
        events.tell(next.listener());
        next.listener().allChanged(); // while nobody listened
        session = next;
    }

    @Deactivate
    synchronized void close() {
        active = false;
        events.tellNobody();
        if (session != null) {
            session.handOver().ifPresent(left -> handovers.leave(PID, left, settings.treeWait()));
            session = null;
        }
    }
}
