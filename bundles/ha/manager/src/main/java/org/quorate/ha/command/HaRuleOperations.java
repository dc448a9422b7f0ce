package org.quorate.ha.command;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.ha.HaFile;
import org.quorate.ha.HaRefusedException;
import org.quorate.ha.HaSection;
import org.quorate.node.demand.Demands;
import org.quorate.pve.edit.UpdateParameters;
import org.quorate.pve.formats.Values;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.command.Table;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Lenient;
import org.quorate.spi.operation.Numeric;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.operation.Route;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** Reads and changes the node and resource affinities in {@code ha/rules.cfg}. */
@Component
public final class HaRuleOperations extends HaProvider implements OperationProvider {
    private static final String NODE_AFFINITY = "node-affinity";
    private static final String TYPES = "node-affinity|resource-affinity";
    private static final String TYPES_RULE = "'node-affinity' or 'resource-affinity'";
    private static final Set<String> REMOVABLE = Set.of("strict", "disable", "comment");

    /** A rule. The first rule of the file has the order 1. */
    public record HaRule(
            String rule,
            String type,
            Optional<String> resources,
            Optional<String> nodes,
            Optional<Numeric> strict,
            Optional<String> affinity,
            Optional<Numeric> disable,
            Optional<String> comment,
            long order,
            Optional<Map<String, String>> errors,
            String digest)
            implements Reply {
        static HaRule of(HaSection section, int order) {
            return new HaRule(
                    section.name(),
                    section.type(),
                    SectionValues.list(section, "resources"),
                    SectionValues.list(section, "nodes"),
                    SectionValues.flag(section, "strict"),
                    SectionValues.text(section, "affinity"),
                    SectionValues.flag(section, "disable"),
                    SectionValues.text(section, "comment"),
                    order,
                    SectionValues.errors(section),
                    section.digest());
        }
    }

    /** The keys of a rule. */
    public record RuleKeys(
            @Lenient @Field(value = "comma-separated service IDs", longest = SectionValues.MAX_LIST_CHARS)
            Optional<String> resources,

            @Lenient
            @Field(
                    value = "node affinity: nodes with optional priorities, such as n1:2,n2",
                    longest = SectionValues.MAX_LIST_CHARS)
            Optional<String> nodes,

            @Field("node affinity: forbid all other nodes") Optional<Boolean> strict,

            @Field(
                    value = "resource affinity: positive keeps the services together, negative apart",
                    pattern = "positive|negative",
                    rule = "'positive' or 'negative'")
            Optional<String> affinity,

            @Field("do not apply the rule") Optional<Boolean> disable,

            @Lenient @Field(value = "comment", pattern = "(?s).*", longest = 4096)
            Optional<String> comment) {}

    /** Creates the operations. */
    @Activate
    public HaRuleOperations(@Reference Demands demands) {
        super(demands);
    }

    @Operation("List the HA rules in the order of their file.")
    @Route(value = "GET /cluster/ha/rules", view = "replies")
    @Command(value = "ha rule list", view = "replies")
    @Command(value = "ha-manager rules list", view = "names")
    @Command(value = "ha-manager rules config", view = "table")
    @Allowed(AUDIT)
    public SortedMap<Integer, HaSection> list(
            OperationContext context,
            @Field(value = "only rules of this type", pattern = TYPES, rule = TYPES_RULE) Optional<String> type,
            @Field("only rules that name this service") Optional<String> resource) {
        var rules = byOrder();
        type.ifPresent(wanted -> rules.values().removeIf(rule -> !rule.type().equals(wanted)));
        if (resource.isPresent()) {
            var service = service(context, resource.get());
            rules.values()
                    .removeIf(rule -> !Values.list(rule.values().getOrDefault("resources", ""))
                            .contains(service));
        }
        return rules;
    }

    @Operation("Show an HA rule.")
    @Route("GET /cluster/ha/rules/{rule}")
    @Command("ha rule show {rule}")
    @Allowed(AUDIT)
    public HaRule show(@Field("rule ID") SectionName rule) {
        return replies(byOrder()).stream()
                .filter(candidate -> candidate.rule.equals(rule.text()))
                .findFirst()
                .orElseThrow(() -> missing("ha rule", rule.text()));
    }

