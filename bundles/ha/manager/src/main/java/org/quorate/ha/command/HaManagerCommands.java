package org.quorate.ha.command;

import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Optional;
import java.util.Set;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.quorate.ha.HaRefusedException;
import org.quorate.ha.HighAvailability;
import org.quorate.node.NodeIdentity;
import org.quorate.node.demand.NodeFeatures;
import org.quorate.pve.formats.GuestType;
import org.quorate.spi.command.Audited;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.command.Required;
import org.quorate.status.ClusterStatus;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Proxmox VE's {@code ha-manager}. */
@Component(service = HaManagerCommands.class)
@GogoCommand(
        scope = "ha-manager",
        function = {
            "status",
            "config",
            "add",
            "set",
            "remove",
            "migrate",
            "relocate",
            "rules",
            "groupadd",
            "groupset",
            "groupremove",
            "groupconfig"
        })
public final class HaManagerCommands {
    private final String self;
    private final ClusterTree tree;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable HighAvailability availability;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    private volatile @Nullable ClusterStatus values;

    interface Command {
        ProgramResult run(HaManagerProgram program)
                throws CommandFailedException, HaRefusedException, InterruptedException;
    }

    /** Creates the commands. */
    @Activate
    public HaManagerCommands(@Reference NodeIdentity self, @Reference ClusterTree tree) {
        this.self = self.name();
        this.tree = tree;
    }

    /** Shows the state of the HA master, the nodes and the resources. */
    @Descriptor("Shows the state of the HA master, the nodes and the resources")
    public ProgramResult status(@Descriptor("[--verbose]") String[] arguments)
            throws CommandFailedException, InterruptedException {
        return run("status", arguments, program -> {
            boolean verbose = program.line().take("verbose").equals(Optional.of("1"));
            program.line().finish();
            var status = program.ha().status();
            var text = HaManagerText.status(
                    status,
                    program.ha().activity(),
                    membersWithoutHa(),
                    self,
                    ZonedDateTime.now(ZoneId.systemDefault()));
            return new ProgramResult(
                    0,
                    verbose ? text + "\n" + HaText.status(status) : text,
                    HaManagerText.problems(status),
                    Optional.of(status));
        });
    }

    private Set<String> membersWithoutHa() {
        var known = values;
        return known == null ? Set.of() : NodeFeatures.membersWithout(known, "ha");
    }

    /** Prints the HA resources. */
    @Descriptor("Prints the HA resources")
    public ProgramResult config(@Descriptor("[--type TYPE]") String[] arguments)
            throws CommandFailedException, InterruptedException {
        return run("config", arguments, HaManagerProgram::config);
    }

    /** Adds an HA resource. */
    @Descriptor("Adds an HA resource")
    @Audited
    public ProgramResult add(
            @Descriptor(
                            "SID [--state STATE] [--group GROUP] [--max_restart N] [--max_relocate N] [--failback 0|1] [--comment TEXT]")
                    String[] arguments)
            throws CommandFailedException, InterruptedException {
        return run("add", arguments, HaManagerProgram::add);
    }

    /** Changes an HA resource. */
    @Descriptor("Changes an HA resource")
    @Audited
    public ProgramResult set(@Descriptor("SID [--KEY VALUE]... [--delete KEYS] [--digest DIGEST]") String[] arguments)
            throws CommandFailedException, InterruptedException {
        return run("set", arguments, HaManagerProgram::set);
    }

    /** Removes an HA resource; a guest keeps running. */
    @Descriptor("Removes an HA resource; a guest keeps running")
    @Audited
    public ProgramResult remove(@Descriptor("SID [--purge 0|1]") String[] arguments)
            throws CommandFailedException, InterruptedException {
        return run("remove", arguments, HaManagerProgram::remove);
    }

    /** Moves an HA resource to another node, a running virtual machine live. */
    @Descriptor("Moves an HA resource to another node, a running virtual machine live")
    @Audited
    public ProgramResult migrate(@Descriptor("SID NODE") String[] arguments)
            throws CommandFailedException, InterruptedException {
        return run("migrate", arguments, program -> program.move(true));
    }

    /** Stops an HA resource and starts it on another node. */
    @Descriptor("Stops an HA resource and starts it on another node")
    @Audited
    public ProgramResult relocate(@Descriptor("SID NODE") String[] arguments)
            throws CommandFailedException, InterruptedException {
        return run("relocate", arguments, program -> program.move(false));
    }

    /** Shows or changes the HA rules. */
    @Descriptor("Shows or changes the HA rules")
    @Audited
    public ProgramResult rules(
            @Descriptor(
                            "add|set TYPE RULE [--KEY VALUE]..., remove RULE, or list|config [--type TYPE] [--resource SID]")
                    String[] arguments)
            throws CommandFailedException, InterruptedException {
        return run("rules", arguments, HaManagerProgram::rules);
    }

    /** Adds an HA group. */
    @Descriptor("Adds an HA group")
    @Audited
    public ProgramResult groupadd(
            @Descriptor("GROUP --nodes NODES [--restricted] [--nofailback] [--comment TEXT]") String[] arguments)
            throws CommandFailedException, InterruptedException {
        return run("groupadd", arguments, HaManagerProgram::groupAdd);
    }

    /** Changes an HA group. */
    @Descriptor("Changes an HA group")
    @Audited
    public ProgramResult groupset(
            @Descriptor("GROUP [--KEY VALUE]... [--delete KEYS] [--digest DIGEST]") String[] arguments)
            throws CommandFailedException, InterruptedException {
        return run("groupset", arguments, HaManagerProgram::groupSet);
    }

    /** Removes an HA group. */
    @Descriptor("Removes an HA group")
    @Audited
    public ProgramResult groupremove(@Descriptor("GROUP") String[] arguments)
            throws CommandFailedException, InterruptedException {
        return run("groupremove", arguments, HaManagerProgram::groupRemove);
    }

    /** Prints the HA groups. */
    @Descriptor("Prints the HA groups")
    public ProgramResult groupconfig(@Descriptor("none") String[] arguments)
            throws CommandFailedException, InterruptedException {
        return run("groupconfig", arguments, HaManagerProgram::groupConfig);
    }

    ProgramResult run(String name, String[] arguments, Command command)
            throws CommandFailedException, InterruptedException {
        var line = new CommandLine(name, arguments);
        try {
            return command.run(
                    new HaManagerProgram(Required.service(availability, "high availability"), this::guest, line));
        } catch (HaRefusedException e) {
            throw line.failure(String.valueOf(e.getMessage()));
        }
    }

    private Optional<String> guest(String vmid) {
        if (!vmid.matches("[1-9][0-9]{2,8}")) {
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
}
