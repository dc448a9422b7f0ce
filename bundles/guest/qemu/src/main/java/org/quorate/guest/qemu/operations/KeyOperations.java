package org.quorate.guest.qemu.operations;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.Caller;
import org.quorate.guest.qemu.Machines;
import org.quorate.guest.qemu.QmpException;
import org.quorate.node.NodeIdentity;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationException.Kind;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Route;
import org.quorate.spi.operation.Secret;
import org.quorate.spi.operation.UsageExitCode;
import org.quorate.spi.operation.Vmid;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Presses keys in this node's VMs. The keys are typed arguments of QMP, and never text for QEMU's human monitor. */
@Component
@UsageExitCode(2)
public final class KeyOperations implements OperationProvider {
    private static final String KEY = "(0x[0-9A-Fa-f]{1,2}|(?!0x)[a-z0-9_]{1,32}|<)";
    private static final String RULE =
            "up to 16 of QEMU's key names or codes, joined by '-', such as ret, shift-a, ctrl-alt-delete or 0x1c";

    private final VmFiles files;
    private final Machines machines;

    /** Creates the operations. */
    @Activate
    public KeyOperations(@Reference ClusterTree tree, @Reference NodeIdentity self, @Reference Machines machines) {
        files = new VmFiles(tree, self.name());
        this.machines = machines;
    }

    /** The key is a secret, because a series of calls can type a password. */
    @Operation(
            "Press and release a key or a combination of keys.\nExamples are ret, shift-a, ctrl-alt-delete and 0x1c.")
    @Route("PUT /nodes/{node}/qemu/{vmid}/sendkey")
    @Command(value = "vm|qm sendkey {vmid} {key}", view = "done")
    @Allowed(value = "VM.Console", path = VmFiles.VM)
    public void sendKey(
            Caller caller,
            @Field("guest ID") Vmid vmid,
            @Secret
                    @Field(
                            value = "key, or keys joined by '-'",
                            pattern = KEY + "(-" + KEY + "){0,15}",
                            rule = RULE,
                            longest = 600)
                    String key,
            @Field("accepted for compatibility; a lock does not block keys") boolean skiplock)
            throws TreeException, InterruptedException {
        if (skiplock && !caller.isRoot()) {
            throw new OperationException(Kind.DENIED, "only root@pam may use skiplock");
        }
        files.read(vmid);
        try {
            if (machines.pid(vmid.value()).isEmpty()) {
                throw OperationException.conflict("VM " + vmid + " is not running; start it first");
            }
            try (var qmp = machines.monitor(vmid.value())) {
                // In any other state, QEMU drops the keys and reports success.
                var state = qmp.status();
                if (!state.equals("running") && !state.equals("suspended")) {
                    throw OperationException.conflict(
                            "VM " + vmid + " takes no keys in the state " + state + "; resume it first");
                }
                qmp.execute("send-key", Map.of("keys", parse(key)));
            }
        } catch (QmpException _) {
            throw OperationException.invalid("key", "has a name that QEMU does not know; it must be " + RULE);
        } catch (IOException e) {
            throw new OperationException(Kind.FAILED, "VM " + vmid + ": cannot send the key: " + e.getMessage());
        }
    }

    private static List<Map<String, Object>> parse(String combination) {
        return Stream.of(combination.split("-", -1))
                .map(key -> key.startsWith("0x")
                        ? Map.<String, Object>of("type", "number", "data", Integer.decode(key))
                        : Map.<String, Object>of("type", "qcode", "data", key.equals("<") ? "less" : key))
                .toList();
    }

    static ProgramResult done() {
        return ProgramResult.done();
    }
}
