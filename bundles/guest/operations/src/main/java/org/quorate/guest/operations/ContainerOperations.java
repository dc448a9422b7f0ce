package org.quorate.guest.operations;

import static org.quorate.guest.operations.GuestOptions.CHANGE;
import static org.quorate.guest.operations.GuestOptions.CONTAINER;
import static org.quorate.guest.operations.GuestOptions.CREATE;
import static org.quorate.guest.operations.GuestOptions.SETTINGS;
import static org.quorate.guest.operations.GuestOptions.SKIP_LOCK;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.inventory.Inventory;
import org.quorate.node.NodeIdentity;
import org.quorate.pve.formats.GuestType;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Keys;
import org.quorate.spi.operation.OpenParameters;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Placeholders;
import org.quorate.spi.operation.Route;
import org.quorate.spi.operation.Unsupported;
import org.quorate.spi.operation.UsageExitCode;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.tree.ClusterTree;

/** Manages the containers of this node. */
@Component
@Placeholders({"TYPE=lxc", "NOUN=ct", "PROGRAM=pct", "KIND=container", "RESTORE={vmid} {archive}"})
@UsageExitCode(GuestServices.USAGE)
public final class ContainerOperations extends ImageOperations implements OperationProvider {
    /** Creates the operations. */
    @Activate
    public ContainerOperations(
            @Reference NodeIdentity self,
            @Reference Inventory inventory,
            @Reference ClusterTree tree,
            @Reference GuestServices services) {
        super(new LocalGuests(GuestType.LXC, self.name(), inventory, tree, services));
    }

    @Operation(CREATE_HELP)
    @Route("POST /nodes/{node}/lxc")
    @Command(value = "ct add {vmid} {ostemplate}", view = "follow")
    @Command(value = "pct create {vmid} {ostemplate}", view = "follow")
    @Allowed(Allowed.USERS)
    @Unsupported("ha-managed=0 ignore-unpack-errors=0")
    public String create(
            Target guest,
            @Field(value = "volume ID of the template", longest = OpenParameters.MAX_VALUE_CHARS)
                    Optional<String> ostemplate,
            @Keys({CREATE, GuestOptions.CREDENTIALS, SETTINGS, CONTAINER}) OpenParameters options)
            throws InterruptedException {
        var settings = new TreeMap<>(options.values());
        ostemplate.ifPresent(volume -> settings.put("ostemplate", volume));
        return createGuest(guest, settings);
    }

    @Operation(TEMPLATE_HELP)
    @Route("POST /nodes/{node}/lxc/{vmid}/template")
    @Command(value = "ct|pct template {vmid}", view = "done")
    @Allowed(value = "VM.Allocate", path = GUEST)
    public void template(Target guest) throws InterruptedException {
        new TaskFollower(services.tasks(), _ -> {}).follow(convertToTemplate(guest));
    }

    @Operation(SET_HELP)
    @Route("PUT /nodes/{node}/lxc/{vmid}/config")
    @Command(value = "ct|pct set {vmid}", view = "done")
    @Allowed(Allowed.USERS)
    public void set(Target guest, @Keys({CHANGE, SKIP_LOCK, SETTINGS, CONTAINER}) OpenParameters options)
            throws InterruptedException {
        change(guest, options);
    }

    @Operation("List the interfaces of a stopped container, which has none.\nA running one has status 501.")
    @Route("GET /nodes/{node}/lxc/{vmid}/interfaces")
    @Allowed(value = AUDIT, path = GUEST)
    public List<GuestReplies.Interface> interfaces(Target guest) throws InterruptedException {
        if (guests.get(guest).isRunning()) {
            throw unsupported(guest, "the network interfaces");
        }
        return List.of();
    }
}
