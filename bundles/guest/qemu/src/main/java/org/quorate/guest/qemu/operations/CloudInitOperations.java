package org.quorate.guest.qemu.operations;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.guest.GuestControl;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestSpec;
import org.quorate.guest.qemu.CloudInitDrive;
import org.quorate.guest.qemu.Machines;
import org.quorate.guest.qemu.cloudinit.Documents;
import org.quorate.guest.qemu.cloudinit.InstanceIds;
import org.quorate.guest.qemu.cloudinit.Resolver;
import org.quorate.guest.qemu.cloudinit.Seed;
import org.quorate.guest.qemu.config.CloudConfig;
import org.quorate.guest.qemu.config.VmConfig;
import org.quorate.node.NodeIdentity;
import org.quorate.node.demand.Demands;
import org.quorate.pve.formats.FormatException;
import org.quorate.pve.formats.GuestConfig;
import org.quorate.pve.formats.GuestEditor;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationException.Kind;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.operation.Route;
import org.quorate.spi.operation.UsageExitCode;
import org.quorate.spi.operation.Vmid;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Shows and regenerates the cloud-init drives of this node's VMs. */
@Component
@UsageExitCode(2)
public final class CloudInitOperations implements OperationProvider {
    private static final String PASSWORD = "cipassword";
    private static final String HIDDEN = "**********";
    private static final Duration BUSY_TIMEOUT = Duration.ofSeconds(10);

    /** A file of the drive. */
    public enum Document {
        /** The user data. */
        USER,
        /** The network configuration. */
        NETWORK,
        /** The metadata. */
        META
    }

    /** A setting, with the change that a running VM has not received yet. */
    public record Change(String key, Optional<String> value, Optional<String> pending, Optional<Integer> delete)
            implements Reply {}

    private final VmFiles files;
    private final Machines machines;
    private final Demands demands;

    /** Creates the operations. */
    @Activate
    public CloudInitOperations(
            @Reference NodeIdentity self,
            @Reference ClusterTree tree,
            @Reference Machines machines,
            @Reference Demands demands) {
        files = new VmFiles(tree, self.name());
        this.machines = machines;
        this.demands = demands;
    }

    @Operation("List the current and the pending cloud-init settings.")
    @Route("GET /nodes/{node}/qemu/{vmid}/cloudinit")
    @Command("vm|qm cloudinit pending {vmid}")
    @Allowed(value = "VM.Audit", path = VmFiles.VM)
    public List<Change> pending(@Field("guest ID") Vmid vmid) throws TreeException {
        var config = files.read(vmid).config();
        var current = hidePassword(config.current().asText());
        var next = hidePassword(config.next().asText());
        return keys(config).stream()
                .map(key -> new Change(
                        key,
                        Optional.ofNullable(current.get(key)),
                        Optional.ofNullable(next.get(key))
                                .filter(_ -> config.pending().containsKey(key)),
                        Optional.of(1).filter(_ -> !next.containsKey(key))))
                .toList();
    }

    @Operation("Print a generated cloud-init file, with the pending changes, and without the password and cicustom.")
    @Route("GET /nodes/{node}/qemu/{vmid}/cloudinit/dump")
    @Command(value = "vm|qm cloudinit dump {vmid} {type}", view = "text")
    @Allowed(value = "VM.Audit", path = VmFiles.VM)
    public String dump(@Field("guest ID") Vmid vmid, @Field("the file") Document type)
            throws TreeException, IOException {
        var settings = files.read(vmid).config().next().asText();
        var shown = parse(vmid, hidePassword(settings)).cloud();
        return switch (type) {
            case USER -> Documents.user(shown);
            case NETWORK -> Documents.network(shown, Resolver.ofHost());
            case META ->
                Documents.meta(
                        shown,
                        new InstanceIds(files.tree())
                                .of(vmid.value(), new Seed(parse(vmid, settings).cloud(), Map.of())));
        };
    }

    static ProgramResult text(String result) {
        return ProgramResult.of(ProgramResult.OK, result, result);
    }

    @Operation("Apply the pending cloud-init settings, and regenerate the drive.")
    @Route("PUT /nodes/{node}/qemu/{vmid}/cloudinit")
    @Command("vm|qm cloudinit update {vmid}")
    @Allowed(value = "VM.Config.Cloudinit", path = VmFiles.VM)
    public void update(@Field("guest ID") Vmid vmid)
            throws TreeException, GuestException, FormatException, InterruptedException {
        files.read(vmid);
        var control = demands.find(GuestControl.class).orElseThrow(() -> OperationException.unavailable("guests"));
        try (var handle = control.acquire(vmid.value(), "cloudinit", BUSY_TIMEOUT)) {
            ClusterTree.await(files.tree().sync());
            var edit = files.read(vmid);
            var before = edit.config();
            requireUpdatable(vmid, before.current().asText());
            var changes = applyPending(edit);
            var guest = handle.prepare(changes);
            new CloudInitDrive(guest, new VmConfig(guest)).update(machines, _ -> {});
            if (!files.read(vmid).config().digest().equals(before.digest())) {
                throw OperationException.conflict(files.path(vmid) + " was changed by another program; try again");
            }
            if (!changes.isEmpty()) {
                ClusterTree.await(files.tree().put(files.path(vmid), edit.bytes()));
            }
        } catch (IOException e) {
            throw new OperationException(Kind.FAILED, "VM " + vmid + ": " + e.getMessage());
        } catch (InterruptedException e) {
            throw control.cancellation(e);
        }
    }

    private static void requireUpdatable(Vmid vmid, Map<String, String> settings) {
        if (settings.containsKey("lock")) {
            throw OperationException.conflict(
                    "VM " + vmid + " is locked (" + settings.get("lock") + "); wait for that operation, or unlock it");
        }
        if (parse(vmid, settings).cloudInitDrive().isEmpty()) {
            throw OperationException.conflict(
                    "VM " + vmid + " has no cloud-init drive; add one as STORAGE:cloudinit, and start the VM");
        }
    }

    /** Returns the changes; the value of a deleted key is empty. */
    private static Map<String, String> applyPending(GuestEditor edit) throws FormatException {
        var config = edit.config();
        var changes = new TreeMap<String, String>();
        for (var key : keys(config)) {
            var value = config.next().asText().getOrDefault(key, "");
            if (value.isEmpty()) {
                edit.remove(key);
            } else if (config.pending().containsKey(key)) {
                edit.set(key, value);
            } else {
                continue;
            }
            edit.revert(key);
            changes.put(key, value);
        }
        return changes;
    }

    private static List<String> keys(GuestConfig config) {
        return Stream.concat(config.current().asText().keySet().stream(), config.pending().keySet().stream())
                .filter(key -> key.matches(CloudConfig.KEYS))
                .distinct()
                .sorted()
                .toList();
    }

    private static Map<String, String> hidePassword(Map<String, String> settings) {
        var shown = new TreeMap<>(settings);
        shown.replace(PASSWORD, HIDDEN);
        return shown;
    }

    private static VmConfig parse(Vmid vmid, Map<String, String> settings) {
        var config = new VmConfig(new GuestSpec(vmid.value(), settings, List.of(), Map.of()));
        config.problems().forEach((key, problem) -> {
            if (key.matches(CloudConfig.KEYS + "|net[0-9]+")) {
                throw OperationException.conflict("VM " + vmid + ": " + key + ": " + problem);
            }
        });
        return config;
    }
}
