package org.quorate.inventory.command;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.quorate.access.Caller;
import org.quorate.access.Pool;
import org.quorate.access.UserConfig;
import org.quorate.access.UserConfig.Kind;
import org.quorate.inventory.Inventory;
import org.quorate.spi.operation.Default;
import org.quorate.spi.operation.Name;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.rest.Field;

/** The parameters of a change to a pool, and their effect on {@code user.cfg}. */
record PoolEdit(
        @Field(value = "comment", longest = 2048) Optional<String> comment,

        @Field(value = "comma-separated guest IDs", longest = 16384) @Default("")
        String vms,

        @Field(value = "comma-separated storages", longest = 4096) @Default("")
        String storage,

        @Field("remove the guests and storages instead of adding them")
        boolean delete,

        @Name("allow-move") @Field("take guests out of their current pool")
        boolean allowMove) {
    static final String ALLOCATE = "Pool.Allocate";

    private static final String GUESTS = "vms";
    private static final String STORAGES = "storages";

    static void require(Caller caller, String privilege, String pool) {
        if (!caller.may(privilege, Pool.pathOf(pool))) {
            throw OperationException.forbidden(privilege + " on " + Pool.pathOf(pool));
        }
    }

    static Pool existing(UserConfig file, String name) {
        var pool = file.pools().get(name);
        if (pool == null) {
            throw OperationException.notFound("pool '" + name + "'");
        }
        return pool;
    }

    /** Returns the changed file. A member that no longer exists can be removed, but not added. */
    UserConfig apply(UserConfig file, String name, Caller caller, Inventory inventory) {
        var guestIds = members("vms", vms, "[1-9][0-9]{0,8}", "guest ID");
        var storageIds = members("storage", storage, Pool.STORAGE, "storage name");
        guestIds.forEach(id -> requireAclRight(caller, "VM.Allocate", "/vms/" + id));
        storageIds.forEach(id -> requireAclRight(caller, "Datastore.Allocate", "/storage/" + id));
        existing(file, name);
        var fields = fields(file, name);
        comment.ifPresent(text -> fields.put("comment", text));
        var next = file.with(Kind.POOL, name, fields);
        if (delete) {
            next = edit(next, name, GUESTS, members -> remove(members, guestIds, "vms", name));
            return edit(next, name, STORAGES, members -> remove(members, storageIds, "storage", name));
        }
        requireExisting(inventory, guestIds, storageIds);
        next = edit(leaveOtherPools(next, name, guestIds, caller), name, GUESTS, members -> members.addAll(guestIds));
        return edit(next, name, STORAGES, members -> members.addAll(storageIds));
    }

    private static Set<String> members(String parameter, String list, String pattern, String what) {
        var members = UserConfig.words(list);
        for (var member : members) {
            if (!member.matches(pattern)) {
                throw OperationException.invalid(parameter, "'" + member + "' is not a " + what);
            }
        }
        return members;
    }

    private static void requireAclRight(Caller caller, String substitute, String path) {
        if (!caller.may("Permissions.Modify", path) && !caller.may(substitute, path)) {
            throw OperationException.forbidden("Permissions.Modify or " + substitute + " on " + path);
        }
    }

    private static void requireExisting(Inventory inventory, Set<String> guestIds, Set<String> storageIds) {
        var knownGuests = guestIds.isEmpty() ? Set.<Long>of() : inventory.guestIds();
        for (var id : guestIds) {
            if (!knownGuests.contains(Long.valueOf(id))) {
                throw OperationException.invalid("vms", "guest " + id + " does not exist");
            }
        }
        var knownStorages = storageIds.isEmpty() ? Set.<String>of() : new PoolMembers(inventory).storageNames();
        for (var id : storageIds) {
            if (!knownStorages.contains(id)) {
                throw OperationException.invalid("storage", "storage " + id + " does not exist");
            }
        }
    }

    private UserConfig leaveOtherPools(UserConfig file, String name, Set<String> guestIds, Caller caller) {
        var next = file;
        for (var other : file.pools().keySet()) {
            var moved = UserConfig.words(fields(file, other).getOrDefault(GUESTS, ""));
            moved.retainAll(guestIds);
            if (!other.equals(name) && !moved.isEmpty()) {
                if (!allowMove) {
                    throw OperationException.invalid(
                            "vms",
                            "guest " + moved.iterator().next() + " belongs to pool " + other
                                    + "; set allow-move to move it");
                }
                require(caller, ALLOCATE, other);
                next = edit(next, other, GUESTS, members -> members.removeAll(moved));
            }
        }
        return next;
    }

    private static void remove(Set<String> members, Set<String> removed, String parameter, String pool) {
        for (var member : removed) {
            if (!members.remove(member)) {
                throw OperationException.invalid(parameter, member + " is not a member of pool " + pool);
            }
        }
    }

    /** Edits the list as written, so that invalid items stay for the operator to repair. */
    private static UserConfig edit(UserConfig file, String name, String field, Consumer<Set<String>> change) {
        var fields = fields(file, name);
        var before = fields.getOrDefault(field, "");
        var members = UserConfig.words(before);
        change.accept(members);
        if (members.equals(UserConfig.words(before))) {
            return file;
        }
        fields.put(field, String.join(",", members));
        return file.with(Kind.POOL, name, fields);
    }

    private static Map<String, String> fields(UserConfig file, String name) {
        return new LinkedHashMap<>(file.entries(Kind.POOL).getOrDefault(name, Map.of()));
    }
}
