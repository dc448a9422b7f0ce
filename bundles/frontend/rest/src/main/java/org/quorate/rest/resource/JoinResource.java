package org.quorate.rest.resource;

import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.SecurityContext;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.access.NodeCertificates;
import org.quorate.config.NodeEntry;
import org.quorate.inventory.ClusterNode;
import org.quorate.inventory.NodeDirectory;
import org.quorate.node.NodeIdentity;
import org.quorate.provisioning.Credentials;
import org.quorate.provisioning.JoinRequest;
import org.quorate.rest.response.ApiException;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** {@code /cluster/config/join}: the join information of this cluster, and joining another cluster. */
@Component(service = JoinResource.class)
@JakartarsResource
@Path("cluster/config/join")
public final class JoinResource {
    private final NodeIdentity self;
    private final NodeCertificates certificates;
    private final Entry entry;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable NodeDirectory directory;

    /** Creates the resource. */
    @Activate
    public JoinResource(
            @Reference NodeIdentity self, @Reference NodeCertificates certificates, @Reference Entry entry) {
        this.self = self;
        this.certificates = certificates;
        this.entry = entry;
    }

    /** Returns the information that a node needs to join this cluster. */
    @GET
    @Allowed("Sys.Audit")
    public ConfigReplies.JoinInformation information(
            @QueryParam("node")
                    @Field(
                            value = "member that the joining node should contact",
                            pattern = NodeName.PATTERN,
                            rule = NodeName.RULE,
                            optional = true)
                    @Nullable
                    String node) {
        var cluster = entry.cluster().orElseThrow(Entry::inNoCluster);
        var nodes = cluster.nodes();
        if (node != null && nodes.stream().noneMatch(known -> known.name().equals(node))) {
            throw ApiException.notFound("node '" + node + "'");
        }
        return new ConfigReplies.JoinInformation(
                nodes.stream().map(this::joinable).toList(),
                node == null ? self.name() : node,
                ConfigResource.totem(cluster),
                digest(cluster.document().text()));
    }

    private ConfigReplies.JoinTarget joinable(NodeEntry node) {
        return new ConfigReplies.JoinTarget(
                ConfigReplies.Node.of(node),
                Optional.ofNullable(directory)
                        .flatMap(nodes -> nodes.find(node.name()))
                        .map(ClusterNode::address)
                        .orElse(node.ringAddresses().firstEntry().getValue()),
                certificates.fingerprint(node.name()));
    }

    private static String digest(String text) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-1").digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("each JDK has SHA-1", e);
        }
    }

    /**
     * Joins this node to an existing cluster. The node restarts as a member, with the users of that cluster.
     *
     * @return the name of the task
     */
    @POST
    public String join(
            @FormParam("hostname")
                    @Field(
                            value = "address of a cluster member",
                            pattern = "[0-9A-Za-z\\[][0-9A-Za-z.:\\[\\]-]{0,254}",
                            rule = "HOST or HOST:PORT")
                    String host,
            @FormParam("fingerprint")
                    @Field(
                            value = "SHA-256 fingerprint of the member's certificate",
                            pattern = "[0-9A-Fa-f]{2}(:[0-9A-Fa-f]{2}){31}",
                            rule = "32 hexadecimal pairs separated by colons")
                    String fingerprint,
            @FormParam("password")
                    @Field(
                            value = "password of root@pam on the member",
                            pattern = "[^\\r\\n]*",
                            rule = "one line",
                            longest = 128,
                            optional = true)
                    @Nullable
                    String password,
            @FormParam("token")
                    @Field(
                            value = "join token, in place of the password",
                            pattern = "[!-~]+",
                            rule = "a join token",
                            optional = true)
                    @Nullable
                    String token,
            @FormParam("force") @Field(value = "join even if a check fails", optional = true) @Nullable Boolean force,
            @BeanParam Membership membership,
            @BeanParam Links links,
            @Context SecurityContext caller)
            throws IOException {
        var request = new JoinRequest(
                host,
                membership.spec(links),
                Optional.of(fingerprint),
                credentials(password, token),
                Boolean.TRUE.equals(force));
        return entry.begin("clusterjoin", "", caller, request);
    }

    private static Credentials credentials(@Nullable String password, @Nullable String token) {
        if (token != null && password != null) {
            throw ApiException.invalid("token", "cannot be combined with a password");
        }
        if (token != null) {
            return new Credentials(Credentials.Method.TOKEN, token);
        }
        if (password == null) {
            throw ApiException.invalid("password", "is required");
        }
        return new Credentials(Credentials.Method.PASSWORD, password);
    }
}
