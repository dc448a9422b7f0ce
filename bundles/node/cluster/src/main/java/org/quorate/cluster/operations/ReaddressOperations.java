package org.quorate.cluster.operations;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.config.ConfigurationException;
import org.quorate.config.readdress.ClusterAddresses;
import org.quorate.config.readdress.LocalMachine;
import org.quorate.config.readdress.NewAddresses;
import org.quorate.config.readdress.OfflineMove;
import org.quorate.config.readdress.ReaddressException;
import org.quorate.node.NodeHome;
import org.quorate.node.NodeIdentity;
import org.quorate.node.NodeProcess;
import org.quorate.node.demand.Demands;
import org.quorate.quorum.Quorum;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Name;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.rest.Field;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Moves nodes to other addresses. The program {@code quorate} runs {@code --offline} itself while the node is stopped. */
@Component
public final class ReaddressOperations implements OperationProvider {
    private static final int INVALID_ARGUMENTS = 2;

    private final ClusterServices services;

    /** Creates the operations. */
    @Activate
    public ReaddressOperations(@Reference Demands demands) {
        services = new ClusterServices(demands);
    }

    /** The addresses of one node, in place of a file. */
    public record OneNode(
            @Field("the node to move, in place of FILE") Optional<String> node,
            Links links,
            @Field("the new management address of the node") Optional<String> management) {}

    @Operation("Move nodes to new link and management addresses.\n"
            + "Each line of FILE is 'NODE link0=ADDRESS link1=ADDRESS management=ADDRESS'; omitted nodes and keys stay."
            + " Add the addresses to the interfaces first. The nodes try them, and revert unless all reach each other.")
    @Command("cluster readdress {file}")
    public List<String> readdress(
            OperationContext context,
            @Field("the list of the new addresses") Optional<LocalFile> file,
            OneNode one,
            @Field("list every change and obstacle, and change nothing") @Name("dry-run") boolean dryRun,
            @Field("change only this node, which is stopped or has no quorum; repeat on each node") boolean offline,
            @Field("proceed although a node is offline; with --offline, although this machine lacks its addresses"
                            + " or another node was given other ones")
                    boolean force)
            throws CommandFailedException, InterruptedException {
        var wanted = parse(file, one);
        try {
            if (offline) {
                return moveOffline(wanted, force, dryRun);
            }
            var cluster = services.find(ClusterAddresses.class)
                    .orElseThrow(() -> new ReaddressException(
                            "the ring is not running on this node; if the whole cluster has moved, add --offline"));
            return dryRun ? cluster.preview(wanted, force) : cluster.move(wanted, force, context::warn);
        } catch (ReaddressException | ConfigurationException e) {
            throw new CommandFailedException("cannot change the addresses:\n" + e.getMessage());
        }
    }

    private NewAddresses parse(Optional<LocalFile> file, OneNode one) throws CommandFailedException {
        var options = new TreeMap<String, String>();
        one.links.given().forEach((link, address) -> options.put("link" + link, address));
        one.management.ifPresent(address -> options.put("management", address));
        NewAddresses wanted;
        try {
            wanted = NewAddresses.of(file.map(LocalFile::path), one.node, options);
        } catch (ConfigurationException e) {
            throw new CommandFailedException(e.getMessage() + "\nnothing was changed", INVALID_ARGUMENTS);
        }
        if (services.isStandalone()) {
            throw new CommandFailedException(
                    "this node is not in a cluster; correct its address in /etc/hosts, and restart it");
        }
        return wanted;
    }

    private List<String> moveOffline(NewAddresses wanted, boolean force, boolean dryRun)
            throws ConfigurationException, ReaddressException, InterruptedException {
        var home = services.core(NodeHome.class, "home");
        var process = services.core(NodeProcess.class, "process");
        var name = home.name().or(() -> services.find(NodeIdentity.class).map(NodeIdentity::name));
        var result = new OfflineMove(
                        home.configFile(),
                        name,
                        LocalMachine.of(home.root()),
                        services.find(Quorum.class)
                                .filter(quorum -> quorum.status().quorate())
                                .isPresent(),
                        this::clusterFile)
                .run(wanted, force, dryRun);
        var lines = new ArrayList<>(result.lines());
        if (result.changed()) {
            lines.add("the node restarts; its guests keep running");
            process.startAgain();
        }
        return lines;
    }

    private String clusterFile(String path) {
        try {
            var tree = services.find(ClusterTree.class);
            return tree.isPresent() ? new String(tree.get().content(path), UTF_8) : "";
        } catch (TreeException _) {
            return "";
        }
    }
}
