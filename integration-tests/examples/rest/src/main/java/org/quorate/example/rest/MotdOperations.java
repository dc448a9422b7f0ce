package org.quorate.example.rest;

import java.nio.charset.StandardCharsets;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Route;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Adds a route, a command, help, an OpenAPI entry and an audit record. */
@Component
public final class MotdOperations implements OperationProvider {
    private final ClusterTree tree;

    /** Called by the component runtime. */
    @Activate
    public MotdOperations(@Reference ClusterTree tree) {
        this.tree = tree;
    }

    @Operation("Set the message of the day.")
    @Route("PUT /cluster/motd")
    @Command("motd set {text}")
    @Allowed("Sys.Modify")
    public void set(@Field("the new message") String text) throws TreeException, InterruptedException {
        ClusterTree.await(tree.put("motd", text.getBytes(StandardCharsets.UTF_8)));
    }
}
