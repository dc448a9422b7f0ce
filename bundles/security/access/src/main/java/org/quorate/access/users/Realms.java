package org.quorate.access.users;

import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.Realm;
import org.quorate.access.UserConfig;
import org.quorate.access.files.TreeFiles;
import org.quorate.access.realm.MachineRealm;
import org.quorate.containment.PluginCalls;
import org.quorate.containment.PluginFaultException;
import org.quorate.containment.PluginOrigin;
import org.quorate.node.mode.PassiveMode;
import org.quorate.pve.formats.DomainsConfig;
import org.quorate.spi.access.RealmException;
import org.quorate.spi.access.RealmPasswords;

/** Verifies the passwords that the cluster does not store, through the plugin for the realm type. Thread safe. */
final class Realms {
    private static final System.Logger LOG = System.getLogger(Realms.class.getName());
    private static final Set<String> LOCAL_TYPES = Set.of("pve", "pam");

    /** How long a plugin may take for one password. */
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final TreeFiles files;
    private final ParsedFile<DomainsConfig> config;
    private final Duration timeout;

    /** Guarded by this. */
    private final List<Registered> services = new ArrayList<>();

    private record Registered(RealmPasswords service, List<String> types, int ranking, long id) {}

    Realms(TreeFiles files) {
        this(files, TIMEOUT);
    }

    Realms(TreeFiles files, Duration timeout) {
        this.timeout = timeout;
        this.files = files;
        this.config =
                new ParsedFile<>(files, Realm.FILE, text -> DomainsConfig.parse(text.getBytes(StandardCharsets.UTF_8)));
    }

    /** Returns the realm of a user; empty if it is not configured. */
    Optional<Realm> of(String user) {
        return Optional.ofNullable(config.current().realms().get(UserConfig.realmOf(user)));
    }

    /**
     * Returns whether the cluster may store the user's password. Elsewhere it would outlive the account in the directory. Proxmox VE
     * stores none for {@code pam}, so a line {@code root@pam} that it has written belongs to {@code root@pam@pve}.
     */
    boolean isLocal(String user) {
        return of(user).filter(realm ->
                        PassiveMode.isBelowProxmox() ? realm.type().equals("pve") : LOCAL_TYPES.contains(realm.type()))
                .isPresent();
    }

    /** Adds a service, or replaces its properties. */
    synchronized void add(RealmPasswords service, Map<String, ?> properties) {
        int ranking = properties.get("service.ranking") instanceof Integer number ? number : 0;
        long id = properties.get("service.id") instanceof Long number ? number : 0;
        remove(service);
        services.add(new Registered(service, types(properties), ranking, id));
    }

    /** Returns the realm types that the properties of a service name. */
    static List<String> types(Map<String, ?> properties) {
        return switch (properties.get(RealmPasswords.TYPE)) {
            case String[] several -> Arrays.asList(several);
            case Collection<?> several -> several.stream().map(String::valueOf).toList();
            case null -> List.<String>of();
            case Object one -> List.of(one.toString());
        };
    }

    synchronized void remove(RealmPasswords service) {
        services.removeIf(one -> one.service == service);
    }

    /** Returns the service with the highest ranking, and among equals the oldest. */
    private synchronized Optional<RealmPasswords> best(String type) {
        return services.stream()
                .filter(one -> one.types.contains(type))
                .min(Comparator.comparingInt(Registered::ranking).reversed().thenComparingLong(Registered::id))
                .map(Registered::service);
    }

    /** Returns whether the realm of the user accepts the password from this client address. */
    boolean isRight(String user, String password, String from) throws AccessRefusedException, InterruptedException {
        var current = config.current();
        var realm = current.realms().get(UserConfig.realmOf(user));
        var service = realm == null ? null : best(realm.type()).orElse(null);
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
            return service instanceof MachineRealm machine
                    ? machine.authenticates(withoutRealm(user), password, from)
                    : ask(service, withSecret(realm), withoutRealm(user), password);
        } catch (RealmException | PluginFaultException e) {
            throw unavailable(realm.name(), e);
        }
    }

    /** Returns whether the realm admits a user whose password the cluster has verified. Only the machine's accounts can object. */
    boolean admits(String user, String from) throws AccessRefusedException, InterruptedException {
        var service = of(user).flatMap(realm -> best(realm.type())).orElse(null);
        try {
            return !(service instanceof MachineRealm machine) || machine.admits(withoutRealm(user), from);
        } catch (RealmException e) {
            throw unavailable(UserConfig.realmOf(user), e);
        }
    }

    /** Asks a realm for a user that does not exist, so that no account can be locked. Returns the problem. */
    Optional<String> test(RealmPasswords service, Realm realm) throws RealmException, InterruptedException {
        if (service instanceof MachineRealm
                || config.current().tlsDowngrade(realm.name()).isPresent()) {
            return Optional.empty();
        }
        var random = UUID.randomUUID().toString();
        return service.isRight(withSecret(realm), "quorate-gate-" + random.substring(0, 8), random)
                ? Optional.of("it accepts an unknown user")
                : Optional.empty();
    }

    private static String withoutRealm(String user) {
        return user.substring(0, user.lastIndexOf('@'));
    }

    private static AccessRefusedException unavailable(String realm, Exception cause) {
        LOG.log(Level.WARNING, "realm {0}: {1}", realm, cause.getMessage());
        return new AccessRefusedException(
                "nobody can be asked for passwords of realm " + realm + "; see the log of this node");
    }

    private boolean ask(RealmPasswords service, Realm realm, String user, String password)
            throws RealmException, PluginFaultException, InterruptedException {
        if (PluginOrigin.of(service).builtIn()) {
            return service.isRight(realm, user, password);
        }
        return PluginCalls.call(
                service,
                "RealmPasswords.isRight",
                timeout,
                RealmException.class,
                () -> service.isRight(realm, user, password));
    }

    private Realm withSecret(Realm realm) {
        var properties = new HashMap<>(realm.properties());
        properties.put(
                RealmPasswords.SECRET,
                files.text("priv/realm/" + realm.name() + ".pw").strip());
        return new Realm(realm.type(), realm.name(), properties);
    }
}
