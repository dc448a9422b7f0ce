package org.quorate.guest.operations;

import java.util.List;
import org.quorate.access.Caller;
import org.quorate.pve.formats.GuestConfig;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationException.Kind;
import org.quorate.spi.operation.Route;
import org.quorate.spi.operation.Subpaths;
import org.quorate.spi.operation.UsageExitCode;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** The operations that read virtual machines and containers alike. */
@UsageExitCode(GuestServices.USAGE)
public abstract class GuestReadOperations {
    static final String AUDIT = "VM.Audit";
    static final String GUEST = "/vms/{vmid}";

    final LocalGuests guests;

    GuestReadOperations(LocalGuests guests) {
        this.guests = guests;
    }

    @Operation("List the $KINDs of this node.")
    @Route(value = "GET /nodes/{node}/$TYPE", view = "listReply")
    @Command(value = "$NOUN|$PROGRAM list", view = "listText")
    @Allowed(Allowed.USERS)
    public List<LocalGuest> list(Caller caller, @Field("accepted for compatibility; has no effect") boolean full)
            throws InterruptedException {
        return guests.list(caller);
    }

    static List<GuestReplies.Summary> listReply(List<LocalGuest> result) {
        return result.stream().map(LocalGuest::summary).toList();
    }

    ProgramResult listText(List<LocalGuest> result) {
        var rows = result.stream().map(GuestText.Summary::of).toList();
        return ProgramResult.of(ProgramResult.OK, GuestText.list(guests.type(), rows), rows);
    }

    @Operation("List the paths below this one.")
    @Route("GET /nodes/{node}/$TYPE/{vmid}")
    @Route("GET /nodes/{node}/$TYPE/{vmid}/status")
    @Allowed(value = AUDIT, path = GUEST)
    public List<Subpaths.Subdirectory> index(Target guest, Subpaths paths) {
        guests.read(guest);
        return paths.subdirectories();
    }

    @Operation("Show whether a $KIND runs.")
    @Route(value = "GET /nodes/{node}/$TYPE/{vmid}/status/current", fixed = "verbose", view = "statusReply")
    @Command(value = "$NOUN|$PROGRAM status {vmid}", view = "statusText")
    @Allowed(value = AUDIT, path = GUEST)
    public LocalGuest status(Target guest, @Field("also print the process ID and counters") boolean verbose)
            throws InterruptedException {
        return guests.get(guest);
    }

    GuestReplies.Status statusReply(LocalGuest result) {
        return guests.status(result);
    }

    static ProgramResult statusText(LocalGuest result, boolean verbose) {
        return GuestText.status(result, verbose);
    }

    @Operation("Show the configuration, with the pending changes applied.")
    @Route(value = "GET /nodes/{node}/$TYPE/{vmid}/config", view = "configReply")
    @Command(value = "$NOUN show {vmid}", view = "configText")
    @Command(value = "$PROGRAM config {vmid}", view = "configText")
    @Allowed(value = AUDIT, path = GUEST)
    public GuestConfig config(Target guest, ConfigView section) {
        return guests.read(guest);
    }

    static GuestReplies.Config configReply(GuestConfig result, Target guest, ConfigView section) {
        return GuestReplies.config(result, section.of(result, guest.id()));
    }

    static ProgramResult configText(GuestConfig result, Target guest, ConfigView section) {
        return GuestText.config(result, section.of(result, guest.id()));
    }

    @Operation("Show the current (cur), pending (new) and deleted (del) settings.")
    @Route(value = "GET /nodes/{node}/$TYPE/{vmid}/pending", view = "pendingReply")
    @Command(value = "$NOUN|$PROGRAM pending {vmid}", view = "pendingText")
    @Allowed(value = AUDIT, path = GUEST)
    public GuestConfig pending(Target guest) {
        return guests.read(guest);
    }

    static List<GuestReplies.Change> pendingReply(GuestConfig result) {
        return GuestReplies.changes(result);
    }

    static ProgramResult pendingText(GuestConfig result) {
        return GuestText.pending(result);
    }

    @Operation("List the snapshots in the configuration.")
    @Route("GET /nodes/{node}/$TYPE/{vmid}/snapshot")
    @Command("$NOUN snapshots {vmid}")
    @Allowed(value = AUDIT, path = GUEST)
    public List<GuestReplies.Snapshot> snapshots(Target guest) {
        return GuestReplies.snapshots(guests.read(guest));
    }

    static OperationException unsupported(Target guest, String query) {
        return new OperationException(
                Kind.UNSUPPORTED,
                "cannot query " + query + " of guest " + guest.id() + ": Quorate does not support this");
    }
}
