package org.quorate.rest.resource;

import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.ha.HaFile;
import org.quorate.ha.HaSection;
import org.quorate.pve.formats.Values;
import org.quorate.rest.edit.UpdateParameters;
import org.quorate.rest.response.ApiException;
import org.quorate.spi.operation.Numeric;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** {@code /cluster/ha/rules}: node and resource affinities. */
@Component(service = HaRulesResource.class)
@JakartarsResource
@Path("cluster/ha/rules")
public final class HaRulesResource {
    private static final String NODE_AFFINITY = "node-affinity";
    private static final String TYPES = "node-affinity|resource-affinity";
    private static final String TYPES_RULE = "'node-affinity' or 'resource-affinity'";
    private static final Set<String> REMOVABLE = Set.of("strict", "disable", "comment");

    private final HaAccess ha;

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
                    HaAccess.list(section, "resources"),
                    HaAccess.list(section, "nodes"),
                    HaAccess.flag(section, "strict"),
                    HaAccess.text(section, "affinity"),
                    HaAccess.flag(section, "disable"),
                    HaAccess.text(section, "comment"),
                    order,
                    HaAccess.errors(section),
                    section.digest());
        }
    }

    /** The keys of a rule. */
    public static final class RuleFields {
        @FormParam("resources")
        @Field(value = "comma-separated service IDs", longest = HaAccess.MAX_LIST_CHARS, optional = true)
        private @Nullable String resources;

        @FormParam("nodes")
        @Field(
                value = "node affinity: nodes with optional priorities, such as n1:2,n2",
                longest = HaAccess.MAX_LIST_CHARS,
                optional = true)
        private @Nullable String nodes;

        @FormParam("strict")
        @Field(value = "node affinity: forbid all other nodes", optional = true)
        private @Nullable Boolean strict;

        @FormParam("affinity")
        @Field(
                value = "resource affinity: keep the services together or apart",
                pattern = "positive|negative",
                rule = "'positive' or 'negative'",
                optional = true)
        private @Nullable String affinity;

        @FormParam("disable")
        @Field(value = "do not apply the rule", optional = true)
        private @Nullable Boolean disable;

        @FormParam("comment")
        @Field(value = "comment", pattern = "(?s).*", longest = 4096, optional = true)
        private @Nullable String comment;

        /** Returns the given keys, which must belong to that type of rule. */
        Map<String, String> given(String type) {
            var given = new LinkedHashMap<String, String>();
            HaAccess.put(given, "comment", comment);
            HaAccess.put(given, "disable", disable);
            HaAccess.put(given, "affinity", affinity);
            HaAccess.putList(given, "nodes", nodes);
            HaAccess.putList(given, "resources", resources);
            HaAccess.put(given, "strict", strict);
            for (var key : type.equals(NODE_AFFINITY) ? List.of("affinity") : List.of("nodes", "strict")) {
                if (given.containsKey(key)) {
                    throw ApiException.invalid(key, "is not a key of a " + type + " rule");
                }
            }
            return given;
        }
    }

    /** Creates the resource. */
    @Activate
    public HaRulesResource(@Reference HaAccess ha) {
        this.ha = ha;
    }

    /** Lists the rules in the order of the file. */
    @GET
    @Allowed(HaAccess.AUDIT)
    public List<HaRule> rules(
            @QueryParam("type")
                    @Field(value = "only rules of this type", pattern = TYPES, rule = TYPES_RULE, optional = true)
                    @Nullable
                    String type,
            @QueryParam("resource") @Field(value = "only rules that name this service", optional = true) @Nullable
                    String service) {
        var rules = new ArrayList<HaRule>();
        ha.sections(HaFile.RULES).forEach(section -> rules.add(HaRule.of(section, rules.size() + 1)));
        return rules.stream()
                .filter(rule -> type == null || rule.type().equals(type))
                .filter(rule -> service == null
                        || Values.list(rule.resources().orElse("")).contains(service))
                .toList();
    }

    /** Returns a rule. */
    @GET
    @Path("{rule}")
    @Allowed(HaAccess.AUDIT)
    public HaRule rule(
            @PathParam("rule") @Field(value = "rule ID", pattern = HaAccess.NAME, rule = HaAccess.NAME_RULE)
                    String name) {
        return rules(null, null).stream()
                .filter(rule -> rule.rule().equals(name))
                .findFirst()
                .orElseThrow(() -> HaAccess.missing("ha rule", name));
    }

    /** Adds a rule. Unknown services, unknown nodes and conflicts are refused. */
    @POST
    @Allowed(HaAccess.CONSOLE)
    public void add(
            @FormParam("rule") @Field(value = "rule ID", pattern = HaAccess.NAME, rule = HaAccess.NAME_RULE)
                    String name,
            @FormParam("type") @Field(value = "rule type", pattern = TYPES, rule = TYPES_RULE) String type,
            @BeanParam RuleFields fields)
            throws InterruptedException {
        var values = fields.given(type);
        for (var key : List.of("resources", type.equals(NODE_AFFINITY) ? "nodes" : "affinity")) {
            if (!values.containsKey(key)) {
                throw ApiException.invalid(key, "is required");
            }
        }
        ha.change(service -> service.editor().create(HaFile.RULES, type + ":" + name, values));
    }

    /** Updates a rule. Omitted fields are unchanged. */
    @PUT
    @Path("{rule}")
    @Allowed(HaAccess.CONSOLE)
    public void change(
            @PathParam("rule") @Field(value = "rule ID", pattern = HaAccess.NAME, rule = HaAccess.NAME_RULE)
                    String name,
            @FormParam("type")
                    @Field(
                            value = "rule type, which cannot change",
                            pattern = TYPES,
                            rule = TYPES_RULE,
                            optional = true)
                    @Nullable
                    String type,
            @BeanParam RuleFields fields,
            @BeanParam UpdateParameters update)
            throws InterruptedException {
        var rule = rule(name);
        if (type != null && !type.equals(rule.type())) {
            throw ApiException.invalid("type", "must be '" + rule.type() + "'; the type of a rule cannot change");
        }
        var values = update.changes(
                fields.given(rule.type()),
                key -> REMOVABLE.contains(key) || rule.errors().orElse(Map.of()).containsKey(key));
        ha.change(service -> service.editor()
                .update(
                        HaFile.RULES,
                        rule.type() + ":" + name,
                        values,
                        update.digest().expected()));
    }

    /** Removes a rule. */
    @DELETE
    @Path("{rule}")
    @Allowed(HaAccess.CONSOLE)
    public void remove(
            @PathParam("rule") @Field(value = "rule ID", pattern = HaAccess.NAME, rule = HaAccess.NAME_RULE)
                    String name)
            throws InterruptedException {
        var id = rule(name).type() + ":" + name;
        ha.change(service -> service.editor().remove(HaFile.RULES, id));
    }
}
