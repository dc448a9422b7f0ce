package org.quorate.rest.accounts;

import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.access.Accounts;
import org.quorate.access.Pool;
import org.quorate.access.UserConfig.Kind;
import org.quorate.inventory.Inventory;
import org.quorate.rest.accounts.AccountReplies.PoolReply;
import org.quorate.rest.resource.PoolMembers;
import org.quorate.rest.response.ApiException;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** {@code /pools}. Each operation on one pool takes its name as a parameter or, in the older form, in the path. */
@Component(service = PoolsResource.class)
@JakartarsResource
@Path("pools")
public final class PoolsResource {
    private static final String AUDIT = "Pool.Audit";
    private static final String NAMED = "{poolid:.+}";

    private final Accounts accounts;
    private final Inventory inventory;

    /** Creates the resource. */
    @Activate
    public PoolsResource(@Reference Accounts accounts, @Reference Inventory inventory) {
        this.accounts = accounts;
        this.inventory = inventory;
    }

    /** Lists the pools that the caller audits, or one pool with its members. */
    @GET
    @Allowed(Allowed.USERS)
    public List<PoolReply> list(
            @QueryParam("poolid")
                    @Field(
                            value = "list only this pool, with its members",
                            pattern = Names.POOL,
                            rule = Names.POOL_RULE,
                            optional = true)
                    @Nullable
                    String name,
            @QueryParam("type")
                    @Field(
                            value = "list only members of this type",
                            pattern = "qemu|lxc|storage",
                            rule = "qemu, lxc or storage",
                            optional = true)
                    @Nullable
                    String type,
            @Context SecurityContext context) {
        if (name != null) {
            return List.of(pool(name, type, context));
        }
        if (type != null) {
            throw ApiException.invalid("type", "requires poolid");
        }
        var caller = Rights.of(accounts, context).caller();
        return accounts.present().pools().values().stream()
                .filter(pool -> caller.may(AUDIT, Pool.pathOf(pool.name())))
                .map(pool -> PoolReply.of(pool, Optional.empty()))
                .toList();
    }

    /** Returns a pool with its members. */
    @GET
    @Path(NAMED)
    @Allowed(Allowed.USERS)
    public PoolReply pool(
            @PathParam("poolid") @Field(value = "pool name", pattern = Names.POOL, rule = Names.POOL_RULE) String name,
            @QueryParam("type")
                    @Field(
                            value = "list only members of this type",
                            pattern = "qemu|lxc|storage",
                            rule = "qemu, lxc or storage",
                            optional = true)
                    @Nullable
                    String type,
            @Context SecurityContext context) {
        Rights.of(accounts, context).require(AUDIT, Pool.pathOf(name));
        var pool = PoolEdit.existing(accounts.present(), name);
        return PoolReply.of(pool, Optional.of(new PoolMembers(inventory).of(pool, type)));
    }

    /** Creates an empty pool. */
    @POST
    @Allowed(Allowed.USERS)
    public void add(
            @FormParam("poolid") @Field(value = "pool name", pattern = Names.POOL, rule = Names.POOL_RULE) String name,
            @FormParam("comment") @Field(value = "comment", longest = 2048, optional = true) @Nullable String comment,
            @Context SecurityContext context)
            throws InterruptedException {
        allocating(name, context).change(present -> {
            var pools = present.pools();
            if (pools.containsKey(name)) {
                throw ApiException.invalid("poolid", "already exists");
            }
            var parent = name.substring(0, Math.max(0, name.lastIndexOf('/')));
            if (!parent.isEmpty() && !pools.containsKey(parent)) {
                throw ApiException.invalid("poolid", "parent pool " + parent + " does not exist; create it first");
            }
            return present.with(Kind.POOL, name, comment == null ? Map.of() : Map.of("comment", comment));
        });
    }

    /** Changes the comment of a pool, and adds or removes members. */
    @PUT
    @Allowed(Allowed.USERS)
    public void change(
            @FormParam("poolid") @Field(value = "pool name", pattern = Names.POOL, rule = Names.POOL_RULE) String name,
            @BeanParam PoolEdit edit,
            @Context SecurityContext context)
            throws InterruptedException {
        var rights = allocating(name, context);
        rights.change(present -> edit.apply(present, name, rights, inventory));
    }

    /** Changes the comment of a pool, and adds or removes members. */
    @PUT
    @Path(NAMED)
    @Allowed(Allowed.USERS)
    public void changeNamed(
            @PathParam("poolid") @Field(value = "pool name", pattern = Names.POOL, rule = Names.POOL_RULE) String name,
            @BeanParam PoolEdit edit,
            @Context SecurityContext context)
            throws InterruptedException {
        change(name, edit, context);
    }

    /** Deletes an empty pool and its ACL entries. */
    @DELETE
    @Allowed(Allowed.USERS)
    public void remove(
            @QueryParam("poolid") @Field(value = "pool name", pattern = Names.POOL, rule = Names.POOL_RULE) String name,
            @Context SecurityContext context)
            throws InterruptedException {
        allocating(name, context).change(present -> {
            var members = PoolEdit.existing(present, name).memberPaths();
            if (!members.isEmpty()) {
                throw ApiException.conflict(
                        "pool " + name + " is not empty; first remove " + String.join(", ", members));
            }
            for (var other : present.pools().keySet()) {
                if (other.startsWith(name + "/")) {
                    throw ApiException.conflict("pool " + name + " is not empty; first delete pool " + other);
                }
            }
            return present.without(Kind.POOL, name);
        });
    }

    /** Deletes an empty pool and its ACL entries. */
    @DELETE
    @Path(NAMED)
    @Allowed(Allowed.USERS)
    public void removeNamed(
            @PathParam("poolid") @Field(value = "pool name", pattern = Names.POOL, rule = Names.POOL_RULE) String name,
            @Context SecurityContext context)
            throws InterruptedException {
        remove(name, context);
    }

    private Rights allocating(String name, SecurityContext context) {
        var rights = Rights.of(accounts, context);
        rights.require(PoolEdit.ALLOCATE, Pool.pathOf(name));
        return rights;
    }
}
