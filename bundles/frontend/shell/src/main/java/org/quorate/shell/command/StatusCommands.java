package org.quorate.shell.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.List;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.Process;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.quorate.spi.command.Audited;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.SessionVariables;
import org.quorate.status.ClusterLog;
import org.quorate.status.ClusterStatus;
import org.quorate.status.NodeValues;

/** What the nodes tell each other: the cluster log, and the values of each. */
@Component(service = StatusCommands.class)
@GogoCommand(
        scope = "status",
        function = {"write", "kv", "put"})
public final class StatusCommands {

    private final Services services;

    /** Called by the component runtime. */
    @Activate
    public StatusCommands(BundleContext context) {
        services = new Services(context);
    }

    /** On all nodes, in the name of who writes it. */
    @Descriptor("Writes a message into the cluster log")
    public void write(CommandSession session, @Descriptor("message") String message) throws CommandFailedException {
        services.require(ClusterLog.class, "cluster log")
                .log(ClusterLog.INFO, String.valueOf(session.get(SessionVariables.USER)), "shell", message);
    }

    /** Nodes by id. */
    @Descriptor("Lists the nodes with their state and the versions of their published values")
    public List<NodeValues> kv() throws CommandFailedException {
        return status().nodes();
    }

    /** The bytes as they are. */
    @Descriptor("Prints a value that a node has published")
    public void kv(@Descriptor("node name") String node, @Descriptor("key") String key)
            throws CommandFailedException, IOException {
        int id = status().nodes().stream()
                .filter(other -> other.name().equals(node))
                .findFirst()
                .orElseThrow(
                        () -> new CommandFailedException("node " + node + " does not exist; see 'quorate status kv'"))
                .nodeId();
        byte[] value = status().value(id, key)
                .orElseThrow(() -> new CommandFailedException("node " + node + " has no value " + key));
        var out = Process.Utils.current().out();
        out.write(value);
        out.flush();
    }

    /** Until it is set again, or the node ends. */
    @Descriptor("Publishes a value for this node; an empty value removes the key")
    @Audited(arguments = 1)
    public void put(@Descriptor("key") String key, @Descriptor("text") String text) throws CommandFailedException {
        try {
            status().put(key, text.getBytes(UTF_8));
        } catch (IllegalArgumentException e) {
            throw new CommandFailedException(String.valueOf(e.getMessage()));
        }
    }

    private ClusterStatus status() throws CommandFailedException {
        return services.require(ClusterStatus.class, "node status");
    }
}
