package org.quorate.rest.accounts;

import jakarta.ws.rs.FormParam;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.access.Pool;
import org.quorate.access.UserConfig;
import org.quorate.access.UserConfig.Kind;
import org.quorate.inventory.Inventory;
import org.quorate.rest.resource.PoolMembers;
import org.quorate.rest.response.ApiException;
import org.quorate.spi.rest.Field;

/** The parameters of a change to a pool, and their effect on {@code user.cfg}. */
public final class PoolEdit {
    static final String ALLOCATE = "Pool.Allocate";

    private static final String GUESTS = "vms";
    private static final String STORAGES = "storages";

    @FormParam("comment")
    @Field(value = "comment", longest = 2048, optional = true)
    @Nullable
    String comment;

    @FormParam("vms")
    @Field(value = "comma-separated guest IDs", longest = 16384, optional = true)
    @Nullable
    String guests;

    @FormParam("storage")
    @Field(value = "comma-separated storages", longest = 4096, optional = true)
    @Nullable
    String storages;

    @FormParam("delete")
    @Field(value = "remove the guests and storages instead of adding them", optional = true)
    @Nullable
    Boolean delete;

    @FormParam("allow-move")
    @Field(value = "take guests out of their current pool", optional = true)
    @Nullable
    Boolean allowMove;

    static Pool existing(UserConfig file, String name) {
        var pool = file.pools().get(name);
        if (pool == null) {
            throw Edits.missing("pool", name);
        }
        return pool;
    }

    /** Returns the changed file. A member that no longer exists can be removed, but not added. */
    UserConfig apply(UserConfig file, String name, Rights rights, Inventory inventory) {
        var guestIds = members("vms", guests, "[1-9][0-9]{0,8}", "guest ID");
        var storageIds = members("storage", storages, Pool.STORAGE, "storage name");
        guestIds.forEach(id -> requireAclRight(rights, "VM.Allocate", "/vms/" + id));
        storageIds.forEach(id -> requireAclRight(rights, "Datastore.Allocate", "/storage/" + id));
        existing(file, name);
        var fields = fields(file, name);
        Edits.put(fields, "comment", comment);
        var next = file.with(Kind.POOL, name, fields);
        if (Boolean.TRUE.equals(delete)) {
            next = edit(next, name, GUESTS, members -> remove(members, guestIds, "vms", name));
            return edit(next, name, STORAGES, members -> remove(members, storageIds, "storage", name));
        }
        requireExisting(inventory, guestIds, storageIds);
        next = edit(leaveOtherPools(next, name, guestIds, rights), name, GUESTS, members -> members.addAll(guestIds));
        return edit(next, name, STORAGES, members -> members.addAll(storageIds));
    }

    private static Set<String> members(String parameter, @Nullable String list, String pattern, String what) {
        var members = UserConfig.words(list == null ? "" : list);
        for (var member : members) {
            if (!member.matches(pattern)) {
                throw ApiException.invalid(parameter, "'" + member + "' is not a " + what);
            }
        }
        return members;
    }

    private static void requireAclRight(Rights rights, String substitute, String path) {
        if (!rights.caller().may("Permissions.Modify", path) && !rights.caller().may(substitute, path)) {
            throw ApiException.forbidden("Permissions.Modify or " + substitute + " on " + path);
        }
    }

    private static void requireExisting(Inventory inventory, Set<String> guestIds, Set<String> storageIds) {
        var knownGuests = guestIds.isEmpty() ? Set.<Long>of() : inventory.guestIds();
        for (var id : guestIds) {
            if (!knownGuests.contains(Long.valueOf(id))) {
                throw ApiException.invalid("vms", "guest " + id + " does not exist");
            }
        }
        var knownStorages = storageIds.isEmpty() ? Set.<String>of() : new PoolMembers(inventory).storageNames();
        for (var id : storageIds) {
            if (!knownStorages.contains(id)) {
                throw ApiException.invalid("storage", "storage " + id + " does not exist");
            }
        }
    }

    private UserConfig leaveOtherPools(UserConfig file, String name, Set<String> guestIds, Rights rights) {
        var next = file;
        for (var other : file.pools().keySet()) {
            var moved = UserConfig.words(fields(file, other).getOrDefault(GUESTS, ""));
            moved.retainAll(guestIds);
            if (!other.equals(name) && !moved.isEmpty()) {
                if (!Boolean.TRUE.equals(allowMove)) {
                    throw ApiException.invalid(
                            "vms",
                            "guest " + moved.iterator().next() + " belongs to pool " + other
                                    + "; set allow-move to move it");
                }
                rights.require(ALLOCATE, Pool.pathOf(other));
                next = edit(next, other, GUESTS, members -> members.removeAll(moved));
            }
        }
        return next;
    }

    private static void remove(Set<String> members, Set<String> removed, String parameter, String pool) {
        for (var member : removed) {
            if (!members.remove(member)) {
                throw ApiException.invalid(parameter, member + " is not a member of pool " + pool);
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
