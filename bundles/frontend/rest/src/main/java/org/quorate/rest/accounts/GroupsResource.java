package org.quorate.rest.accounts;

import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.SecurityContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.access.Accounts;
import org.quorate.access.UserConfig;
import org.quorate.access.UserConfig.Kind;
import org.quorate.rest.accounts.AccountReplies.GroupDetails;
import org.quorate.rest.accounts.AccountReplies.ListedGroup;
import org.quorate.rest.response.ApiException;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** {@code /access/groups}. Membership is changed through {@code /access/users/USER}. */
@Component(service = GroupsResource.class)
@JakartarsResource
@Path("access/groups")
public final class GroupsResource {
    private static final String ALLOCATE = "Group.Allocate";

    private final Accounts accounts;

    /** Creates the resource. */
    @Activate
    public GroupsResource(@Reference Accounts accounts) {
        this.accounts = accounts;
    }

    /** Lists the groups that the caller manages or audits, with their members. */
    @GET
    @Allowed(Allowed.USERS)
    public List<ListedGroup> list(@Context SecurityContext context) {
        var rights = Rights.of(accounts, context);
        var groups = new ArrayList<ListedGroup>();
        accounts.present().entries(Kind.GROUP).forEach((id, fields) -> {
            if (rights.mayReadGroup(id)) {
                groups.add(ListedGroup.of(id, fields));
            }
        });
        return groups;
    }

    /** Creates an empty group. */
    @POST
    @Allowed(value = ALLOCATE, path = Rights.GROUPS)
    public void add(
            @FormParam("groupid") @Field(value = "group name", pattern = Names.PLAIN, rule = Names.PLAIN_RULE)
                    String group,
            @FormParam("comment") @Field(value = "comment", longest = 2048, optional = true) @Nullable String comment,
            @Context SecurityContext context)
            throws InterruptedException {
        Rights.of(accounts, context).change(present -> {
            if (present.entries(Kind.GROUP).containsKey(group)) {
                throw ApiException.invalid("groupid", "already exists");
            }
            return present.with(Kind.GROUP, group, comment == null ? Map.of() : Map.of("comment", comment));
        });
    }

    private static Map<String, String> fields(UserConfig file, String group) {
        var fields = file.entries(Kind.GROUP).get(group);
        if (fields == null) {
            throw Edits.missing("group", group);
        }
        return fields;
    }

    /** Returns a group. */
    @GET
    @Path("{groupid}")
    @Allowed(Allowed.USERS)
    public GroupDetails group(
            @PathParam("groupid") @Field(value = "group name", pattern = Names.PLAIN, rule = Names.PLAIN_RULE)
                    String group,
            @Context SecurityContext context) {
        if (!Rights.of(accounts, context).mayReadGroup(group)) {
            throw ApiException.forbidden("Sys.Audit, User.Modify or Group.Allocate on " + Rights.GROUPS + "/" + group);
        }
        var fields = fields(accounts.present(), group);
        return new GroupDetails(UserConfig.words(fields.getOrDefault("users", "")), fields.getOrDefault("comment", ""));
    }

    /** Changes the comment. */
    @PUT
    @Path("{groupid}")
    @Allowed(value = ALLOCATE, path = Rights.GROUPS)
    public void change(
            @PathParam("groupid") @Field(value = "group name", pattern = Names.PLAIN, rule = Names.PLAIN_RULE)
                    String group,
            @FormParam("comment") @Field(value = "comment", longest = 2048, optional = true) @Nullable String comment,
            @Context SecurityContext context)
            throws InterruptedException {
        Rights.of(accounts, context).change(present -> {
            var fields = new LinkedHashMap<>(fields(present, group));
            Edits.put(fields, "comment", comment);
            return present.with(Kind.GROUP, group, fields);
        });
    }

    /** Deletes a group and its ACL entries, but not its members. */
    @DELETE
    @Path("{groupid}")
    @Allowed(value = ALLOCATE, path = Rights.GROUPS)
    public void remove(
            @PathParam("groupid") @Field(value = "group name", pattern = Names.PLAIN, rule = Names.PLAIN_RULE)
                    String group,
            @Context SecurityContext context)
            throws InterruptedException {
        Rights.of(accounts, context).change(present -> {
            fields(present, group);
            return present.without(Kind.GROUP, group);
        });
    }
}
