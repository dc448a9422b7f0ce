package __package__;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.spi.command.Audited;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

/** Shell commands that keep a message in the cluster file system, where every node can read it. */
@Component(service = __Name__Commands.class)
@GogoCommand(scope = "__word__", function = {"set", "show"})
public final class __Name__Commands {
    private static final String FILE = "__name__.txt";

    private final ClusterTree tree;

    @Activate
    public __Name__Commands(@Reference ClusterTree tree) {
        this.tree = tree;
    }

    @Descriptor("Sets the message on all nodes")
    @Audited
    public void set(@Descriptor("the new message") String text) throws CommandFailedException, InterruptedException {
        try {
            ClusterTree.await(tree.put(FILE, text.getBytes(UTF_8)));
        } catch (TreeException e) {
            throw new CommandFailedException(e.getMessage());
        }
    }

    @Descriptor("Shows the message")
    public String show() throws CommandFailedException, InterruptedException {
        try {
            ClusterTree.await(tree.sync()); // includes what another node has just written
            return new String(tree.content(FILE), UTF_8);
        } catch (TreeException e) {
            throw new CommandFailedException(
                    e.error() == TreeError.ENOENT ? "there is no message; set one with __word__:set TEXT" : e.getMessage());
        }
    }
}
