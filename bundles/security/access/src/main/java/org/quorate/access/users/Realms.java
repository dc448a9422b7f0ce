package org.quorate.access.users;

import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.Realm;
import org.quorate.access.UserConfig;
import org.quorate.access.files.TreeFiles;
import org.quorate.pve.formats.DomainsConfig;
import org.quorate.spi.access.RealmException;
import org.quorate.spi.access.RealmPasswords;

/** Verifies the passwords that the cluster does not store, through the plugin for the realm type. Thread safe. */
final class Realms {
    private static final System.Logger LOG = System.getLogger(Realms.class.getName());
    private static final Set<String> LOCAL_TYPES = Set.of("pve", "pam");

    private final TreeFiles files;
    private final ParsedFile<DomainsConfig> config;
    private final Map<String, RealmPasswords> services = new ConcurrentHashMap<>();

    Realms(TreeFiles files) {
        this.files = files;
        this.config = new ParsedFile<>(files, Realm.FILE, Realms::parse);
    }

    /** Runs once for each version of the file, so each problem is logged once. */
    private static DomainsConfig parse(String text) {
        var parsed = DomainsConfig.parse(text.getBytes(StandardCharsets.UTF_8));
        parsed.problems().forEach(problem -> LOG.log(Level.WARNING, "{0}", problem));
        return parsed;
    }

    /** Returns the realm of a user; empty if it is not configured. */
    Optional<Realm> of(String user) {
        return Optional.ofNullable(config.current().realms().get(UserConfig.realmOf(user)));
    }

    /** Returns whether the cluster may store the user's password. Elsewhere it would outlive the account in the directory. */
    boolean isLocal(String user) {
        return of(user).filter(realm -> LOCAL_TYPES.contains(realm.type())).isPresent();
    }

    void add(RealmPasswords service, Map<String, ?> properties) {
        var types = properties.get(RealmPasswords.TYPE);
        for (var type : types instanceof String[] several ? List.of(several) : List.of(String.valueOf(types))) {
            services.put(type, service);
        }
    }

    void remove(RealmPasswords service) {
        services.values().removeIf(one -> one == service);
    }

    /** Returns whether the realm of the user accepts the password. */
    boolean isRight(String user, String password) throws AccessRefusedException, InterruptedException {
        int at = user.lastIndexOf('@');
        var current = config.current();
        var realm = current.realms().get(UserConfig.realmOf(user));
        var service = realm == null ? null : services.get(realm.type());
        if (realm == null || service == null) {
            return false;
        }
        var downgrade = current.tlsDowngrade(realm.name());
        if (downgrade.isPresent()) {
            LOG.log(Level.ERROR, "login refused: {0}", downgrade.get());
            throw new AccessRefusedException(
                    "realm " + realm.name() + " has an invalid TLS setting in domains.cfg; see the log of this node");
        }
        try {
            return service.isRight(withSecret(realm), user.substring(0, at), password);
        } catch (RealmException e) {
            LOG.log(Level.WARNING, "realm {0}: {1}", realm.name(), e.getMessage());
            throw new AccessRefusedException(
                    "nobody can be asked for passwords of realm " + realm.name() + "; see the log of this node");
        }
    }

    private Realm withSecret(Realm realm) {
        var properties = new HashMap<>(realm.properties());
        properties.put(
                RealmPasswords.SECRET,
                files.text("priv/realm/" + realm.name() + ".pw").strip());
        return new Realm(realm.type(), realm.name(), properties);
    }
}
