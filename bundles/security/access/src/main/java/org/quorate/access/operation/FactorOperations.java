package org.quorate.access.operation;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.AccessControl;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.Accounts;
import org.quorate.access.Caller;
import org.quorate.access.SecondFactors;
import org.quorate.access.UserConfig;
import org.quorate.access.operation.FactorReplies.CreatedFactor;
import org.quorate.access.operation.FactorReplies.EnrolledUser;
import org.quorate.access.operation.FactorReplies.Factor;
import org.quorate.access.operation.Names.UserId;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.ReadOnly;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.operation.Route;
import org.quorate.spi.operation.Secret;
import org.quorate.spi.operation.Unsupported;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** Manages the second factors of users. */
@Component
public final class FactorOperations implements OperationProvider {
    private static final String PASSWORD = "password";

    private final AccessControl access;
    private final Accounts accounts;
    private final SecondFactors factors;

    record Confirmation(
            @Secret @Field(value = "the caller's own password; root@pam can omit it", longest = 4096)
            Optional<String> password) {}

    /** Creates the provider. */
    @Activate
    public FactorOperations(
            @Reference AccessControl access, @Reference Accounts accounts, @Reference SecondFactors factors) {
        this.access = access;
        this.accounts = accounts;
        this.factors = factors;
    }

    @Operation("List the second factors of the caller and of the users that the caller manages or audits.")
    @Route("GET /access/tfa")
    @Allowed(Allowed.USERS)
    public List<EnrolledUser> users(Caller caller) throws AccessRefusedException {
        var rights = new Rights(accounts, caller);
        var groups = new GroupsByUser(accounts.present());
        return factors.enrollments().entrySet().stream()
                .filter(user -> rights.is(user.getKey()) || rights.mayRead(groups.of(user.getKey())))
                .map(user -> EnrolledUser.of(user.getKey(), user.getValue()))
                .toList();
    }

    @Operation("List the second factors of a user.")
    @Route("GET /access/tfa/{userid}")
    @Allowed(Allowed.USERS)
    public List<Factor> list(Caller caller, UserId user) throws AccessRefusedException {
        var rights = new Rights(accounts, caller);
        if (!rights.is(user.id())) {
            rights.requireRead(accounts.present(), user.id());
        }
        Edits.existing(accounts.present(), UserConfig.Kind.USER, user.id());
        var enrollment = factors.enrollments().get(user.id());
        return enrollment == null
                ? List.of()
                : EnrolledUser.of(user.id(), enrollment).entries();
    }

    @Operation("Show a second factor without its secret.")
    @Route("GET /access/tfa/{userid}/{id}")
    @Command("user tfa show {userid} {id}")
    @Allowed(Allowed.USERS)
    public Factor show(Caller caller, UserId user, @Field("ID of the factor") String id) throws AccessRefusedException {
        return list(caller, user).stream()
                .filter(factor -> factor.id().equals(id))
                .findFirst()
                .orElseThrow(() -> missing(user.id(), id));
    }

    @Operation("Add a TOTP factor, or generate recovery keys.")
    @Route("POST /access/tfa/{userid}")
    @Command(value = "user tfa add {userid}", fixed = PASSWORD, prompted = "totp")
    @Allowed(Allowed.USERS)
    @Unsupported("challenge")
    public CreatedFactor add(OperationContext context, UserId user, FactorFields given, Confirmation confirmation)
            throws AccessRefusedException, InterruptedException {
        authorize(context, user.id(), confirmation);
        return given.addTo(factors, user.id());
    }

    @Operation("Rename, disable or enable a second factor.")
    @Route("PUT /access/tfa/{userid}/{id}")
    @Command(value = "user tfa set {userid} {id}", fixed = PASSWORD)
    @Allowed(Allowed.USERS)
    public void change(
            OperationContext context,
            UserId user,
            @Field("ID of the factor") String id,
            @Field("name of the device") Optional<String> description,
            @Field("accept the factor at login") Optional<Boolean> enable,
            Confirmation confirmation)
            throws AccessRefusedException, InterruptedException {
        authorize(context, user.id(), confirmation);
        if (!factors.update(user.id(), id, description, enable)) {
            throw missing(user.id(), id);
        }
    }

    @Operation("Delete a second factor.")
    @Route("DELETE /access/tfa/{userid}/{id}")
    @Allowed(Allowed.USERS)
    public void remove(
            OperationContext context, UserId user, @Field("ID of the factor") String id, Confirmation confirmation)
            throws AccessRefusedException, InterruptedException {
        authorize(context, user.id(), confirmation);
        if (!factors.remove(user.id(), id)) {
            throw missing(user.id(), id);
        }
    }

    private static OperationException missing(String user, String id) {
        return OperationException.notFound("second factor '" + id + "' of " + user);
    }

    private void authorize(OperationContext context, String user, Confirmation confirmation)
            throws InterruptedException {
        var rights = new Rights(accounts, context.caller());
        rights.requireLogin("second factors");
        rights.requireSelfOrManage(accounts.present(), user);
        Edits.existing(accounts.present(), UserConfig.Kind.USER, user);
        rights.requirePassword(access, PASSWORD, confirmation.password(), context.origin());
    }

    @Operation("List the second factors of one user or of all users.")
    @Command("user tfa list {userid}")
    @Command("pveum user tfa list {userid}")
    @ReadOnly
    public List<? extends Reply> listAny(Caller caller, @Field("user ID, such as joe@pve") Optional<UserId> userid)
            throws AccessRefusedException {
        return userid.isPresent() ? list(caller, userid.get()) : users(caller);
    }

    @Operation("Delete one second factor of a user, or all of them.")
    @Command("user tfa remove {userid}")
    @Command("pveum user tfa delete {userid}")
    public void removeAny(
            OperationContext context, UserId user, @Field("delete only the factor with this ID") Optional<String> id)
            throws AccessRefusedException, InterruptedException {
        var ids = id.isPresent()
                ? List.of(id.get())
                : list(context.caller(), user).stream().map(Factor::id).toList();
        for (var factor : ids) {
            remove(context, user, factor, new Confirmation(Optional.empty()));
        }
        if (id.isEmpty()
                && !accounts.present()
                        .entries(UserConfig.Kind.USER)
                        .getOrDefault(user.id(), Map.of())
                        .getOrDefault("keys", "")
                        .isEmpty()) {
            context.warn("warning: user.cfg still requires a second factor; to remove it, run: quorate user set "
                    + user.id() + " --keys ''");
        }
    }

    @Operation("Unlock the second factors of a user after too many failures.\nThe result is whether they were locked.")
    @Route("PUT /access/users/{userid}/unlock-tfa")
    @Command("user tfa unlock {userid}")
    @Command("pveum user tfa unlock {userid}")
    @Allowed(Allowed.USERS)
    public boolean unlock(Caller caller, UserId user) throws AccessRefusedException, InterruptedException {
        var rights = new Rights(accounts, caller);
        rights.requireManage(accounts.present(), user.id());
        rights.requireControl(List.of(user.id()));
        Edits.existing(accounts.present(), UserConfig.Kind.USER, user.id());
        return factors.unlock(user.id());
    }
}
