package org.quorate.rest.resource;

import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.SecurityContext;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.JoinTokens;
import org.quorate.access.JoinTokens.Step;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.AuthKey;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ClusterNodes;
import org.quorate.config.ConfigurationException;
import org.quorate.config.NodeEntry;
import org.quorate.config.NodelistEdit;
import org.quorate.config.Problem;
import org.quorate.netcheck.CheckException;
import org.quorate.netcheck.NetworkCheck;
import org.quorate.node.NodeHome;
import org.quorate.operations.ByJoiner;
import org.quorate.operations.Joiner;
import org.quorate.quorum.Quorum;
import org.quorate.quorum.advice.Impact;
import org.quorate.quorum.advice.QuorumAdvisor;
import org.quorate.rest.response.ApiException;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** {@code /cluster/config/nodes/NODE}: who belongs to the cluster. */
@Component(service = ConfigNodesResource.class)
@JakartarsResource
@Path("cluster/config/nodes/{node}")
public final class ConfigNodesResource {
    private static final Pattern RING_ADDRESS = Pattern.compile("ring([0-7])_addr");

    private static final System.Logger LOG = System.getLogger(ConfigNodesResource.class.getName());

    private static final int BAD = 400;
    private static final int UNAUTHORIZED = 401;
    private static final int NOT_FOUND = 404;

    private final ClusterNodes nodes;
    private final ActiveConfiguration configuration;
    private final NodeHome home;
    private final JoinTokens tokens;
    private final Quorum quorum;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable NetworkCheck network;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable QuorumAdvisor advisor;

    /** Changes the nodes. */
    @Activate
    public ConfigNodesResource(
            @Reference ClusterNodes nodes,
            @Reference ActiveConfiguration configuration,
            @Reference NodeHome home,
            @Reference JoinTokens tokens,
            @Reference Quorum quorum) {
        this.tokens = tokens;
        this.quorum = quorum;
        this.nodes = nodes;
        this.configuration = configuration;
        this.home = home;
    }

    /**
     * What the new node needs: the configuration, and the key of an encrypted cluster with one character for each byte. It is taken back if it
     * neither comes nor says that it will.
     */
    @POST
    @ByJoiner(Step.ADD)
    public ConfigReplies.JoinFiles add(
            @PathParam("node") @Field(value = "node name", pattern = NodeName.PATTERN, rule = NodeName.RULE)
                    String node,
            @BeanParam Newcomer newcomer,
            @BeanParam Links links,
            @Context SecurityContext caller)
            throws InterruptedException {
        var token = "";
        if (caller.getUserPrincipal() instanceof Joiner joiner) {
            joiner.use(Step.ADD);
            token = joiner.token();
        }
        ConfigReplies.JoinFiles files;
        try {
            files = invite(node, newcomer, links);
        } catch (ApiException e) {
            release(token, node);
            throw e;
        }
        try {
            tokens.supersede(token, node);
        } catch (AccessRefusedException e) {
            LOG.log(
                    Level.WARNING,
                    "earlier join tokens of {0} remain valid until they expire: {1}",
                    node,
                    e.getMessage());
        }
        return files;
    }

    private ConfigReplies.JoinFiles invite(String node, Newcomer newcomer, Links links) throws InterruptedException {
        try {
            var key = key();
            return files(nodes.invite(newcomer.entry(node, links)), key);
        } catch (ConfigurationException e) {
            throw refused(e);
        } catch (IllegalArgumentException e) {
            throw ApiException.invalid("link0", String.valueOf(e.getMessage()));
        }
    }

    /** A refused machine has received nothing, so its token stays usable. */
    private void release(String token, String node) throws InterruptedException {
        try {
            if (!token.isEmpty()) {
                tokens.release(token, node);
            }
        } catch (AccessRefusedException e) {
            LOG.log(Level.WARNING, "cannot release the join token of {0}: {1}; create a new one", node, e.getMessage());
        }
    }

    /** Keys of the file are named as the parameters that they come from. Where none is wrong, the cluster does not allow it now. */
    private static ApiException refused(ConfigurationException e) {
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
                ? ApiException.conflict(e.getMessage())
                : new ApiException(BAD, String.valueOf(e.getMessage()), errors);
    }

