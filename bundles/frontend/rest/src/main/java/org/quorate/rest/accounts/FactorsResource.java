package org.quorate.rest.accounts;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.access.AccessControl;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.Accounts;
import org.quorate.access.SecondFactors;
import org.quorate.access.Ticket;
import org.quorate.access.UserConfig;
import org.quorate.rest.accounts.FactorReplies.CreatedFactor;
import org.quorate.rest.accounts.FactorReplies.EnrolledUser;
import org.quorate.rest.accounts.FactorReplies.Factor;
import org.quorate.rest.response.ApiException;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** {@code /access/tfa}: the second factors of users. */
@Component(service = FactorsResource.class)
@JakartarsResource
@Path("access/tfa")
public final class FactorsResource {
    private static final int FORBIDDEN = 403;
    private static final String PASSWORD = "password";
    private static final String PASSWORD_HELP = "the caller's own password; root@pam can omit it";

    private final AccessControl access;
    private final Accounts accounts;
    private final SecondFactors factors;

    /** Creates the resource. */
    @Activate
    public FactorsResource(
            @Reference AccessControl access, @Reference Accounts accounts, @Reference SecondFactors factors) {
        this.access = access;
        this.accounts = accounts;
        this.factors = factors;
    }

    /** Lists the factors of the caller and of the users that the caller manages. */
    @GET
    @Allowed(Allowed.USERS)
    public List<EnrolledUser> users(@Context SecurityContext context) {
        var rights = Rights.of(accounts, context);
        var file = accounts.present();
        return enrollments().entrySet().stream()
                .filter(user -> isVisible(rights, file, user.getKey()))
                .map(user -> EnrolledUser.of(user.getKey(), user.getValue()))
                .toList();
    }

    private static boolean isVisible(Rights rights, UserConfig file, String user) {
        try {
            rights.requireSelfOrManage(file, user);
            return true;
        } catch (ApiException refused) {
            return false;
        }
    }

    private Map<String, SecondFactors.Enrollment> enrollments() {
        try {
            return factors.enrollments();
        } catch (AccessRefusedException e) {
            throw ApiException.conflict(e.getMessage());
        }
    }

    /** Lists the factors of a user. */
    @GET
    @Path("{userid}")
    @Allowed(Allowed.USERS)
    public List<Factor> list(
            @PathParam("userid")
                    @Field(value = "user ID, such as joe@pve", pattern = Names.USER, rule = Names.USER_RULE)
                    String user,
            @Context SecurityContext context) {
        Rights.of(accounts, context).requireSelfOrManage(accounts.present(), user);
        requireUser(accounts, user);
        var enrollment = enrollments().get(user);
        return enrollment == null
                ? List.of()
                : EnrolledUser.of(user, enrollment).entries();
    }

    /** Returns a factor without its secret. */
    @GET
    @Path("{userid}/{id}")
    @Allowed(Allowed.USERS)
    public Factor factor(
            @PathParam("userid")
                    @Field(value = "user ID, such as joe@pve", pattern = Names.USER, rule = Names.USER_RULE)
                    String user,
            @PathParam("id") @Field("ID of the factor") String id,
            @Context SecurityContext context) {
        return list(user, context).stream()
                .filter(factor -> factor.id().equals(id))
                .findFirst()
                .orElseThrow(() -> missing(user, id));
    }

    /** Adds a TOTP factor, or generates recovery keys. */
    @POST
    @Path("{userid}")
    @Allowed(Allowed.USERS)
    public CreatedFactor add(
            @PathParam("userid")
                    @Field(value = "user ID, such as joe@pve", pattern = Names.USER, rule = Names.USER_RULE)
                    String user,
            @BeanParam FactorFields given,
            @FormParam(PASSWORD) @Field(value = PASSWORD_HELP, longest = 4096, optional = true) @Nullable
                    String password,
            @Context SecurityContext context,
            @Context HttpServletRequest request)
            throws InterruptedException {
        authorize(user, password, context, request);
        try {
            return given.addTo(factors, user);
        } catch (AccessRefusedException e) {
            throw ApiException.conflict(e.getMessage());
        }
    }

    /** Renames, disables or enables a factor. */
    @PUT
    @Path("{userid}/{id}")
    @Allowed(Allowed.USERS)
    public void change(
            @PathParam("userid")
                    @Field(value = "user ID, such as joe@pve", pattern = Names.USER, rule = Names.USER_RULE)
                    String user,
            @PathParam("id") @Field("ID of the factor") String id,
            @FormParam("description") @Field(value = "name of the device", optional = true) @Nullable
                    String description,
            @FormParam("enable") @Field(value = "accept the factor at login", optional = true) @Nullable Boolean enable,
            @FormParam(PASSWORD) @Field(value = PASSWORD_HELP, longest = 4096, optional = true) @Nullable
                    String password,
            @Context SecurityContext context,
            @Context HttpServletRequest request)
            throws InterruptedException {
        authorize(user, password, context, request);
        try {
            if (!factors.update(user, id, Optional.ofNullable(description), Optional.ofNullable(enable))) {
                throw missing(user, id);
            }
        } catch (AccessRefusedException e) {
            throw ApiException.conflict(e.getMessage());
        }
    }

    /** Deletes a factor. */
    @DELETE
    @Path("{userid}/{id}")
    @Allowed(Allowed.USERS)
    public void remove(
            @PathParam("userid")
                    @Field(value = "user ID, such as joe@pve", pattern = Names.USER, rule = Names.USER_RULE)
                    String user,
            @PathParam("id") @Field("ID of the factor") String id,
            @FormParam(PASSWORD) @Field(value = PASSWORD_HELP, longest = 4096, optional = true) @Nullable
                    String password,
            @Context SecurityContext context,
            @Context HttpServletRequest request)
            throws InterruptedException {
        authorize(user, password, context, request);
        try {
            if (!factors.remove(user, id)) {
                throw missing(user, id);
            }
        } catch (AccessRefusedException e) {
            throw ApiException.conflict(e.getMessage());
        }
    }

    private static ApiException missing(String user, String id) {
        return ApiException.notFound("second factor '" + id + "' of " + user);
    }

    static void requireUser(Accounts accounts, String user) {
        if (!accounts.present().entries(UserConfig.Kind.USER).containsKey(user)) {
            throw ApiException.notFound("user '" + user + "'");
        }
    }

    /** A wrong password counts as a failed login. A ticket, which a login accepts, confirms nothing. */
    private void authorize(String user, @Nullable String password, SecurityContext context, HttpServletRequest request)
            throws InterruptedException {
        var rights = Rights.of(accounts, context);
        if (rights.isToken()) {
            throw new ApiException(FORBIDDEN, "a token cannot change second factors; log in as its user");
        }
        rights.requireSelfOrManage(accounts.present(), user);
        requireUser(accounts, user);
        if (rights.caller().isRoot()) {
            return;
        }
        var caller = rights.caller().getName();
        if (password == null || password.startsWith(Ticket.START)) {
            throw ApiException.invalid(PASSWORD, "must be the current password of " + caller);
        }
        try {
            access.beginLogin(caller, password, request.getRemoteAddr());
        } catch (AccessRefusedException e) {
            throw ApiException.forbidden(PASSWORD + " of " + caller + ": " + e.getMessage());
        }
    }
}
