package org.quorate.rest.accounts;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.SecurityContext;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.access.Accounts;
import org.quorate.access.UserConfig;
import org.quorate.access.UserConfig.Kind;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** {@code /access/permissions}: the effective privileges of a user or token. */
@Component(service = PermissionsResource.class)
@JakartarsResource
@Path("access/permissions")
public final class PermissionsResource {
    private final Accounts accounts;

    /** Creates the resource. */
    @Activate
    public PermissionsResource(@Reference Accounts accounts) {
        this.accounts = accounts;
    }

    /** Returns the privileges by ACL path, each with whether it propagates. */
    @GET
    @Allowed(Allowed.USERS)
    public Map<String, Map<String, Boolean>> permissions(
            @QueryParam("userid")
                    @Field(
                            value = "user or token ID; default: the caller",
                            pattern = Names.USER + "(?:!" + UserConfig.NAME + ")?",
                            rule = "a user or token ID, such as joe@pve or joe@pve!monitor",
                            optional = true)
                    @Nullable
                    String user,
            @QueryParam("path")
                    @Field(
                            value = "return only this ACL path",
                            pattern = Names.PATH,
                            rule = Names.PATH_RULE,
                            optional = true)
                    @Nullable
                    String path,
            @Context SecurityContext context) {
        var rights = Rights.of(accounts, context);
        var id = user == null ? rights.caller().getName() : user;
        if (!rights.is(id) && !rights.is(UserConfig.userOf(id))) {
            rights.require("Sys.Audit", Edits.PLACE);
        }
        boolean isToken = id.contains(UserConfig.TOKEN);
        if (!accounts.present().entries(isToken ? Kind.TOKEN : Kind.USER).containsKey(id)) {
            throw Edits.missing(isToken ? "token" : "user", id);
        }
        return path == null
                ? accounts.privileges(id)
                : Map.of(UserConfig.normalize(path), accounts.privileges(id, path));
    }
}
