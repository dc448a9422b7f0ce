package org.quorate.access.operation;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.Accounts;
import org.quorate.access.Caller;
import org.quorate.access.UserConfig;
import org.quorate.access.UserConfig.Kind;
import org.quorate.access.operation.Names.AclPath;
import org.quorate.access.operation.Names.TokenId;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.ReadOnly;
import org.quorate.spi.operation.Route;
import org.quorate.spi.operation.Subpaths;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** Shows the effective privileges of a user or token. */
@Component
public final class PermissionOperations implements OperationProvider {
    private final Accounts accounts;

    /** Creates the provider. */
    @Activate
    public PermissionOperations(@Reference Accounts accounts) {
        this.accounts = accounts;
    }

    @Operation(
            "Show the effective privileges of a user.\nThey are listed by ACL path, each with whether it propagates.")
    @Route("GET /access/permissions")
    @Command(value = "user permissions {userid}", defaults = "userid=root@pam")
    @Command(value = "pveum user permissions {userid}", defaults = "userid=root@pam")
    @Allowed(Allowed.USERS)
    public Map<String, Map<String, Boolean>> permissions(
            Caller caller,
            @Field(
                            value = "user or token ID, if it is not the caller",
                            pattern = UserConfig.ANY_USER_ID + "(?:!" + UserConfig.NAME + ")?",
                            rule = "a user or token ID, such as joe@pve or joe@pve!monitor")
                    Optional<String> userid,
            @Field("show only this ACL path") Optional<AclPath> path) {
        var rights = new Rights(accounts, caller);
        var id = userid.orElse(caller.getName());
        if (!rights.is(id) && !rights.is(UserConfig.userOf(id))) {
            rights.require("Sys.Audit", Edits.PLACE);
        }
        Edits.existing(accounts.present(), id.contains(UserConfig.TOKEN) ? Kind.TOKEN : Kind.USER, id);
        return path.map(only -> Map.of(only.normalized(), accounts.privileges(id, only.text())))
                .orElseGet(() -> accounts.privileges(id));
    }

    @Operation("Show the effective privileges of an API token.")
    @Command("user token permissions {userid} {tokenid}")
    @Command("pveum user token permissions {userid} {tokenid}")
    @ReadOnly
    public Map<String, Map<String, Boolean>> ofToken(
            Caller caller, TokenId token, @Field("show only this ACL path") Optional<AclPath> path) {
        return permissions(caller, Optional.of(token.id()), path);
    }

    @Operation("List the paths below /access.")
    @Route("GET /access")
    @Allowed(Allowed.USERS)
    public List<Subpaths.Subdirectory> index(Subpaths below) {
        return below.subdirectories();
    }
}
