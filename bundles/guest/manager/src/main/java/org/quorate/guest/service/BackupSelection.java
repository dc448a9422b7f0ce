package org.quorate.guest.service;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.quorate.access.Caller;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;

/** Determines the guests of a {@code vzdump} request. */
final class BackupSelection {
    private BackupSelection() {}

    /** Consumes {@code vmid}, {@code all}, {@code exclude} and {@code pool}. The last three select only guests of this node that the caller may back up. */
    static List<GuestId> of(GuestFiles files, Caller caller, Parameters parameters) throws GuestException {
        var ids = parameters.list("vmid");
        var excluded = parameters.list("exclude");
        var pool = parameters.text("pool").orElse("");
        boolean all = parameters.flag("all", false) || !excluded.isEmpty();
        if (Stream.of(all, !ids.isEmpty(), !pool.isEmpty())
                                .filter(Boolean::booleanValue)
                                .count()
                        != 1
                || !Stream.concat(ids.stream(), excluded.stream()).allMatch(id -> id.matches("[1-9][0-9]{0,8}"))) {
            throw parameters.invalid("give either vmid, as a list of guest IDs, or pool, or all=1 or exclude");
        }
        var guests = new LinkedHashSet<GuestId>();
        for (var id : ids) {
            Privileges.require(caller, "/vms/" + id, "VM.Backup");
            guests.add(files.find(Long.parseLong(id))
                    .orElseThrow(() -> new GuestException(Kind.NOT_FOUND, "guest " + id + " does not exist"))
                    .guest());
        }
        if (!ids.isEmpty()) {
            return List.copyOf(guests);
        }
        LongPredicate selected = id -> !excluded.contains(Long.toString(id));
        if (!pool.isEmpty()) {
            var members = files.view().pools().byName().get(pool);
            if (members == null) {
                throw parameters.invalid("pool '" + pool + "' does not exist");
            }
            selected = members.guests()::contains;
        }
        for (var guest : files.list(files.node())) {
            if (selected.test(guest.id()) && caller.may("VM.Backup", guest.aclPath())) {
                guests.add(guest);
            }
        }
        return List.copyOf(guests);
    }
}
