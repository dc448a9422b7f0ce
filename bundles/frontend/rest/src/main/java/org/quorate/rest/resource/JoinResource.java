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
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.access.NodeCertificates;
import org.quorate.config.NodeEntry;
import org.quorate.node.NodeIdentity;
import org.quorate.rest.response.Refused;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** {@code /cluster/config/join}: what others need to join this cluster, and the way of this node into that of others. */
@Component(service = JoinResource.class)
@JakartarsResource
@Path("cluster/config/join")
public final class JoinResource {
    private final NodeIdentity self;
    private final NodeCertificates certificates;
    private final Entry entry;

    /** Shows what these know. */
    @Activate
    public JoinResource(
            @Reference NodeIdentity self, @Reference NodeCertificates certificates, @Reference Entry entry) {
        this.self = self;
        this.certificates = certificates;
        this.entry = entry;
    }

    /** What somebody needs to know who wants to join. */
    @GET
    @Allowed("Sys.Audit")
    public Map<String, Object> information(
            @QueryParam("node")
                    @Field(
                            value = "node that is to be asked",
                            pattern = NodeName.PATTERN,
                            rule = NodeName.RULE,
                            optional = true)
                    @Nullable
                    String node) {
        var cluster = entry.cluster().orElseThrow(Entry::inNoCluster);
        var nodes = cluster.nodes();
        if (node != null && nodes.stream().noneMatch(known -> known.name().equals(node))) {
            throw Refused.wrong("node", "there is no node " + node);
        }
        return Map.of(
                "nodelist",
                nodes.stream().map(this::joinable).toList(),
                "preferred_node",
                node == null ? self.name() : node,
                "totem",
                ConfigResource.totem(cluster),
                "config_digest",
                digest(cluster.document().text()));
    }

    private Map<String, Object> joinable(NodeEntry node) {
        var joinable = ConfigResource.entry(node);
        joinable.put("pve_addr", node.ringAddresses().firstEntry().getValue());
        certificates.fingerprint(node.name()).ifPresent(fingerprint -> joinable.put("pve_fp", fingerprint));
        return joinable;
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
     * Takes this node into the cluster of another one. It starts again as a member, with the users of that cluster.
     *
     * @return the name of the task
     */
    @POST
    public String join(
            @FormParam("hostname")
                    @Field(
                            value = "a node of the other cluster",
                            pattern = "[0-9A-Za-z\\[][0-9A-Za-z.:\\[\\]-]{0,254}",
                            rule = "HOST or HOST:PORT")
                    String host,
            @FormParam("fingerprint")
                    @Field(
                            value = "of its certificate, SHA-256",
                            pattern = "[0-9A-Fa-f]{2}(:[0-9A-Fa-f]{2}){31}",
                            rule = "32 pairs of digits with colons between")
                    String fingerprint,
            @FormParam("password")
                    @Field(value = "of root@pam there", pattern = "[^\\r\\n]*", rule = "one line", longest = 128)
                    String password,
            @FormParam("force") @Field(value = "whether to join all the same", optional = true) @Nullable Boolean force,
            @BeanParam Membership membership,
            @BeanParam Links links,
            @Context SecurityContext caller)
            throws IOException {
        var words = new ArrayList<>(List.of("add", "--fingerprint", fingerprint));
        words.addAll(membership.options());
        words.addAll(links.options());
        if (Boolean.TRUE.equals(force)) {
            words.add("--force");
        }
        words.add(host);
        return entry.begin("clusterjoin", "", caller, words, password);
    }
}
