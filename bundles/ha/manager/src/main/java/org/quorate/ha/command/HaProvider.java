package org.quorate.ha.command;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.access.Caller;
import org.quorate.ha.HaFile;
import org.quorate.ha.HaRefusedException;
import org.quorate.ha.HaSection;
import org.quorate.ha.HighAvailability;
import org.quorate.node.demand.Demands;
import org.quorate.pve.edit.DigestParameter;
import org.quorate.pve.formats.GuestType;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.UsageExitCode;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** The base of HA's operations. It looks HA up for each call, so that the commands stay registered while HA restarts. */
@UsageExitCode(value = 2, noun = "ha-manager", optionValues = false)
abstract class HaProvider {
    static final String AUDIT = "Sys.Audit";
    static final String CONSOLE = "Sys.Console";
    private static final String VMID = "[1-9][0-9]{2,8}";

    final Demands demands;

    HaProvider(Demands demands) {
        this.demands = demands;
    }

    final HighAvailability ha() {
        return demands.find(HighAvailability.class).orElseThrow(() -> OperationException.unavailable("ha"));
    }

    final Stream<HaSection> sections(HaFile file) {
        return ha().editor().sections(file).stream();
    }

    final Optional<HaSection> configured(ServiceId sid) {
        var ids = List.of(sid.text(), "vm:" + sid.text(), "ct:" + sid.text());
        return sections(HaFile.RESOURCES)
                .filter(section -> ids.contains(section.id()))
                .findFirst();
    }

    /** Returns the service ID of a guest that the caller can see. */
    final Optional<String> guest(Caller caller, String vmid) {
        var tree = demands.find(ClusterTree.class).orElse(null);
        if (tree == null || !vmid.matches(VMID) || !caller.may("VM.Audit", "/vms/" + vmid)) {
            return Optional.empty();
        }
        long id = Long.parseLong(vmid);
        try {
            for (var node : tree.list(tree.entry("nodes").inode())) {
                for (var type : GuestType.values()) {
                    if (tree.has(type.path(node.name(), id))) {
                        return Optional.of(type.haId(id));
                    }
                }
            }
            return Optional.empty();
        } catch (TreeException _) {
            return Optional.empty(); // there are no node directories
        }
    }

    /** Returns {@code TYPE:NAME}. A route needs a configured service; for a command, HA itself explains why there is none. */
    final String resolve(OperationContext context, ServiceId sid) {
        if (context.isCommand() && sid.hasType()) {
            return sid.text();
        }
        return configured(sid)
                .map(HaSection::id)
                .or(() -> context.isCommand() ? guest(context.caller(), sid.text()) : Optional.empty())
                .orElseThrow(() -> unknown(context, sid));
    }

    /** Returns the error for a service ID that {@link #resolve} cannot complete. */
    static OperationException unknown(OperationContext context, ServiceId sid) {
        return context.isCommand() && !sid.text().matches(VMID)
                ? OperationException.invalid("sid", "must be TYPE:NAME, such as vm:100, or a VMID")
                : missing("resource", sid.text());
    }

    /** Adds a group or rule. A route reports a missing key as a parameter error; for a command, the editor refuses it. */
    final void create(OperationContext context, HaFile file, String id, Map<String, String> values, String... required)
            throws HaRefusedException, InterruptedException {
        for (var key : required) {
            if (!context.isCommand() && !values.containsKey(key)) {
                throw OperationException.invalid(key, "is required");
            }
        }
        ha().editor().create(file, id, values);
    }

    final void update(
            OperationContext context, HaFile file, String id, Map<String, String> changes, DigestParameter digest)
            throws HaRefusedException, InterruptedException {
        if (context.isCommand() && changes.isEmpty()) {
            throw new OperationException(OperationException.Kind.INVALID, "no option is given; --help lists them");
        }
        digest.refuseEmpty(context);
        ha().editor().update(file, id, changes, digest.expected());
    }

    /** Returns the error for a missing object, with both phrases that clients look for. */
    static OperationException missing(String kind, String name) {
        return OperationException.notFound("no such " + kind + ": '" + name + "'");
    }

    /** The view of a change in {@code ha-manager}. */
    static ProgramResult done() {
        return ProgramResult.done();
    }
}
