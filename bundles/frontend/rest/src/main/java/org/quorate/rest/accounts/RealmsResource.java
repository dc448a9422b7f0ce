package org.quorate.rest.accounts;

import static java.nio.charset.StandardCharsets.UTF_8;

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
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.access.Accounts;
import org.quorate.access.Realm;
import org.quorate.access.UserConfig;
import org.quorate.pve.formats.Digest;
import org.quorate.pve.formats.DomainsConfig;
import org.quorate.pve.formats.FormatException;
import org.quorate.pve.formats.SectionFile;
import org.quorate.pve.formats.SectionSyntax;
import org.quorate.rest.accounts.AccountReplies.ListedRealm;
import org.quorate.rest.accounts.AccountReplies.RealmDetails;
import org.quorate.rest.edit.ConfigFiles;
import org.quorate.rest.edit.DigestParameter;
import org.quorate.rest.edit.UpdateParameters;
import org.quorate.rest.request.OpenParameters;
import org.quorate.rest.response.ApiException;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** {@code /access/domains}: the authentication realms. */
@Component(service = RealmsResource.class)
@JakartarsResource
@Path("access/domains")
public final class RealmsResource {
    private static final String ALLOCATE = "Realm.Allocate";
    private static final String PLACE = "/access/realm";
    private static final String PASSWORDS = "priv/realm";
    private static final Set<String> BUILT_IN = Set.of("pam", "pve");

    /** The keys that cannot affect who receives the bind password. */
    private static final Set<String> LOCAL_KEYS = Set.of("comment", RealmOptions.DEFAULT, "tfa");

    private final Accounts accounts;
    private final ClusterTree tree;
    private final ConfigFiles files;

    /** Creates the resource. */
    @Activate
    public RealmsResource(@Reference Accounts accounts, @Reference ClusterTree tree) {
        this.accounts = accounts;
        this.tree = tree;
        this.files = new ConfigFiles(tree);
    }

    /** Lists the realms that a user can choose at login. */
    @GET
    @Allowed(Allowed.WORLD)
    public List<ListedRealm> list() {
        return DomainsConfig.parse(files.read(Realm.FILE)).realms().values().stream()
                .map(RealmOptions::listed)
                .toList();
    }

    /** Returns the section of a realm, without secrets. */
    @GET
    @Path("{realm}")
    @Allowed(Allowed.USERS)
    public RealmDetails realm(
            @PathParam("realm") @Field(value = "realm name", pattern = Names.PLAIN, rule = Names.PLAIN_RULE)
                    String name,
            @Context SecurityContext context) {
        var caller = Rights.of(accounts, context).caller();
        if (!caller.may("Sys.Audit", PLACE) && !caller.may(ALLOCATE, PLACE)) {
            throw ApiException.forbidden("Sys.Audit or " + ALLOCATE + " on " + PLACE);
        }
        var content = files.read(Realm.FILE);
        var realm = existing(content, name);
        return new RealmDetails(realm.type(), Digest.of(content), RealmOptions.shown(realm));
    }

    /** Creates a realm. The other parameters are the keys of its section. */
    @POST
    @Allowed(value = ALLOCATE, path = PLACE)
    public void add(
            @FormParam("realm") @Field(value = "realm name", pattern = Names.PLAIN, rule = Names.PLAIN_RULE)
                    String name,
            @FormParam("type")
                    @Field(
                            value = "realm type",
                            pattern = "ldap|ad",
                            rule = "ldap or ad; add other types to domains.cfg")
                    String type,
            @FormParam(RealmOptions.PASSWORD)
                    @Field(value = "password of bind_dn; stored in priv/realm", longest = 1024, optional = true)
                    @Nullable
                    String password,
            @BeanParam OpenParameters options,
            @Context SecurityContext context)
            throws InterruptedException {
        Rights.of(accounts, context).requireAuthenticate(name);
        var values = RealmOptions.changes(type, Map.of(), options.values(), new UpdateParameters());
        files.updateSections(Realm.FILE, SectionSyntax.REALMS, new DigestParameter(), file -> {
            if (DomainsConfig.parse(file.bytes()).realms().containsKey(name)) {
                throw ApiException.invalid("realm", "already exists");
            }
            requireUnambiguous(name);
            requireNoStoredPassword(name, context, "remove that file first");
            return with(file, type + ":" + name, values);
        });
        if (password != null) {
            storePassword(name, password);
        }
    }

