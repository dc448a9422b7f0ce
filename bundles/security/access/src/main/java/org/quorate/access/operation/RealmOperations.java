package org.quorate.access.operation;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.Accounts;
import org.quorate.access.Caller;
import org.quorate.access.Realm;
import org.quorate.access.UserConfig;
import org.quorate.access.operation.AccountReplies.ListedRealm;
import org.quorate.access.operation.AccountReplies.RealmDetails;
import org.quorate.access.operation.Names.RealmId;
import org.quorate.pve.edit.ConfigFiles;
import org.quorate.pve.edit.DigestParameter;
import org.quorate.pve.edit.UpdateParameters;
import org.quorate.pve.formats.Digest;
import org.quorate.pve.formats.DomainsConfig;
import org.quorate.pve.formats.FormatException;
import org.quorate.pve.formats.SectionFile;
import org.quorate.pve.formats.SectionSyntax;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Keys;
import org.quorate.spi.operation.OpenParameters;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Route;
import org.quorate.spi.operation.Secret;
import org.quorate.spi.operation.Unsupported;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.tree.ClusterTree;

/** Manages the authentication realms. */
@Component
public final class RealmOperations implements OperationProvider {
    private static final String ALLOCATE = "Realm.Allocate";
    private static final String PLACE = "/access/realm";
    private static final String PASSWORDS = "priv/realm";
    private static final Set<String> BUILT_IN = Set.of("pam", "pve");

    /** The keys that cannot affect who receives the bind password. */
    private static final Set<String> LOCAL_KEYS = Set.of("comment", RealmOptions.DEFAULT, "tfa");

    private final Accounts accounts;
    private final ClusterTree tree;
    private final ConfigFiles files;

    /** The options are secret because {@code tfa} can contain an API key. */
    record Settings(
            @Secret @Field(value = "password of bind_dn; stored in priv/realm", longest = 1024)
            Optional<String> password,

            @Secret
            @Keys({
                "comment TEXT: comment",
                "default 0|1: preselect the realm at login",
                "tfa SPEC: type=oath requires TOTP",
                "server1 HOST: directory server",
                "server2 HOST: fallback directory server",
                "port PORT: port of the directory servers",
                "mode MODE: ldap, ldaps or ldap+starttls",
                "verify 0|1: verify the server's certificate",
                "capath PATH: file or directory with trusted CA certificates",
                "base_dn DN: base of the search for users",
                "user_attr NAME: attribute that holds the user name",
                "bind_dn DN: account that searches for users",
                "domain NAME: Active Directory domain"
            })
            OpenParameters options) {}

    /** Creates the provider. */
    @Activate
    public RealmOperations(@Reference Accounts accounts, @Reference ClusterTree tree) {
        this.accounts = accounts;
        this.tree = tree;
        this.files = new ConfigFiles(tree);
    }

    @Operation("List the realms that a user can choose at login.")
    @Route("GET /access/domains")
    @Command("realm list")
    @Command("pveum realm list")
    @Allowed(Allowed.WORLD)
    public List<ListedRealm> list() {
        return DomainsConfig.parse(files.read(Realm.FILE)).realms().values().stream()
                .map(RealmOptions::listed)
                .toList();
    }

    @Operation("Show the settings of a realm, without secrets.")
    @Route("GET /access/domains/{realm}")
    @Command("realm show {realm}")
    @Allowed(Allowed.USERS)
    public RealmDetails show(Caller caller, RealmId name) {

        if (!caller.may("Sys.Audit", PLACE) && !caller.may(ALLOCATE, PLACE)) {
            throw OperationException.forbidden("Sys.Audit or " + ALLOCATE + " on " + PLACE);
        }
        var content = files.read(Realm.FILE);
        var realm = existing(content, name.id());
        return new RealmDetails(realm.type(), Digest.of(content), RealmOptions.shown(realm));
    }

    @Operation("Create a realm.\nThe other parameters are the keys of its section in domains.cfg.")
    @Route("POST /access/domains")
    @Command(value = "realm add {realm}", prompted = "password")
    @Command(value = "pveum realm add {realm}", prompted = "password")
    @Allowed(value = ALLOCATE, path = PLACE)
    @Unsupported("check-connection=0")
    public void add(
            Caller caller,
            RealmId name,
            @Field(value = "realm type", pattern = "ldap|ad", rule = "ldap or ad; add other types to domains.cfg")
                    String type,
            Settings settings)
            throws InterruptedException {
        new Rights(accounts, caller).requireAuthenticate(name.id());
        var values = RealmOptions.changes(
                type, Map.of(), settings.options().values(), new UpdateParameters(DigestParameter.ANY, null));
        files.updateSections(Realm.FILE, SectionSyntax.REALMS, DigestParameter.ANY, file -> {
            if (DomainsConfig.parse(file.bytes()).realms().containsKey(name.id())) {
                throw OperationException.invalid("realm", "already exists");
            }
            requireUnambiguous(name.id());
            requireNoStoredPassword(name.id(), caller, "remove that file first");
            return with(file, type + ":" + name.id(), values);
        });
        if (settings.password().isPresent()) {
            storePassword(name.id(), settings.password().get());
        }
    }

