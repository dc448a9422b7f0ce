package org.quorate.rest.accounts;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.access.AccessControl;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.Accounts;
import org.quorate.access.Realm;
import org.quorate.access.Ticket;
import org.quorate.access.UserConfig.Kind;
import org.quorate.pve.formats.DomainsConfig;
import org.quorate.rest.accounts.AccountReplies.Child;
import org.quorate.rest.accounts.AccountReplies.ListedRealm;
import org.quorate.rest.accounts.AccountReplies.RealmDetails;
import org.quorate.rest.response.ApiException;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** {@code /access} itself, its realms, and passwords. */
@Component(service = AccessResource.class)
@JakartarsResource
@Path("access")
public final class AccessResource {
    private static final int FORBIDDEN = 403;
    private static final String CONFIRMATION = "confirmation-password";

    /** Keys of a realm that hold a secret. */
    private static final Set<String> SECRETS = Set.of("password", "client-key");

    private final AccessControl access;
    private final Accounts accounts;
    private final ClusterTree tree;

    /** Creates the resource. */
    @Activate
    public AccessResource(@Reference AccessControl access, @Reference Accounts accounts, @Reference ClusterTree tree) {
        this.access = access;
        this.accounts = accounts;
        this.tree = tree;
    }

    /** Lists the paths below this one. */
    @GET
    @Allowed(Allowed.USERS)
    public List<Child> index() {
        return Stream.of("users", "groups", "roles", "acl", "domains", "tfa", "ticket", "password", "permissions")
                .map(Child::new)
                .toList();
    }

    /** Lists the realms that a user can choose at login. */
    @GET
    @Path("domains")
    @Allowed(Allowed.WORLD)
    public List<ListedRealm> realms() {
        return DomainsConfig.parse(domains()).realms().values().stream()
                .map(AccessResource::shown)
                .toList();
    }

    /** Returns the section of a realm, without secrets. */
    @GET
    @Path("domains/{realm}")
    @Allowed(Allowed.USERS)
    public RealmDetails realm(
            @PathParam("realm") @Field(value = "realm name", pattern = Names.PLAIN, rule = Names.PLAIN_RULE)
                    String name,
            @Context SecurityContext context) {
        var caller = Rights.of(accounts, context).caller();
        if (!caller.may("Sys.Audit", "/access/realm") && !caller.may("Realm.Allocate", "/access/realm")) {
            throw ApiException.forbidden("Sys.Audit or Realm.Allocate on /access/realm");
        }
        var realm = DomainsConfig.parse(domains()).realms().get(name);
        if (realm == null) {
            throw Edits.missing("realm", name);
        }
        var shown = new TreeMap<>(realm.properties());
        shown.keySet().removeAll(SECRETS);
        shown.computeIfPresent("tfa", (_, factor) -> factor.replaceAll(",\\s*key=[^,]*|^key=[^,]*,?", ""));
        return new RealmDetails(realm.type(), shown);
    }

    private static ListedRealm shown(Realm realm) {
        return new ListedRealm(realm.name(), realm.type(), realm.value("comment"), realm.value("default"));
    }

    private byte[] domains() {
        try {
            return tree.content(Realm.FILE);
        } catch (TreeException e) {
            return new byte[0]; // only the built-in realms exist
        }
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