    @Operation("Add an HA rule.\nUnknown services, unknown nodes and conflicts with other rules are refused.")
    @Route("POST /cluster/ha/rules")
    @Command("ha rule add {type} {rule}")
    @Command(value = "ha-manager rules add {type} {rule}", view = "done")
    @Allowed(CONSOLE)
    public void add(
            OperationContext context,
            @Field("rule ID") SectionName rule,
            @Field(value = TYPES_RULE, pattern = TYPES, rule = TYPES_RULE) String type,
            RuleKeys keys)
            throws HaRefusedException, InterruptedException {
        var required = type.equals(NODE_AFFINITY) ? "nodes" : "affinity";
        create(context, HaFile.RULES, type + ":" + rule.text(), given(context, type, keys), "resources", required);
    }

    @Operation("Change an HA rule.\nOmitted keys are unchanged.")
    @Route("PUT /cluster/ha/rules/{rule}")
    @Command(value = "ha rule set {rule}", fixed = "type")
    @Command(value = "ha-manager rules set {type} {rule}", view = "done")
    @Allowed(CONSOLE)
    public void set(
            OperationContext context,
            @Field("rule ID") SectionName rule,
            @Field(value = "rule type, which cannot change", pattern = TYPES, rule = TYPES_RULE) Optional<String> type,
            RuleKeys keys,
            UpdateParameters update)
            throws HaRefusedException, InterruptedException {
        var current = show(rule);
        if (!type.orElse(current.type).equals(current.type)) {
            var problem = "must be '" + current.type + "'; the type of a rule cannot change";
            throw context.isCommand()
                    ? OperationException.conflict("type: " + problem)
                    : OperationException.invalid("type", problem);
        }
        var changes = update.changes(
                given(context, current.type, keys),
                key -> REMOVABLE.contains(key)
                        || (context.isCommand() && key.matches("resources|nodes|affinity"))
                        || current.errors.orElse(Map.of()).containsKey(key));
        update(context, HaFile.RULES, current.type + ":" + current.rule, changes, update.digest());
    }

    @Operation("Remove an HA rule.")
    @Route("DELETE /cluster/ha/rules/{rule}")
    @Command("ha rule remove {rule}")
    @Command(value = "ha-manager rules remove {rule}", view = "done")
    @Allowed(CONSOLE)
    public void remove(@Field("rule ID") SectionName rule) throws HaRefusedException, InterruptedException {
        ha().editor().remove(HaFile.RULES, show(rule).type + ":" + rule.text());
    }

    private SortedMap<Integer, HaSection> byOrder() {
        var rules = new TreeMap<Integer, HaSection>();
        sections(HaFile.RULES).forEachOrdered(rule -> rules.put(rules.size() + 1, rule));
        return rules;
    }

    /** Returns the given keys, which must belong to that type of rule. */
    private Map<String, String> given(OperationContext context, String type, RuleKeys keys) {
        var resources = keys.resources.map(list ->
                Values.list(list).stream().map(sid -> service(context, sid)).collect(Collectors.joining(",")));
        var given = new LinkedHashMap<String, String>();
        SectionValues.put(given, "comment", keys.comment);
        SectionValues.put(given, "disable", keys.disable);
        SectionValues.put(given, "affinity", keys.affinity);
        SectionValues.put(given, "nodes", keys.nodes.map(SectionValues::joined));
        SectionValues.put(given, "resources", resources);
        SectionValues.put(given, "strict", keys.strict);
        for (var key : type.equals(NODE_AFFINITY) ? List.of("affinity") : List.of("nodes", "strict")) {
            if (given.containsKey(key)) {
                throw OperationException.invalid(key, "is not a key of a " + type + " rule");
            }
        }
        return given;
    }

    /** Only commands accept a VMID in a rule. */
    private String service(OperationContext context, String sid) {
        if (!context.isCommand() || sid.contains(":")) {
            return sid;
        }
        if (!sid.matches("[0-9]{1,9}")) {
            throw OperationException.invalid("resources", "found '" + sid + "', must be a " + ServiceId.HELP);
        }
        return resolve(context, new ServiceId(sid));
    }

    static List<HaRule> replies(SortedMap<Integer, HaSection> result) {
        return result.entrySet().stream()
                .map(rule -> HaRule.of(rule.getValue(), rule.getKey()))
                .toList();
    }

    static ProgramResult names(SortedMap<Integer, HaSection> result) {
        var lines = result.values().stream().map(rule -> Table.printable(rule.name()) + "\n");
        return ProgramResult.of(ProgramResult.OK, lines.collect(Collectors.joining()), List.copyOf(result.values()));
    }

    static ProgramResult table(SortedMap<Integer, HaSection> result) {
        var rules = List.copyOf(result.values());
        return ProgramResult.of(ProgramResult.OK, HaManagerText.rules(rules), rules);
    }
}