    @Operation(
            "Change a realm.\nThe other parameters are the keys of its section in domains.cfg. Omitted keys are unchanged.")
    @Route("PUT /access/domains/{realm}")
    @Command(value = "realm set {realm}", prompted = "password")
    @Command(value = "pveum realm modify {realm}", prompted = "password")
    @Allowed(value = ALLOCATE, path = PLACE)
    @Unsupported("check-connection=0")
    public void change(Caller caller, RealmId name, Settings settings, UpdateParameters update)
            throws InterruptedException {
        new Rights(accounts, caller).requireAuthenticate(name.id());
        boolean deletesPassword = update.deleted().contains(RealmOptions.PASSWORD);
        if (settings.password().isPresent() && (deletesPassword || BUILT_IN.contains(name.id()))) {
            throw OperationException.invalid(
                    RealmOptions.PASSWORD,
                    deletesPassword
                            ? "cannot be set and deleted in one request"
                            : "does not apply to realm " + name.id());
        }
        files.updateSections(Realm.FILE, SectionSyntax.REALMS, update.digest(), file -> {
            var realm = existing(file.bytes(), name.id());
            var changes = RealmOptions.changes(
                    realm.type(), realm.properties(), settings.options().values(), update);
            if (changesConnection(realm, changes)) {
                requireNoStoredPassword(name.id(), caller, "first send delete=password in a request of its own");
            }
            return with(file, realm.type() + ":" + name.id(), changes);
        });
        if (settings.password().isPresent() || deletesPassword) {
            storePassword(name.id(), settings.password().orElse(""));
        }
    }

    @Operation("Delete a realm and its bind password.\nIts users stay in user.cfg.")
    @Route("DELETE /access/domains/{realm}")
    @Command("realm remove {realm}")
    @Command("pveum realm delete {realm}")
    @Allowed(value = ALLOCATE, path = PLACE)
    public void remove(Caller caller, RealmId name, DigestParameter digest) throws InterruptedException {
        if (BUILT_IN.contains(name.id())) {
            throw OperationException.invalid("realm", "realm " + name.id() + " is built in and cannot be deleted");
        }
        new Rights(accounts, caller).requireAuthenticate(name.id());
        files.updateSections(Realm.FILE, SectionSyntax.REALMS, digest, file -> {
            var realm = existing(file.bytes(), name.id());
            requireUnambiguous(name.id());
            return file.without(realm.type() + ":" + name.id());
        });
        storePassword(name.id(), "");
    }

    private static boolean changesConnection(Realm realm, Map<String, String> changes) {
        return changes.entrySet().stream()
                .filter(change -> !LOCAL_KEYS.contains(change.getKey()))
                .anyMatch(change -> !change.getValue().equals(realm.properties().getOrDefault(change.getKey(), "")));
    }

    /** The next login would send the stored password to a server that the caller chose. Only root-equivalent callers can read it anyway. */
    private void requireNoStoredPassword(String name, Caller caller, String remedy) {
        if (!caller.isRootEquivalent() && tree.has(passwordPath(name))) {
            throw OperationException.forbidden(
                    "Permissions.Modify on /, because the change could disclose the password in " + passwordPath(name)
                            + "; or " + remedy);
        }
    }

    /** The name of the line of {@code ann@NAME@pve} in {@code priv/shadow.cfg} depends on whether realm NAME exists. */
    private void requireUnambiguous(String name) {
        for (var user : accounts.present().entries(UserConfig.Kind.USER).keySet()) {
            if (user.endsWith("@" + name + "@pve") && accounts.hasPassword(user)) {
                throw OperationException.conflict(
                        "adding or deleting realm " + name + " would invalidate the password of " + user + "; edit "
                                + Realm.FILE + " instead, and then set that password again");
            }
        }
    }

    private static String passwordPath(String name) {
        return PASSWORDS + "/" + name + ".pw";
    }

    private static Realm existing(byte[] content, String name) {
        var realm = DomainsConfig.parse(content).realms().get(name);
        if (realm == null) {
            throw OperationException.notFound("realm '" + name + "'");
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
        files.storeSecret(path, password, reason -> Realm.FILE + " was changed, but " + path + " was not: " + reason);
    }
}