    /** Updates a realm. The other parameters are the keys of its section; omitted keys are unchanged. */
    @PUT
    @Path("{realm}")
    @Allowed(value = ALLOCATE, path = PLACE)
    public void change(
            @PathParam("realm") @Field(value = "realm name", pattern = Names.PLAIN, rule = Names.PLAIN_RULE)
                    String name,
            @FormParam(RealmOptions.PASSWORD)
                    @Field(value = "password of bind_dn; stored in priv/realm", longest = 1024, optional = true)
                    @Nullable
                    String password,
            @BeanParam UpdateParameters update,
            @BeanParam OpenParameters options,
            @Context SecurityContext context)
            throws InterruptedException {
        Rights.of(accounts, context).requireAuthenticate(name);
        boolean deletesPassword = update.deleted().contains(RealmOptions.PASSWORD);
        if (password != null && (deletesPassword || BUILT_IN.contains(name))) {
            throw ApiException.invalid(
                    RealmOptions.PASSWORD,
                    deletesPassword ? "cannot be set and deleted in one request" : "does not apply to realm " + name);
        }
        files.updateSections(Realm.FILE, SectionSyntax.REALMS, update.digest(), file -> {
            var realm = existing(file.bytes(), name);
            var changes = RealmOptions.changes(realm.type(), realm.properties(), options.values(), update);
            if (changesConnection(realm, changes)) {
                requireNoStoredPassword(name, context, "first send delete=password in a request of its own");
            }
            return with(file, realm.type() + ":" + name, changes);
        });
        if (password != null || deletesPassword) {
            storePassword(name, password == null ? "" : password);
        }
    }

    /** Deletes a realm and its bind password. Its users stay in {@code user.cfg}. */
    @DELETE
    @Path("{realm}")
    @Allowed(value = ALLOCATE, path = PLACE)
    public void remove(
            @PathParam("realm") @Field(value = "realm name", pattern = Names.PLAIN, rule = Names.PLAIN_RULE)
                    String name,
            @BeanParam DigestParameter digest,
            @Context SecurityContext context)
            throws InterruptedException {
        if (BUILT_IN.contains(name)) {
            throw ApiException.invalid("realm", "realm " + name + " is built in and cannot be deleted");
        }
        Rights.of(accounts, context).requireAuthenticate(name);
        files.updateSections(Realm.FILE, SectionSyntax.REALMS, digest, file -> {
            var realm = existing(file.bytes(), name);
            requireUnambiguous(name);
            return file.without(realm.type() + ":" + name);
        });
        storePassword(name, "");
    }

    private static boolean changesConnection(Realm realm, Map<String, String> changes) {
        return changes.entrySet().stream()
                .filter(change -> !LOCAL_KEYS.contains(change.getKey()))
                .anyMatch(change -> !change.getValue().equals(realm.properties().getOrDefault(change.getKey(), "")));
    }

    /** The next login would send the stored password to a server that the caller chose. Only root-equivalent callers can read it anyway. */
    private void requireNoStoredPassword(String name, SecurityContext context, String remedy) {
        if (!Rights.of(accounts, context).caller().isRootEquivalent() && tree.has(passwordPath(name))) {
            throw ApiException.forbidden("Permissions.Modify on /, because the change could disclose the password in "
                    + passwordPath(name) + "; or " + remedy);
        }
    }

    /** The name of the line of {@code ann@NAME@pve} in {@code priv/shadow.cfg} depends on whether realm NAME exists. */
    private void requireUnambiguous(String name) {
        for (var user : accounts.present().entries(UserConfig.Kind.USER).keySet()) {
            if (user.endsWith("@" + name + "@pve") && accounts.hasPassword(user)) {
                throw ApiException.conflict("adding or deleting realm " + name + " would invalidate the password of "
                        + user + "; edit " + Realm.FILE + " instead, and then set that password again");
            }
        }
    }

    private static String passwordPath(String name) {
        return PASSWORDS + "/" + name + ".pw";
    }

    private static Realm existing(byte[] content, String name) {
        var realm = DomainsConfig.parse(content).realms().get(name);
        if (realm == null) {
            throw Edits.missing("realm", name);
        }
        return realm;
    }

    /** Only one realm is the default. */
    private static SectionFile with(SectionFile file, String id, Map<String, String> values) throws FormatException {
        var next = file.with(id, values);
        if ("1".equals(values.get(RealmOptions.DEFAULT))) {
            for (var other : file.sections()) {
                next = other.id().equals(id) ? next : next.with(other.id(), Map.of(RealmOptions.DEFAULT, ""));
            }
        }
        return next;
    }

    /** An empty password removes the file. */
    private void storePassword(String name, String password) throws InterruptedException {
        var path = passwordPath(name);
        try {
            if (!password.isEmpty()) {
                tree.makeFolders(PASSWORDS);
                ClusterTree.await(tree.put(path, password.getBytes(UTF_8)));
            } else if (tree.has(path)) {
                ClusterTree.await(tree.delete(path));
            }
        } catch (TreeException e) {
            throw ApiException.conflict(Realm.FILE + " was changed, but " + path + " was not: " + e.getMessage());
        }
    }
}
