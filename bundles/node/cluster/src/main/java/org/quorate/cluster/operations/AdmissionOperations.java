package org.quorate.cluster.operations;

import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.Caller;
import org.quorate.access.Invitation;
import org.quorate.access.JoinTokens;
import org.quorate.access.JoinTokens.Step;
import org.quorate.config.AuthKey;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ConfigurationException;
import org.quorate.config.NodeEntry;
import org.quorate.config.NodelistEdit;
import org.quorate.config.Problem;
import org.quorate.netcheck.CheckException;
import org.quorate.netcheck.NetworkCheck;
import org.quorate.node.NodeHome;
import org.quorate.node.demand.Demands;
import org.quorate.operations.ByJoiner;
import org.quorate.operations.Joiner;
import org.quorate.provisioning.guests.FileSet;
import org.quorate.provisioning.guests.Inventory;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.operation.Route;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.storage.StorageException;
import org.quorate.storage.Volumes;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** The routes that a joining node calls on a member. */
@Component
public final class AdmissionOperations implements OperationProvider {
    private static final Pattern RING_ADDRESS = Pattern.compile("ring([0-7])_addr");
    private static final System.Logger LOG = System.getLogger(AdmissionOperations.class.getName());

    private final ClusterServices services;

    /** Creates the operations. */
    @Activate
    public AdmissionOperations(@Reference Demands demands) {
        services = new ClusterServices(demands);
    }

    @Operation("Show the version of the join API.\nNodes with different versions cannot join each other.")
    @Route("GET /cluster/config/apiversion")
    @Allowed("Sys.Audit")
    public int apiVersion() {
        return Invitation.API_VERSION;
    }

    @Operation(
            "Invite a node, and return the configuration and key that it needs.\nThe invitation expires unless the node joins or confirms.")
    @Route("POST /cluster/config/nodes/{node}")
    @ByJoiner(Step.ADD)
    public ConfigReplies.JoinFiles add(
            Caller caller,
            @Field(value = "node name", pattern = NodeEntry.NAME, rule = NodeEntry.NAME_RULE) String node,
            Newcomer newcomer)
            throws InterruptedException {
        var issuer = tokens();
        var token = "";
        if (caller instanceof Joiner joiner) {
            joiner.use(Step.ADD);
            token = joiner.token();
        }
        ConfigReplies.JoinFiles files;
        try {
            files = invite(node, newcomer);
        } catch (OperationException e) {
            release(token, node);
            throw e;
        }
        try {
            issuer.supersede(token, node);
        } catch (AccessRefusedException e) {
            LOG.log(
                    Level.WARNING,
                    "earlier join tokens of {0} remain valid until they expire: {1}",
                    node,
                    e.getMessage());
        }
        return files;
    }

    private ConfigReplies.JoinFiles invite(String node, Newcomer newcomer) throws InterruptedException {
        try {
            var key = key();
            return files(services.nodes().invite(newcomer.entry(node)), key);
        } catch (ConfigurationException e) {
            throw refused(e);
        } catch (IllegalArgumentException e) {
            throw OperationException.invalid("link0", String.valueOf(e.getMessage()));
        }
    }

    /** A refused machine has received nothing, so its token stays usable. */
    private void release(String token, String node) throws InterruptedException {
        try {
            if (!token.isEmpty()) {
                tokens().release(token, node);
            }
        } catch (AccessRefusedException e) {
            LOG.log(Level.WARNING, "cannot release the join token of {0}: {1}; create a new one", node, e.getMessage());
        }
    }

    /** Keys of the file are named as the parameters that they come from. Where none is wrong, the cluster does not allow it now. */
    static OperationException refused(ConfigurationException e) {
        var errors = new TreeMap<String, String>();
        for (var problem : e.problems()) {
            var key = problem.key().substring(problem.key().lastIndexOf('.') + 1);
            var link = RING_ADDRESS.matcher(key);
            if (!key.isEmpty()) {
                errors.merge(
                        link.matches() ? "link" + link.group(1) : key.equals("name") ? "node" : key,
                        problem.message(),
                        (one, other) -> one + "; " + other);
            }
        }
        return errors.isEmpty()
                ? OperationException.conflict(e.getMessage())
                : new OperationException(OperationException.Kind.INVALID, String.valueOf(e.getMessage()), errors);
    }

    private static ConfigReplies.JoinFiles files(ClusterConfig cluster, String key) {
        return new ConfigReplies.JoinFiles(cluster.document().text(), key, List.of());
    }

