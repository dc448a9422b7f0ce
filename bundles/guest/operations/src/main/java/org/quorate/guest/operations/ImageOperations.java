package org.quorate.guest.operations;

import static org.quorate.guest.operations.GuestOptions.BANDWIDTH;
import static org.quorate.guest.operations.GuestOptions.SKIP_LOCK;

import java.util.Map;
import java.util.TreeMap;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Keys;
import org.quorate.spi.operation.OpenParameters;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.Route;
import org.quorate.spi.operation.Unsupported;
import org.quorate.spi.operation.UsageExitCode;
import org.quorate.spi.operation.Vmid;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** The operations on the disks of virtual machines and containers alike. */
@UsageExitCode(GuestServices.USAGE)
public abstract class ImageOperations extends GuestOperations {
    static final String TEMPLATE_HELP = "Convert a stopped $KIND to a template, which can be cloned but not started.";

    ImageOperations(LocalGuests guests) {
        super(guests);
    }

    @Operation("Copy a template or a stopped $KIND with all its disks.")
    @Route("POST /nodes/{node}/$TYPE/{vmid}/clone")
    @Command(value = "$NOUN|$PROGRAM clone {vmid} {newid}", view = "follow")
    @Allowed(value = "VM.Clone", path = GUEST)
    @Unsupported("snapname")
    public String copy(
            Target guest,
            @Field("guest ID of the clone") Vmid newid,
            @Keys({GuestOptions.CLONE, BANDWIDTH}) OpenParameters options)
            throws InterruptedException {
        return GuestServices.call(
                guest.context(),
                options.values(),
                values -> services.guests().copy(guest.caller(), type, guest.id(), newid.value(), values));
    }

    @Operation("Grow a disk of a running or stopped $KIND.")
    @Route("PUT /nodes/{node}/$TYPE/{vmid}/resize")
    @Command(value = "$NOUN|$PROGRAM resize {vmid} {disk} {size}", view = "follow")
    @Command(value = "$PROGRAM disk resize {vmid} {disk} {size}", view = "follow")
    @Allowed(value = "VM.Config.Disk", path = GUEST)
    public String resize(
            Target guest,
            @Field("key of the disk, such as scsi0 or rootfs") String disk,
            @Field("new size, such as 40G, or an increase, such as +8G") String size,
            @Keys({"digest DIGEST: refuse the change unless the file still has this digest", SKIP_LOCK})
                    OpenParameters options)
            throws InterruptedException {
        return GuestServices.call(
                guest.context(),
                with(options, Map.of("disk", disk, "size", size)),
                values -> services.guests().resize(guest.caller(), type, guest.id(), values));
    }

    @Operation(
            "Create a $KIND from an archive of vzdump.\nThe guest ID must be unused, unless --force is given. Keys of the configuration file replace those of the archive.")
    @Command(value = "$NOUN|$PROGRAM restore $RESTORE", view = "follow")
    public String restore(
            Target guest,
            @Field(value = "volume ID or path of the archive", longest = 4096) String archive,
            @Keys({GuestOptions.RESTORE, BANDWIDTH}) OpenParameters options)
            throws InterruptedException {
        return createGuest(
                guest,
                with(
                        options,
                        type.equals("qemu")
                                ? Map.of("archive", archive)
                                : Map.of("ostemplate", archive, "restore", "1")));
    }

    final String convertToTemplate(Target guest) throws InterruptedException {
        return GuestServices.call(
                guest.context(), Map.of(), _ -> services.guests().convertToTemplate(guest.caller(), type, guest.id()));
    }

    static Map<String, String> with(OpenParameters options, Map<String, String> operands) {
        var values = new TreeMap<>(options.values());
        values.putAll(operands);
        return values;
    }
}
