package org.quorate.rest.resource;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.access.Accounts;
import org.quorate.access.Caller;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.tree.ClusterTree;

/** {@code /cluster/resources}: all there is in one list, with what was measured of it. */
@Component(service = ResourcesResource.class)
@JakartarsResource
@Path("cluster/resources")
public final class ResourcesResource {
    private final Nodes nodes;
    private final Accounts accounts;
    private final TreeTexts tree;

    /** Shows what these know. */
    @Activate
    public ResourcesResource(@Reference Nodes nodes, @Reference Accounts accounts, @Reference ClusterTree tree) {
        this.nodes = nodes;
        this.accounts = accounts;
        this.tree = new TreeTexts(tree);
    }

    /** What the caller may see: each kind with a privilege of its own, the load of nodes with {@code Sys.Audit}. */
    @GET
    @Allowed(Allowed.USERS)
    public List<Map<String, Object>> resources(
            @QueryParam("type")
                    @Field(
                            value = "only these",
                            pattern = "vm|storage|node|sdn",
                            rule = "vm, storage, node or sdn",
                            optional = true)
                    @Nullable
                    String type,
            @Context SecurityContext security) {
        var caller = (Caller) security.getUserPrincipal();
        var present = nodes.shownTo(caller);
        var online = new TreeMap<String, Boolean>();
        present.forEach(node -> online.put(String.valueOf(node.get("node")), "online".equals(node.get("status"))));
        var inventory = new Inventory(tree, accounts.present(), nodes.measured(), online);
        present.forEach(node ->
                inventory.state(String.valueOf(node.get("node"))).ifPresent(state -> node.put("hastate", state)));
        var others = switch (type) {
            case null ->
                Stream.of(inventory.guests(), inventory.pools(), inventory.storages(), inventory.zones())
                        .flatMap(entries -> entries);
            case "vm" -> inventory.guests();
            case "storage" -> inventory.storages();
            case "sdn" -> inventory.zones();
            default -> Stream.<Inventory.Entry>empty();
        };
        var seen = others.filter(entry -> caller.isRoot() || caller.may(entry.privilege(), entry.place()))
                .map(Inventory.Entry::fields);
        return Stream.concat(seen, type == null || type.equals("node") ? present.stream() : Stream.empty())
                .toList();
    }
}
