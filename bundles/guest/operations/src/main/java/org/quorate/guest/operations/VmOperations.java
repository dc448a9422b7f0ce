package org.quorate.guest.operations;

import static org.quorate.guest.operations.GuestOptions.CHANGE;
import static org.quorate.guest.operations.GuestOptions.CREATE;
import static org.quorate.guest.operations.GuestOptions.SETTINGS;
import static org.quorate.guest.operations.GuestOptions.SKIP_LOCK;
import static org.quorate.guest.operations.GuestOptions.VM;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.inventory.Inventory;
import org.quorate.node.NodeIdentity;
import org.quorate.pve.formats.GuestType;
import org.quorate.pve.formats.StorageConfig;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Keys;
import org.quorate.spi.operation.Name;
import org.quorate.spi.operation.OpenParameters;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Placeholders;
import org.quorate.spi.operation.Route;
import org.quorate.spi.operation.Unsupported;
import org.quorate.spi.operation.UsageExitCode;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.tree.ClusterTree;

/** Manages the virtual machines of this node. */
@Component
@Placeholders({"TYPE=qemu", "NOUN=vm", "PROGRAM=qm", "KIND=virtual machine", "RESTORE={archive} {vmid}"})
@UsageExitCode(GuestServices.USAGE)
public final class VmOperations extends ImageOperations implements OperationProvider {
    private static final String IMPORT = "import-from=";

    /** Creates the operations. */
    @Activate
    public VmOperations(
            @Reference NodeIdentity self,
            @Reference Inventory inventory,
            @Reference ClusterTree tree,
            @Reference GuestServices services) {
        super(new LocalGuests(GuestType.QEMU, self.name(), inventory, tree, services));
    }

    @Operation(CREATE_HELP)
    @Route("POST /nodes/{node}/qemu")
    @Command(value = "vm add {vmid}", view = "follow")
    @Command(value = "qm create {vmid}", view = "follow")
    @Allowed(Allowed.USERS)
    @Unsupported("ha-managed=0 import-working-storage live-restore=0")
    public String create(Target guest, @Keys({CREATE, SETTINGS, VM}) OpenParameters options)
            throws InterruptedException {
        return createGuest(guest, options.values());
    }

    @Operation(SET_HELP)
    @Route("PUT /nodes/{node}/qemu/{vmid}/config")
    @Command(value = "vm|qm set {vmid}", view = "done")
    @Allowed(Allowed.USERS)
    public void set(Target guest, @Keys({CHANGE, SKIP_LOCK, SETTINGS, VM}) OpenParameters options)
            throws InterruptedException {
        change(guest, options);
    }

    @Operation("Change the configuration as PUT does, and return a task that logs the changes.")
    @Route("POST /nodes/{node}/qemu/{vmid}/config")
    @Allowed(Allowed.USERS)
    @Unsupported("import-working-storage")
    public String setAsTask(
            Target guest,
            @Name("background_delay") @Field("accepted for compatibility; has no effect") Optional<Integer> delay,
            OpenParameters options)
            throws InterruptedException, IOException {
        if (options.values().values().stream().anyMatch(value -> value.contains(IMPORT))) {
            return changeInTask(guest, options.values());
        }
        var tasks = services.tasks();
        var changes = change(guest, options);
        return tasks.run("qmconfig", guest.vmid().toString(), guest.caller().getName(), changes::forEach);
    }

    private String changeInTask(Target guest, Map<String, String> changes) throws InterruptedException {
        return GuestServices.call(
                guest.context(),
                changes,
                values -> services.guests().configureInTask(guest.caller(), type, guest.id(), values));
    }

    @Operation(
            "Copy a disk image to a new volume, and add it as unusedN.\nTo attach it at once, set a drive to STORAGE:0,import-from=SOURCE instead.")
    @Command(value = "vm|qm importdisk {vmid} {source} {storage}", view = "follow")
    @Command(value = "qm disk import {vmid} {source} {storage}", view = "follow")
    public String importDisk(
            Target guest,
            @Field(value = "volume ID or path of the image, without a comma", pattern = "[^,]+", longest = 4096)
                    String source,
            @Field(value = "storage ID", pattern = StorageConfig.ID) String storage,
            @Field(value = "raw, qcow2 or vmdk (default: that of the storage)", pattern = "raw|qcow2|vmdk")
                    Optional<String> format)
            throws InterruptedException {
        var used = guests.get(guest).config().current().values();
        int number = 0;
        while (used.containsKey("unused" + number)) {
            number++;
        }
        return changeInTask(
                guest,
                Map.of(
                        "unused" + number,
                        storage + ":0," + IMPORT + source
                                + format.map(",format="::concat).orElse("")));
    }

    @Operation("Move a disk of a stopped virtual machine to another storage or format.")
    @Route("POST /nodes/{node}/qemu/{vmid}/move_disk")
    @Command(value = "vm|qm move-disk {vmid} {disk} {storage}", view = "follow")
    @Command(value = "qm disk move {vmid} {disk} {storage}", view = "follow")
    @Allowed(value = "VM.Config.Disk", path = GUEST)
    @Unsupported("target-digest target-disk target-vmid")
    public String moveDisk(
            Target guest,
            @Field("key of the disk, such as scsi0") String disk,
            @Field("storage ID") String storage,
            @Keys({
                        "format FORMAT: raw, qcow2 or vmdk, on file storage",
                        "delete: delete the old volume instead of keeping it as unusedN",
                        GuestOptions.BANDWIDTH
                    })
                    OpenParameters options)
            throws InterruptedException {
        return GuestServices.call(
                guest.context(),
                with(options, Map.of("disk", disk, "storage", storage)),
                values -> services.guests().moveDisk(guest.caller(), type, guest.id(), values));
    }

    @Operation("Detach disks, as the parameter delete of the configuration does.")
    @Route("PUT /nodes/{node}/qemu/{vmid}/unlink")
    @Allowed(value = "VM.Config.Disk", path = GUEST)
    public void unlink(
            Target guest,
            @Field("keys of the disks") List<String> idlist,
            @Field("also delete the volumes") boolean force)
            throws InterruptedException {
        change(guest, new OpenParameters(Map.of("delete", String.join(",", idlist), "force", force ? "1" : "0")));
    }

    @Operation(TEMPLATE_HELP)
    @Route("POST /nodes/{node}/qemu/{vmid}/template")
    @Command(value = "vm|qm template {vmid}", view = "follow")
    @Allowed(value = "VM.Allocate", path = GUEST)
    @Unsupported("disk")
    public String template(Target guest) throws InterruptedException {
        return convertToTemplate(guest);
    }

    @Operation("Reset a virtual machine, without a shutdown.")
    @Route("POST /nodes/{node}/qemu/{vmid}/status/reset")
    @Command(value = "vm|qm reset {vmid}", view = "follow")
    @Allowed(value = POWER, path = GUEST)
    public String reset(Target guest, @Keys(SKIP_LOCK) OpenParameters options) throws InterruptedException {
        return power("reset", guest, options);
    }

    @Operation(
            "Refuse an unsupported command of the guest agent: with status 409 for a stopped guest, otherwise with 501.")
    @Route("GET /nodes/{node}/qemu/{vmid}/agent/{command}")
    @Allowed(value = AUDIT, path = GUEST)
    public void agent(Target guest, @Field("guest agent command") String command) throws InterruptedException {
        throw guests.get(guest).isRunning()
                ? unsupported(guest, "'" + command + "' of the guest agent")
                : OperationException.conflict("VM " + guest.id() + " is not running");
    }
}
