package org.quorate.rest.resource;

import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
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
import org.quorate.rest.edit.UpdateParameters;
import org.quorate.rest.response.ApiException;
import org.quorate.spi.operation.Numeric;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** {@code /cluster/ha/groups}: the sets of nodes on which services run. */
@Component(service = HaGroupsResource.class)
@JakartarsResource
@Path("cluster/ha/groups")
public final class HaGroupsResource {
    private static final String TYPE = "group";
    private static final Set<String> REMOVABLE = Set.of("restricted", "nofailback", "comment");

    private final HaAccess ha;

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
                    HaAccess.list(section, "nodes"),
                    HaAccess.flag(section, "restricted"),
                    HaAccess.flag(section, "nofailback"),
                    HaAccess.text(section, "comment"),
                    HaAccess.errors(section),
                    section.digest());
        }
    }

    /** The keys of a group. */
    public static final class GroupFields {
        @FormParam("type")
        @Field(value = "section type", pattern = TYPE, rule = "'group'", optional = true)
        @Nullable
        String type;

        @FormParam("nodes")
        @Field(
                value = "nodes with optional priorities, such as n1:2,n2",
                longest = HaAccess.MAX_LIST_CHARS,
                optional = true)
        private @Nullable String nodes;

        @FormParam("restricted")
        @Field(value = "forbid all other nodes", optional = true)
        private @Nullable Boolean restricted;

        @FormParam("nofailback")
        @Field(value = "do not move services to a node with a higher priority", optional = true)
        private @Nullable Boolean nofailback;

        @FormParam("comment")
        @Field(value = "comment", longest = 4096, optional = true)
        private @Nullable String comment;

        Map<String, String> given() {
            var given = new LinkedHashMap<String, String>();
            HaAccess.put(given, "comment", comment);
            HaAccess.putList(given, "nodes", nodes);
            HaAccess.put(given, "nofailback", nofailback);
            HaAccess.put(given, "restricted", restricted);
            return given;
        }
    }

    /** Creates the resource. */
    @Activate
    public HaGroupsResource(@Reference HaAccess ha) {
        this.ha = ha;
    }

    /** Lists the groups. */
    @GET
    @Allowed(HaAccess.AUDIT)
    public List<HaGroup> groups() {
        return ha.sections(HaFile.GROUPS).stream().map(HaGroup::of).toList();
    }

    /** Returns a group. */
    @GET
    @Path("{group}")
    @Allowed(HaAccess.AUDIT)
    public HaGroup group(
            @PathParam("group") @Field(value = "group ID", pattern = HaAccess.NAME, rule = HaAccess.NAME_RULE)
                    String name) {
        return HaGroup.of(require(name));
    }

    /** Adds a group. */
    @POST
    @Allowed(HaAccess.CONSOLE)
    public void add(
            @FormParam("group") @Field(value = "group ID", pattern = HaAccess.NAME, rule = HaAccess.NAME_RULE)
                    String name,
            @BeanParam GroupFields fields)
            throws InterruptedException {
        var values = fields.given();
        if (!values.containsKey("nodes")) {
            throw ApiException.invalid("nodes", "is required");
        }
        ha.change(service -> service.editor().create(HaFile.GROUPS, TYPE + ":" + name, values));
    }

    /** Updates a group. Omitted fields are unchanged. */
    @PUT
    @Path("{group}")
    @Allowed(HaAccess.CONSOLE)
    public void change(
            @PathParam("group") @Field(value = "group ID", pattern = HaAccess.NAME, rule = HaAccess.NAME_RULE)
                    String name,
            @BeanParam GroupFields fields,
            @BeanParam UpdateParameters update)
            throws InterruptedException {
        var group = require(name);
        var values = update.changes(
                fields.given(), key -> REMOVABLE.contains(key) || group.errors().containsKey(key));
        ha.change(service -> service.editor()
                .update(HaFile.GROUPS, group.id(), values, update.digest().expected()));
    }

    /** Removes a group that has no services. */
    @DELETE
    @Path("{group}")
    @Allowed(HaAccess.CONSOLE)
    public void remove(
            @PathParam("group") @Field(value = "group ID", pattern = HaAccess.NAME, rule = HaAccess.NAME_RULE)
                    String name)
            throws InterruptedException {
        var group = require(name);
        ha.change(service -> service.editor().remove(HaFile.GROUPS, group.id()));
    }

    private HaSection require(String name) {
        return ha.sections(HaFile.GROUPS).stream()
                .filter(section -> section.name().equals(name))
                .findFirst()
                .orElseThrow(() -> HaAccess.missing("ha group", name));
    }
}
