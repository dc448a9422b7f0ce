package org.quorate.shell.command;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.Parameter;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.CertificatesException;
import org.quorate.access.Invitation;
import org.quorate.access.Invitations;
import org.quorate.access.MadeCertificate;
import org.quorate.access.NodeCertificates;
import org.quorate.config.ClusterNodes;
import org.quorate.config.ConfigurationException;
import org.quorate.config.NodeEntry;
import org.quorate.quorum.advice.QuorumAdvisor;
import org.quorate.shell.result.AddedNode;
import org.quorate.spi.command.Audited;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.Required;

/** Nodes that come to the cluster and go for good. */
@Component(service = NodelistCommands.class)
@GogoCommand(
        scope = "pvecm",
        function = {"addnode", "delnode", "token", "updatecerts"})
public final class NodelistCommands {
    private static final String ABSENT = "";

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable QuorumAdvisor advisor;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable ClusterNodes nodes;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable NodeCertificates certificates;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable Invitations invitations;

    private volatile RestApiWait restApi = new RestApiWait(null);

    @Activate
    void activate(BundleContext context) {
        restApi = new RestApiWait(context.getProperty(RestApiWait.LISTEN));
    }

    /** An address for each link that the cluster has. */
    @Descriptor("Adds a node to the cluster configuration; its votes count once it has joined")
    @Audited
    public AddedNode addnode(
            @Descriptor("address or host name on link 0")
                    @Parameter(
                            names = {"--link0", "-link0", "-ring0_addr"},
                            absentValue = ABSENT)
                    String link0,
            @Descriptor("address or host name on link 1; likewise for links 2 to 7")
                    @Parameter(
                            names = {"--link1", "-link1", "-ring1_addr"},
                            absentValue = ABSENT)
                    String link1,
            @Parameter(
                            names = {"--link2", "-link2"},
                            absentValue = ABSENT)
                    String link2,
            @Parameter(
                            names = {"--link3", "-link3"},
                            absentValue = ABSENT)
                    String link3,
            @Parameter(
                            names = {"--link4", "-link4"},
                            absentValue = ABSENT)
                    String link4,
            @Parameter(
                            names = {"--link5", "-link5"},
                            absentValue = ABSENT)
                    String link5,
            @Parameter(
                            names = {"--link6", "-link6"},
                            absentValue = ABSENT)
                    String link6,
            @Parameter(
                            names = {"--link7", "-link7"},
                            absentValue = ABSENT)
                    String link7,
            @Descriptor("node ID (default: the lowest free ID)")
                    @Parameter(
                            names = {"--nodeid", "-nodeid"},
                            absentValue = "0")
                    int nodeId,
            @Descriptor("number of votes")
                    @Parameter(
                            names = {"--votes", "-votes"},
                            absentValue = "1")
                    int votes,
            @Descriptor("address to use if no link is given")
                    @Parameter(
                            names = {"--new_node_ip", "-new_node_ip"},
                            absentValue = ABSENT)
                    String address,
            @Descriptor("join API version of the new node")
                    @Parameter(
                            names = {"--apiversion", "-apiversion"},
                            absentValue = "0")
                    int apiVersion,
            @Descriptor("proceed even if the node was added before but has not joined")
                    @Parameter(
                            names = {"-f", "--force"},
                            presentValue = "true",
                            absentValue = "false")
                    boolean force,
            @Descriptor("node name") String name)
            throws CommandFailedException, InterruptedException {
        var addresses = new TreeMap<Integer, String>();
        var links = List.of(link0, link1, link2, link3, link4, link5, link6, link7);
        for (int link = 0; link < links.size(); link++) {
            if (!links.get(link).equals(ABSENT)) {
                addresses.put(link, links.get(link).replaceFirst("^address=", ""));
            }
        }
        if (addresses.isEmpty() && !address.equals(ABSENT)) {
            addresses.put(0, address);
        }
        if (apiVersion > Invitation.API_VERSION) {
            throw new CommandFailedException(
                    "addnode: the new node uses join API version " + apiVersion + ", but this node supports version "
                            + Invitation.API_VERSION + "; install the same version on both");
        }
        if (nodeId < 0 || votes < 0) {
            throw new CommandFailedException("addnode: found " + Math.min(nodeId, votes) + ", must not be negative");
        }
        try {
            var entry = new NodeEntry(nodeId, name, votes, addresses, 0);
            var service = Required.service(nodes, "cluster file system");
            var configuration = force ? service.addAgain(entry) : service.add(entry);
            var added = configuration.nodes().stream()
                    .filter(node -> node.name().equals(name))
                    .findFirst()
                    .orElseThrow(() ->
                            new CommandFailedException("addnode: " + name + " was removed by a concurrent change"));
            return new AddedNode(
                    added,
                    configuration.configVersion(),
                    configuration.document().text());
        } catch (ConfigurationException e) {
            throw failed("addnode", e);
        } catch (IllegalArgumentException e) {
            throw new CommandFailedException("addnode: " + e.getMessage());
        }
    }