    private static ConfigReplies.JoinFiles files(ClusterConfig cluster, String key) {
        return new ConfigReplies.JoinFiles(cluster.document().text(), key, List.of());
    }

    /** It has what it needs, and comes however late; the answer has that as it is now. */
    @PUT
    @ByJoiner(Step.CONFIRM)
    public ConfigReplies.JoinFiles expect(
            @PathParam("node") @Field(value = "node name", pattern = NodeName.PATTERN, rule = NodeName.RULE)
                    String node,
            @Context SecurityContext caller)
            throws InterruptedException {
        if (caller.getUserPrincipal() instanceof Joiner joiner) {
            if (!isJoining(node)) {
                throw new ApiException(
                        UNAUTHORIZED,
                        "this token was used by " + node
                                + ", whose join has ended; create a new one with 'pvecm token'");
            }
            joiner.use(Step.CONFIRM);
        }
        try {
            var key = key();
            return files(nodes.expect(node), key);
        } catch (ConfigurationException e) {
            throw refused(e);
        }
    }

    /** Returns whether a node was invited, and has neither confirmed nor become a member. */
    private boolean isJoining(String node) {
        return NodelistEdit.ends(configuration.cluster().document()).containsKey(node)
                && quorum.status().nodes().stream()
                        .noneMatch(member -> member.name().equals(node));
    }

    /**
     * All that would keep the node out, without a change; the clock of this node in milliseconds; and where it listens for the new one
     * meanwhile, if it can, so that the network between them is measured.
     */
    @POST
    @Path("check")
    @ByJoiner(Step.CHECK)
    public ConfigReplies.JoinCheck check(
            @PathParam("node") @Field(value = "node name", pattern = NodeName.PATTERN, rule = NodeName.RULE)
                    String node,
            @BeanParam Newcomer newcomer,
            @BeanParam Links links) {
        var name = configuration.members().local().name();
        long time = System.currentTimeMillis();
        var problems = problems(newcomer.entry(node, links));
        var check = network;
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

    private List<String> problems(NodeEntry entry) {
        try {
            nodes.check(entry);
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
        var key = AuthKey.read(configuration.cluster(), home.configFile());
        return key.map(present -> new String(present.bytes(), StandardCharsets.ISO_8859_1))
                .orElse("");
    }

    /** Predicts what removing the node would do to the quorum, and changes nothing. */
    @GET
    @Path("impact")
    @Allowed("Sys.Audit")
    public ConfigReplies.RemovalImpact impact(
            @PathParam("node") @Field(value = "node name", pattern = NodeName.PATTERN, rule = NodeName.RULE)
                    String node) {
        if (configuration.cluster().nodes().stream()
                .noneMatch(known -> known.name().equals(node))) {
            throw ApiException.notFound("node '" + node + "'");
        }
        var service = advisor;
        var impact = service == null
                ? new Impact(false, List.of("The effect on the quorum is unknown: the quorum service is not running."))
                : service.ofRemoving(node);
        return new ConfigReplies.RemovalImpact(
                impact.dangerous(),
                impact.lines(),
                Optional.of(impact.refusal()).filter(reason -> !reason.isEmpty()));
    }

    /** For good, whether it runs or not. Who joins takes back only what has not come. */
    @DELETE
    @ByJoiner(Step.CANCEL)
    public void remove(
            @PathParam("node") @Field(value = "node name", pattern = NodeName.PATTERN, rule = NodeName.RULE)
                    String node,
            @Context SecurityContext caller)
            throws InterruptedException {
        // A removal can fail after it has taken effect, so the names are read first.
        var names = configuration.cluster().nodes().stream()
                .map(known -> known.name())
                .toList();
        try {
            if (caller.getUserPrincipal() instanceof Joiner joiner) {
                joiner.use(Step.CANCEL);
                nodes.takeBack(node);
            } else {
                nodes.remove(node);
            }
        } catch (ConfigurationException e) {
            if (!(caller.getUserPrincipal() instanceof Joiner) && !names.contains(node)) {
                throw new ApiException(
                        NOT_FOUND,
                        "node '" + node + "' does not exist in this cluster; its nodes are "
                                + String.join(", ", names));
            }
            throw refused(e);
        }
    }
}
