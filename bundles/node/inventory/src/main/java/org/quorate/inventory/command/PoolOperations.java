package org.quorate.inventory.command;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.Accounts;
import org.quorate.access.Caller;
import org.quorate.access.Pool;
import org.quorate.access.UserConfig;
import org.quorate.access.UserConfig.Kind;
import org.quorate.inventory.Inventory;
import org.quorate.pve.edit.UserConfigChanges;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Name;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.operation.Route;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** Manages pools. A route for one pool takes its name as a parameter or, in the older form, in the path. */
@Component
public final class PoolOperations implements OperationProvider {
    private static final String AUDIT = "Pool.Audit";

    private final Accounts accounts;
    private final Inventory inventory;

    record PoolId(
            @Name("poolid")
            @Field(
                    value = "pool name",
                    pattern = Pool.NAME,
                    rule = "up to three names of letters, digits, dots, hyphens and underscores, separated by slashes")
            String id) {}

    record MemberFilter(
            @Field(
                    value = "list only members of this type",
                    pattern = "qemu|lxc|storage",
                    rule = "qemu, lxc or storage")
            Optional<String> type) {}

    /** A pool. Its members are present when one pool is requested. */
    public record PoolReply(String poolid, Optional<String> comment, Optional<List<ResourceReply>> members)
            implements Reply {
        static PoolReply of(Pool pool, Optional<List<ResourceReply>> members) {
            return new PoolReply(pool.name(), Optional.of(pool.comment()).filter(text -> !text.isEmpty()), members);
        }
    }

    /** Creates the provider. */
    @Activate
    public PoolOperations(@Reference Accounts accounts, @Reference Inventory inventory) {
        this.accounts = accounts;
        this.inventory = inventory;
    }

    @Operation("List the pools, or one pool with its members.\nThe list has the pools that the caller audits.")
    @Route("GET /pools")
    @Command("pool list")
    @Command("pveum pool list")
    @Allowed(Allowed.USERS)
    public List<PoolReply> list(
            Caller caller,
            @Field("list only this pool, with its members") Optional<PoolId> poolid,
            MemberFilter filter) {
        if (poolid.isPresent()) {
            return List.of(show(caller, poolid.get(), filter));
        }
        if (filter.type().isPresent()) {
            throw OperationException.invalid("type", "requires poolid");
        }

        return accounts.present().pools().values().stream()
                .filter(pool -> caller.may(AUDIT, Pool.pathOf(pool.name())))
                .map(pool -> PoolReply.of(pool, Optional.empty()))
                .toList();
    }

    @Operation("Show a pool with its members.")
    @Route("GET /pools/{poolid...}")
    @Command("pool show {poolid}")
    @Allowed(Allowed.USERS)
    public PoolReply show(Caller caller, PoolId name, MemberFilter filter) {
        PoolEdit.require(caller, AUDIT, name.id());
        var pool = PoolEdit.existing(accounts.present(), name.id());
        return PoolReply.of(
                pool,
                Optional.of(new PoolMembers(inventory)
                        .of(caller, pool, filter.type().orElse(null))));
    }

    @Operation("Create an empty pool.")
    @Route("POST /pools")
    @Command("pool add {poolid}")
    @Command("pveum pool add {poolid}")
    @Allowed(Allowed.USERS)
    public void add(Caller caller, PoolId name, @Field(value = "comment", longest = 2048) Optional<String> comment)
            throws AccessRefusedException, InterruptedException {
        update(caller, name.id(), present -> {
            var pools = present.pools();
            if (pools.containsKey(name.id())) {
                throw OperationException.invalid("poolid", "already exists");
            }
            var parent = name.id().substring(0, Math.max(0, name.id().lastIndexOf('/')));
            if (!parent.isEmpty() && !pools.containsKey(parent)) {
                throw OperationException.invalid(
                        "poolid", "parent pool " + parent + " does not exist; create it first");
            }
            return present.with(Kind.POOL, name.id(), Map.of("comment", comment.orElse("")));
        });
    }

    @Operation("Change the comment of a pool, and add or remove members.")
    @Route("PUT /pools")
    @Route("PUT /pools/{poolid...}")
    @Command("pool set {poolid}")
    @Command("pveum pool modify {poolid}")
    @Allowed(Allowed.USERS)
    public void change(Caller caller, PoolId name, PoolEdit edit) throws AccessRefusedException, InterruptedException {
        update(caller, name.id(), present -> edit.apply(present, name.id(), caller, inventory));
    }

    @Operation("Delete an empty pool and its ACL entries.")
    @Route("DELETE /pools")
    @Route("DELETE /pools/{poolid...}")
    @Command("pool remove {poolid}")
    @Command("pveum pool delete {poolid}")
    @Allowed(Allowed.USERS)
    public void remove(Caller caller, PoolId name) throws AccessRefusedException, InterruptedException {
        update(caller, name.id(), present -> {
            var members = PoolEdit.existing(present, name.id()).memberPaths();
            if (!members.isEmpty()) {
                throw OperationException.conflict(
                        "pool " + name.id() + " is not empty; first remove " + String.join(", ", members));
            }
            for (var other : present.pools().keySet()) {
                if (other.startsWith(name.id() + "/")) {
                    throw OperationException.conflict(
                            "pool " + name.id() + " is not empty; first delete pool " + other);
                }
            }
            return present.without(Kind.POOL, name.id());
        });
    }

    private void update(Caller caller, String name, UnaryOperator<UserConfig> change)
            throws AccessRefusedException, InterruptedException {
        PoolEdit.require(caller, PoolEdit.ALLOCATE, name);
        UserConfigChanges.apply(accounts, caller, change);
    }
}