    /** Also one that runs; it is alone then, and without quorum. */
    @Descriptor("Removes a node from the cluster permanently")
    @Audited
    public void delnode(
            CommandSession session,
            @Descriptor(QuorumGuard.YES)
                    @Parameter(
                            names = {"-y", "--yes"},
                            presentValue = "true",
                            absentValue = "false")
                    boolean yes,
            @Descriptor("node name") String name)
            throws CommandFailedException, InterruptedException {
        QuorumGuard.check(session, advisor, yes, service -> service.ofRemoving(name));
        try {
            Required.service(nodes, "cluster file system").remove(name);
        } catch (ConfigurationException e) {
            throw failed("delnode", e);
        }
    }

    /** For one machine. */
    @Descriptor("Creates a join token for one node, and shows the command to run there")
    @Audited
    public Invitation token(
            @Descriptor("minutes until the token expires")
                    @Parameter(
                            names = {"-m", "--minutes"},
                            absentValue = "60")
                    int minutes)
            throws CommandFailedException, InterruptedException {
        if (minutes < 1 || minutes > Invitations.MAX_MINUTES) {
            throw new CommandFailedException(
                    "token: minutes: found " + minutes + ", must be 1 to " + Invitations.MAX_MINUTES);
        }
        Invitations service = restApi.await(() -> invitations);
        try {
            return service.invite(Duration.ofMinutes(minutes));
        } catch (AccessRefusedException e) {
            throw new CommandFailedException("token: " + e.getMessage());
        }
    }

    /** As Proxmox VE's; what is there and good stays. */
    @Descriptor("Creates this node's certificate and the cluster CA if they are missing")
    @Audited
    public List<MadeCertificate> updatecerts(
            @Descriptor("always create a new node certificate")
                    @Parameter(
                            names = {"-f", "--force"},
                            presentValue = "true",
                            absentValue = "false")
                    boolean force,
            @Descriptor("print only errors")
                    @Parameter(
                            names = {"-s", "--silent"},
                            presentValue = "true",
                            absentValue = "false")
                    boolean silent,
            @Descriptor("replace the link /etc/ssh/ssh_known_hosts with a local copy")
                    @Parameter(
                            names = {"--unmerge-known-hosts"},
                            presentValue = "true",
                            absentValue = "false")
                    boolean unmerge)
            throws CommandFailedException, InterruptedException {
        if (unmerge) {
            KnownHosts.unmerge(KnownHosts.FILE);
        }
        try {
            var made = Required.service(certificates, "certificates").update(force);
            return silent ? List.of() : made;
        } catch (CertificatesException e) {
            throw new CommandFailedException("updatecerts: " + e.getMessage());
        }
    }

    private static CommandFailedException failed(String command, ConfigurationException e) {
        var lines = new ArrayList<String>();
        e.problems().forEach(problem -> lines.add(command + ": " + problem));
        return new CommandFailedException(String.join("\n", lines));
    }
}
