package org.quorate.inventory.command;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.access.Caller;
import org.quorate.access.Pool;
import org.quorate.access.RootCaller;
import org.quorate.inventory.Inventory;
import org.quorate.inventory.Storage;

/** Looks up the members of pools. {@code Pool.Audit} shows all members of a pool, except those on which {@code NoAccess} cancels it. */
record PoolMembers(Inventory inventory) {
    private static final String AUDIT = "Pool.Audit";

    /**
     * Lists the existing members as {@code /cluster/resources} does, but each storage only once.
     *
     * @param type {@code qemu}, {@code lxc} or {@code storage}; null for all
     */
    List<ResourceReply> of(Caller caller, Pool pool, @Nullable String type) {
        var members = new ArrayList<ResourceReply>();
        for (long id : new TreeSet<>(pool.guests())) {
            inventory
                    .guest(id)
                    .filter(guest -> caller.may(AUDIT, "/vms/" + id) && (type == null || type.equals(guest.type())))
                    .ifPresent(guest -> members.add(ResourceReply.GuestItem.of(guest)));
        }
        if (type == null || type.equals("storage")) {
            var remaining = new HashSet<>(pool.storages());
            for (var storage : inventory.storages(new RootCaller())) {
                if (remaining.remove(storage.name()) && caller.may(AUDIT, "/storage/" + storage.name())) {
                    members.add(ResourceReply.StorageItem.of(storage));
                }
            }
        }
        return members;
    }

    /** Returns the names of the storages that can become members. */
    Set<String> storageNames() {
        return inventory.storages(new RootCaller()).stream().map(Storage::name).collect(Collectors.toSet());
    }
}
