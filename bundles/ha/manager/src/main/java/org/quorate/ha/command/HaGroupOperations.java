package org.quorate.ha.command;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.ha.HaFile;
import org.quorate.ha.HaRefusedException;
import org.quorate.ha.HaSection;
import org.quorate.node.demand.Demands;
import org.quorate.pve.edit.UpdateParameters;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Lenient;
import org.quorate.spi.operation.Numeric;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.operation.Route;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** Reads and changes the groups of nodes in {@code ha/groups.cfg}. */
@Component
public final class HaGroupOperations extends HaProvider implements OperationProvider {
    private static final Set<String> REMOVABLE = Set.of("restricted", "nofailback", "comment");

    /** A group. */
    public record HaGroup(
            String group,
            String type,
            Optional<String> nodes,
            Optional<Numeric> restricted,
            Optional<Numeric> nofailback,
            Optional<String> comment,
            Optional<Map<String, String>> errors,
            String digest)
            implements Reply {
        static HaGroup of(HaSection section) {
            return new HaGroup(
                    section.name(),
                    section.type(),
                    SectionValues.list(section, "nodes"),
                    SectionValues.flag(section, "restricted"),
                    SectionValues.flag(section, "nofailback"),
                    SectionValues.text(section, "comment"),
                    SectionValues.errors(section),
                    section.digest());
        }
    }

    /** The keys of a group. */
    public record GroupKeys(
            @Field(value = "section type", pattern = "group", rule = "'group'")
            Optional<String> type,

            @Lenient
            @Field(value = "nodes with optional priorities, such as n1:2,n2", longest = SectionValues.MAX_LIST_CHARS)
            Optional<String> nodes,

            @Field("forbid all other nodes") Optional<Boolean> restricted,

            @Field("do not move services to a node with a higher priority")
            Optional<Boolean> nofailback,

            @Lenient @Field(value = "comment", longest = 4096)
            Optional<String> comment) {
        Map<String, String> given() {
            var given = new LinkedHashMap<String, String>();
            SectionValues.put(given, "comment", comment);
            SectionValues.put(given, "nodes", nodes.map(SectionValues::joined));
            SectionValues.put(given, "nofailback", nofailback);
            SectionValues.put(given, "restricted", restricted);
            return given;
        }
    }

    /** Creates the operations. */
    @Activate
    public HaGroupOperations(@Reference Demands demands) {
        super(demands);
    }

    @Operation("List the HA groups.")
    @Route(value = "GET /cluster/ha/groups", view = "replies")
    @Command(value = "ha group list", view = "replies")
    @Command(value = "ha-manager groupconfig", view = "config")
    @Allowed(AUDIT)
    public List<HaSection> list() {
        return sections(HaFile.GROUPS).toList();
    }

    @Operation("Show an HA group.")
    @Route("GET /cluster/ha/groups/{group}")
    @Command("ha group show {group}")
    @Allowed(AUDIT)
    public HaGroup show(@Field("group ID") SectionName group) {
        return HaGroup.of(require(group));
    }

    @Operation("Add a group of nodes for HA services.\nThe list of nodes is required.")
    @Route("POST /cluster/ha/groups")
    @Command(value = "ha group add {group}", fixed = "type")
    @Command(value = "ha-manager groupadd {group}", fixed = "type", view = "done")
    @Allowed(CONSOLE)
    public void add(OperationContext context, @Field("group ID") SectionName group, GroupKeys keys)
            throws HaRefusedException, InterruptedException {
        create(context, HaFile.GROUPS, "group:" + group.text(), keys.given(), "nodes");
    }

    @Operation("Change an HA group.\nOmitted keys are unchanged.")
    @Route("PUT /cluster/ha/groups/{group}")
    @Command(value = "ha group set {group}", fixed = "type")
    @Command(value = "ha-manager groupset {group}", fixed = "type", view = "done")
    @Allowed(CONSOLE)
    public void set(
            OperationContext context, @Field("group ID") SectionName group, GroupKeys keys, UpdateParameters update)
            throws HaRefusedException, InterruptedException {
        var section = require(group);
        var changes = update.changes(
                keys.given(),
                key -> REMOVABLE.contains(key)
                        || (context.isCommand() && key.equals("nodes"))
                        || section.errors().containsKey(key));
        update(context, HaFile.GROUPS, section.id(), changes, update.digest());
    }

    @Operation("Remove an HA group that has no services.")
    @Route("DELETE /cluster/ha/groups/{group}")
    @Command("ha group remove {group}")
    @Command(value = "ha-manager groupremove {group}", view = "done")
    @Allowed(CONSOLE)
    public void remove(@Field("group ID") SectionName group) throws HaRefusedException, InterruptedException {
        ha().editor().remove(HaFile.GROUPS, require(group).id());
    }

    private HaSection require(SectionName group) {
        return sections(HaFile.GROUPS)
                .filter(section -> section.name().equals(group.text()))
                .findFirst()
                .orElseThrow(() -> missing("ha group", group.text()));
    }

    static List<HaGroup> replies(List<HaSection> result) {
        return result.stream().map(HaGroup::of).toList();
    }

    static ProgramResult config(List<HaSection> result) {
        return ProgramResult.of(
                ProgramResult.OK, HaManagerText.sections(result, group -> "group: " + group.name()), result);
    }
}
