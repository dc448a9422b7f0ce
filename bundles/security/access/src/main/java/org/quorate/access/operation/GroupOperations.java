package org.quorate.access.operation;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.Accounts;
import org.quorate.access.Caller;
import org.quorate.access.UserConfig;
import org.quorate.access.UserConfig.Kind;
import org.quorate.access.operation.AccountReplies.GroupDetails;
import org.quorate.access.operation.AccountReplies.ListedGroup;
import org.quorate.access.operation.Names.GroupId;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Route;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** Manages groups. {@link UserOperations} changes their members. */
@Component
public final class GroupOperations implements OperationProvider {
    private static final String ALLOCATE = "Group.Allocate";

    private final Accounts accounts;

    /** Creates the provider. */
    @Activate
    public GroupOperations(@Reference Accounts accounts) {
        this.accounts = accounts;
    }

    @Operation("List the groups with their members.\nThe list has the groups that the caller manages or audits.")
    @Route("GET /access/groups")
    @Command("group list")
    @Command("pveum group list")
    @Allowed(Allowed.USERS)
    public List<ListedGroup> list(Caller caller) {
        var rights = new Rights(accounts, caller);
        var groups = new ArrayList<ListedGroup>();
        accounts.present().entries(Kind.GROUP).forEach((id, fields) -> {
            if (rights.mayReadGroup(id)) {
                groups.add(ListedGroup.of(id, fields));
            }
        });
        return groups;
    }

    @Operation("Create an empty group.")
    @Route("POST /access/groups")
    @Command("group add {groupid}")
    @Command("pveum group add {groupid}")
    @Allowed(value = ALLOCATE, path = Rights.GROUPS)
    public void add(Caller caller, GroupId group, @Field(value = "comment", longest = 2048) Optional<String> comment)
            throws AccessRefusedException, InterruptedException {
        new Rights(accounts, caller).change(present -> {
            if (present.entries(Kind.GROUP).containsKey(group.id())) {
                throw OperationException.invalid("groupid", "already exists");
            }
            return present.with(Kind.GROUP, group.id(), Map.of("comment", comment.orElse("")));
        });
    }

    @Operation("Show a group.")
    @Route("GET /access/groups/{groupid}")
    @Command("group show {groupid}")
    @Allowed(Allowed.USERS)
    public GroupDetails show(Caller caller, GroupId group) {
        if (!new Rights(accounts, caller).mayReadGroup(group.id())) {
            throw OperationException.forbidden(
                    "Sys.Audit, User.Modify or Group.Allocate on " + Rights.GROUPS + "/" + group.id());
        }
        var fields = Edits.existing(accounts.present(), Kind.GROUP, group.id());
        return new GroupDetails(UserConfig.words(fields.getOrDefault("users", "")), fields.getOrDefault("comment", ""));
    }

    @Operation("Change the comment of a group.")
    @Route("PUT /access/groups/{groupid}")
    @Command("group set {groupid}")
    @Command("pveum group modify {groupid}")
    @Allowed(value = ALLOCATE, path = Rights.GROUPS)
    public void change(Caller caller, GroupId group, @Field(value = "comment", longest = 2048) Optional<String> comment)
            throws AccessRefusedException, InterruptedException {
        new Rights(accounts, caller).change(present -> {
            var fields = new LinkedHashMap<>(Edits.existing(present, Kind.GROUP, group.id()));
            Edits.put(fields, "comment", comment);
            return present.with(Kind.GROUP, group.id(), fields);
        });
    }

    @Operation("Delete a group and its ACL entries, but not its members.")
    @Route("DELETE /access/groups/{groupid}")
    @Command("group remove {groupid}")
    @Command("pveum group delete {groupid}")
    @Allowed(value = ALLOCATE, path = Rights.GROUPS)
    public void remove(Caller caller, GroupId group) throws AccessRefusedException, InterruptedException {
        new Rights(accounts, caller).change(present -> {
            Edits.existing(present, Kind.GROUP, group.id());
            return present.without(Kind.GROUP, group.id());
        });
    }
}
