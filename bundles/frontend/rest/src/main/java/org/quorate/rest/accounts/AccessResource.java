package org.quorate.rest.accounts;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.access.AccessControl;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.Accounts;
import org.quorate.access.Ticket;
import org.quorate.access.UserConfig.Kind;
import org.quorate.rest.accounts.AccountReplies.Child;
import org.quorate.rest.response.ApiException;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** {@code /access} itself, and passwords. */
@Component(service = AccessResource.class)
@JakartarsResource
@Path("access")
public final class AccessResource {
    private static final int FORBIDDEN = 403;
    private static final String CONFIRMATION = "confirmation-password";

    private final AccessControl access;
    private final Accounts accounts;

    /** Creates the resource. */
    @Activate
    public AccessResource(@Reference AccessControl access, @Reference Accounts accounts) {
        this.access = access;
        this.accounts = accounts;
    }

    /** Lists the paths below this one. */
    @GET
    @Allowed(Allowed.USERS)
    public List<Child> index() {
        return Stream.of("users", "groups", "roles", "acl", "domains", "tfa", "ticket", "password", "permissions")
                .map(Child::new)
                .toList();
    }

    /** Sets the caller's password, or that of a user whom the caller may delete. Closed to tokens: a password would outlive the token. */
    @PUT
    @Path("password")
    @Allowed(Allowed.USERS)
    public void password(
            @FormParam("userid")
                    @Field(value = "user ID, such as joe@pve", pattern = Names.USER, rule = Names.USER_RULE)
                    String user,
            @FormParam("password") @Field(value = "new password", longest = 128) String password,
            @FormParam(CONFIRMATION)
                    @Field(value = "the caller's own password; root@pam can omit it", longest = 4096, optional = true)
                    @Nullable
                    String confirmation,
            @Context SecurityContext context,
            @Context HttpServletRequest request)
            throws InterruptedException {
        var rights = Rights.of(accounts, context);
        if (rights.isToken()) {
            throw new ApiException(FORBIDDEN, "a token cannot change passwords; log in as its user");
        }
        var file = accounts.present();
        if (!rights.is(user)) {
            rights.requireManage(file, user);
            rights.requireRealm(user);
        }
        if (!file.entries(Kind.USER).containsKey(user)) {
            throw Edits.missing("user", user);
        }
        rights.requireStoredPassword(user);
        Edits.checkPassword(password);
        if (!rights.caller().isRoot()) {
            confirm(rights.caller().getName(), confirmation, request.getRemoteAddr());
        }
        try {
            access.setPassword(user, password);
        } catch (AccessRefusedException e) {
            throw ApiException.conflict(e.getMessage());
        }
    }

    /** A wrong password counts as a failed login. A ticket, which a login accepts, confirms nothing. */
    private void confirm(String caller, @Nullable String password, String from) throws InterruptedException {
        if (password == null || password.startsWith(Ticket.START)) {
            throw ApiException.invalid(CONFIRMATION, "must be the current password of " + caller);
        }
        try {
            access.beginLogin(caller, password, from);
        } catch (AccessRefusedException e) {
            throw ApiException.forbidden(CONFIRMATION + " of " + caller + ": " + e.getMessage());
        }
    }
}