    @Operation("Confirm that an invited node will join, and return the current configuration and key.")
    @Route("PUT /cluster/config/nodes/{node}")
    @ByJoiner(Step.CONFIRM)
    public ConfigReplies.JoinFiles expect(
            Caller caller,
            @Field(value = "node name", pattern = NodeEntry.NAME, rule = NodeEntry.NAME_RULE) String node)
            throws InterruptedException {
        if (caller instanceof Joiner joiner) {
            if (!isJoining(node)) {
                throw new OperationException(
                        OperationException.Kind.UNAUTHENTICATED,
                        "this token was used by " + node
                                + ", whose join has ended; create a new one with 'pvecm token'");
            }
            joiner.use(Step.CONFIRM);
        }
        try {
            var key = key();
            return files(services.nodes().expect(node), key);
        } catch (ConfigurationException e) {
            throw refused(e);
        }
    }

    /** Returns whether a node was invited, and has neither confirmed nor become a member. */
    private boolean isJoining(String node) {
        return NodelistEdit.ends(services.configuration().cluster().document()).containsKey(node)
                && services.quorum().status().nodes().stream()
                        .noneMatch(member -> member.name().equals(node));
    }

    @Operation("Check whether a node can join, and listen for its network check.")
    @Route("POST /cluster/config/nodes/{node}/check")
    @ByJoiner(Step.CHECK)
    public ConfigReplies.JoinCheck check(
            @Field(value = "node name", pattern = NodeEntry.NAME, rule = NodeEntry.NAME_RULE) String node,
            Newcomer newcomer) {
        var name = services.configuration().members().local().name();
        long time = System.currentTimeMillis();
        var problems = problems(newcomer.entry(node));
        var check = services.find(NetworkCheck.class).orElse(null);
        Optional<String> unmeasured = Optional.empty();
        if (check != null) {
            try {
                var reception = check.receive();
                return new ConfigReplies.JoinCheck(
                        name,
                        time,
                        problems,
                        Optional.of(reception.code()),
                        Optional.of(text(reception.places())),
                        Optional.empty());
            } catch (CheckException e) {
                unmeasured = Optional.of(String.valueOf(e.getMessage()));
            }
        }
        return new ConfigReplies.JoinCheck(name, time, problems, Optional.empty(), Optional.empty(), unmeasured);
    }

    /**
     * What a joining node needs to check its guests.
     *
     * @param files an excerpt of the cluster file system by path, without users and without the content of guests' files
     * @param volumes the disks on shared storage
     * @param gaps what could not be read, with the reason
     */
    public record JoinInventory(Map<String, String> files, List<String> volumes, List<String> gaps) implements Reply {}

    @Operation(
            "Show the guest IDs, storages, pools and firewall names with which those of a joining node could collide.")
    @Route("GET /cluster/config/nodes/{node}/inventory")
    @ByJoiner(Step.CHECK)
    public JoinInventory inventory(
            @Field(value = "name of the joining node", pattern = NodeEntry.NAME, rule = NodeEntry.NAME_RULE)
                    String node)
            throws InterruptedException {
        var member = services.configuration().members().local().name();
        var tree = services.core(ClusterTree.class, "cluster file system");
        try {
            ClusterTree.await(tree.sync());
        } catch (TreeException e) {
            throw OperationException.conflict("cannot check the guests of " + node + ": " + e.getMessage());
        }
        var files = FileSet.of(tree.snapshot());
        var volumes = new ArrayList<String>();
        var gaps = new ArrayList<String>();
        for (var storage : Inventory.sharedStorages(files, member)) {
            try {
                services.ofFeature(Volumes.class, "storage").list(storage).stream()
                        .filter(volume -> Set.of("images", "rootdir").contains(volume.content()))
                        .forEach(volume -> volumes.add(volume.id()));
            } catch (StorageException | OperationException e) {
                gaps.add("the volumes of the storage " + storage + ": " + e.getMessage());
            }
        }
        return new JoinInventory(Inventory.excerpt(files), volumes, gaps);
    }

    private List<String> problems(NodeEntry entry) {
        try {
            services.nodes().check(entry);
            return List.of();
        } catch (ConfigurationException e) {
            return e.problems().stream().map(Problem::toString).toList();
        } catch (IllegalArgumentException e) {
            return List.of(String.valueOf(e.getMessage()));
        }
    }

    private static Map<String, String> text(Map<Integer, InetSocketAddress> places) {
        var text = new TreeMap<String, String>();
        places.forEach((link, place) ->
                text.put(Integer.toString(link), place.getAddress().getHostAddress() + " " + place.getPort()));
        return text;
    }

    private String key() throws ConfigurationException {
        var key = AuthKey.read(
                services.configuration().cluster(),
                services.core(NodeHome.class, "home").configFile());
        return key.map(present -> new String(present.bytes(), StandardCharsets.ISO_8859_1))
                .orElse("");
    }

    private JoinTokens tokens() {
        return services.ofFeature(JoinTokens.class, "access");
    }
}
