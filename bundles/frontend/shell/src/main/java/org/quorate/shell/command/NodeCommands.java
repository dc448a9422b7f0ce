package org.quorate.shell.command;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.Parameter;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleException;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.node.NodeHome;
import org.quorate.node.NodeIdentity;
import org.quorate.node.NodeProcess;
import org.quorate.operations.QuorumWarning;
import org.quorate.quorum.Quorum;
import org.quorate.quorum.advice.QuorumAdvisor;
import org.quorate.ring.ClusterRing;
import org.quorate.ring.RingStatus;
import org.quorate.shell.result.NodeState;
import org.quorate.spi.command.Audited;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.tree.ClusterTree;

/** The node as a whole. */
@Component(service = NodeCommands.class)
@GogoCommand(
        scope = "node",
        function = {"state", "stop", "restart"})
public final class NodeCommands {
    /** Framework property: the node has no cluster, and goes on with one as soon as it has its files. */
    private static final String ALONE = "quorate.alone";

    private final BundleContext context;
    private final NodeHome home;
    private final Services services;

    /** Of the node it runs in. */
    @Activate
    public NodeCommands(BundleContext context, @Reference NodeHome home) {
        this.services = new Services(context);
        this.context = context;
        this.home = home;
    }

    /** In one answer, in every state. */
    @Descriptor("Shows the state of this node as key=value lines, for scripts")
    public NodeState state() {
        var ring = services.find(ClusterRing.class).map(ClusterRing::status);
        return new NodeState(
                services.find(NodeIdentity.class).map(NodeIdentity::name).orElse(""),
                Boolean.parseBoolean(context.getProperty(ALONE)),
                ProcessHandle.current().pid(),
                ring.map(status -> status.ring().toString()).orElse("none"),
                ring.map(status -> status.phase().name()).orElse("none"),
                ring.map(RingStatus::members).orElse(List.of()),
                services.find(Quorum.class)
                        .map(quorum -> quorum.status().quorate())
                        .orElse(false),
                services.find(ClusterTree.class)
                        .map(tree -> tree.status().phase())
                        .orElse("none"),
                home.mount(),
                home.mount().filter(NodeCommands::mounted).isPresent());
    }

    /** In order, as by a signal; the answer comes before the end. */
    @Descriptor("Stops this node")
    @Audited
    public void stop(
            CommandSession session,
            @Descriptor(QuorumWarning.YES)
                    @Parameter(
                            names = {"-y", "--yes"},
                            presentValue = "true",
                            absentValue = "false")
                    boolean yes)
            throws CommandFailedException {
        QuorumGuard.check(session, services.find(QuorumAdvisor.class).orElse(null), yes, QuorumAdvisor::ofStopping);
        try {
            context.getBundle(0).stop(); // only begins to stop
        } catch (BundleException e) {
            throw new CommandFailedException("cannot stop the node: " + e.getMessage());
        }
    }

    /** In the same process, with the same options; the answer comes before. */
    @Descriptor("Restarts this node with the current files in its home directory")
    @Audited
    public void restart(
            CommandSession session,
            @Descriptor(QuorumWarning.YES)
                    @Parameter(
                            names = {"-y", "--yes"},
                            presentValue = "true",
                            absentValue = "false")
                    boolean yes)
            throws CommandFailedException {
        QuorumGuard.check(session, services.find(QuorumAdvisor.class).orElse(null), yes, QuorumAdvisor::ofStopping);
        services.require(NodeProcess.class, "launcher").startAgain();
    }

    private static boolean mounted(Path mount) {
        String path = mount.toAbsolutePath().toString();
        try (var mounts = Files.lines(Path.of("/proc/self/mounts"))) {
            return mounts.map(line -> line.split(" "))
                    .anyMatch(fields -> unescaped(fields[1]).equals(path) && fields[2].equals("fuse.quorate"));
        } catch (IOException | UncheckedIOException _) {
            return false; // not a Linux; nothing is mounted there
        }
    }

    /** Blank, tab, newline and backslash stand there as octal numbers. */
    private static String unescaped(String field) {
        return field.replace("\\040", " ")
                .replace("\\011", "\t")
                .replace("\\012", "\n")
                .replace("\\134", "\\");
    }
}
