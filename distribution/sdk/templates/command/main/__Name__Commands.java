package __package__;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Route;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Commands and routes that keep a message in the cluster file system, where every node can read it. */
@Component
public final class __Name__Commands implements OperationProvider {
    private static final String FILE = "__name__.txt";

    private final ClusterTree tree;

    @Activate
    public __Name__Commands(@Reference ClusterTree tree) {
        this.tree = tree;
    }

    @Operation("Set the message on all nodes.")
    @Route("PUT /cluster/__word__/message")
    @Command("__word__ set {text}")
    @Allowed("Sys.Modify")
    public void set(@Field("the new message") String text) throws TreeException, InterruptedException {
        ClusterTree.await(tree.put(FILE, text.getBytes(UTF_8)));
    }

    @Operation("Show the message.")
    @Route("GET /cluster/__word__/message")
    @Command("__word__ show")
    @Allowed(Allowed.USERS)
    public String show() throws TreeException, InterruptedException {
        ClusterTree.await(tree.sync()); // includes what another node has just written
        if (!tree.has(FILE)) {
            throw new OperationException(OperationException.Kind.MISSING, "there is no message; set one with 'quorate __word__ set TEXT'");
        }
        return new String(tree.content(FILE), UTF_8);
    }
}
