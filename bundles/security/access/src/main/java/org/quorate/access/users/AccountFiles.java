package org.quorate.access.users;

import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.Accounts;
import org.quorate.access.Caller;
import org.quorate.access.UserConfig;
import org.quorate.access.UserConfig.Kind;
import org.quorate.access.files.TreeFiles;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Over {@code user.cfg}, {@code priv/shadow.cfg} and {@code priv/token.cfg}. */
@Component
public final class AccountFiles implements Accounts {
    static final String USERS = "user.cfg";

    /** That of Proxmox VE's tools. */
    static final String LOCK = "file-user_cfg";

    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final ClusterTree tree;
    private final TreeFiles files;
    private final Realms realms;
    private final Passwords passwords;
    private final Secrets secrets;
    private final RootGrants grants;
    private final CurrentAccounts current;
    private final Supplier<Set<String>> pluginPrivileges;

    /** Over the tree of this node. */
    @Activate
    public AccountFiles(
            @Reference ClusterTree tree, @Reference PluginPrivileges plugins, @Reference TokenUpgrade upgrade) {
        this(tree, plugins::declared, upgrade.grants());
    }

    AccountFiles(ClusterTree tree) {
        this(tree, Set::of, new RootGrants(tree, new CurrentAccounts(tree)));
    }

    AccountFiles(ClusterTree tree, Supplier<Set<String>> pluginPrivileges, RootGrants grants) {
        this.grants = grants;
        this.current = grants.accounts();
        this.pluginPrivileges = pluginPrivileges;
        this.tree = tree;
        this.files = new TreeFiles(tree);
        this.realms = new Realms(files);
        this.passwords = new Passwords(files, realms);
        this.secrets = new Secrets(files);
    }

    @Override
    public UserConfig present() {
        return current.get().config();
    }

    @Override
    public Map<String, Set<String>> knownRoles() {
        return Roles.builtIn(current.get().roles().keySet(), pluginPrivileges.get());
    }

    @Override
    public Map<String, Boolean> privileges(String userOrToken, String path) {
        return current.get().privileges(userOrToken, path, pluginPrivileges.get());
    }

    @Override
    public Map<String, Map<String, Boolean>> privileges(String userOrToken) {
        return current.get().privileges(userOrToken, pluginPrivileges.get());
    }

    @Override
    public void change(Change change) throws AccessRefusedException, InterruptedException {
        try (var _ = files.lock(LOCK, PATIENCE, USERS)) {
            var present = present();
            var next = change.of(present);
            if (next != present) {
                if (grants.upgrading().getAsBoolean()) {
                    grants.record(); // before the change can add a candidate
                }
                forget(present, next);
                files.put(USERS, next.bytes());
            }
        } catch (TreeException e) {
            throw new AccessRefusedException(String.valueOf(e.getMessage()));
        }
    }

    /** Also of those who are new: what is there is of somebody else, who was taken out by hand. */
    private void forget(UserConfig before, UserConfig after)
            throws AccessRefusedException, TreeException, InterruptedException {
        new FactorStore(tree)
                .forget(
                        before.entries(Kind.USER).keySet(),
                        after.entries(Kind.USER).keySet());
        for (var user : different(
                before.entries(Kind.USER).keySet(), after.entries(Kind.USER).keySet())) {
            // ann@example.org, of a realm that does not exist, has the line name of ann@example.org@pve
            var other = user + "@pve";
            if (!after.entries(Kind.USER).containsKey(other)
                    || !passwords.name(other).equals(user)) {
                passwords.forget(user);
            }
        }
        for (var token : different(
                before.entries(Kind.TOKEN).keySet(), after.entries(Kind.TOKEN).keySet())) {
            grants.set(token, false);
            secrets.forget(token);
        }
    }

    /** Those that only one of both has. */
    private static Set<String> different(Set<String> before, Set<String> after) {
        var ids = new TreeSet<>(before);
        ids.addAll(after);
        ids.removeIf(id -> before.contains(id) && after.contains(id));
        return ids;
    }

    @Override
    public String renewSecret(String token) throws AccessRefusedException, InterruptedException {
        if (!current.get().tokens().containsKey(token)) {
            throw new AccessRefusedException("there is no token " + token);
        }
        var secret = UUID.randomUUID().toString();
        try (var _ = files.lock(LOCK, PATIENCE, Secrets.FILE)) {
            secrets.set(token, secret);
            return secret;
        } catch (TreeException e) {
            throw new AccessRefusedException(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public Set<String> rootTokens() {
        return grants.valid().stream().map(RootGrants.Grant::token).collect(Collectors.toSet());
    }

    @Override
    public void setRootAccess(String token, boolean granted) throws AccessRefusedException, InterruptedException {
        try (var _ = files.lock(LOCK, PATIENCE, RootGrants.FILE)) {
            if (granted && secrets.of(token).findAny().isEmpty()) {
                throw new AccessRefusedException(
                        "token " + token + " has no secret in " + Secrets.FILE + "; create it again");
            }
            grants.set(token, granted);
        } catch (TreeException e) {
            throw new AccessRefusedException(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public boolean acceptsPassword(String user) {
        return realms.isLocal(user);
    }

    @Override
    public boolean hasPassword(String user) {
        return realms.isLocal(user) && passwords.hasHash(user);
    }

    @Override
    public Optional<String> findPrivilegeBeyond(Caller caller, UserConfig config, String user) {
        return caller.isRoot() ? Optional.empty() : delegation(caller, config).privilegeBeyond(user);
    }

    @Override
    public Optional<String> findTakeover(Caller caller, Collection<String> usersAndTokens) {
        return caller.isRoot()
                ? Optional.empty()
                : delegation(caller, present()).takeover(usersAndTokens);
    }

    @Override
    public Optional<String> findEscalation(Caller caller, UserConfig before, UserConfig after) {
        return caller.isRoot() ? Optional.empty() : delegation(caller, before).escalation(current.indexOf(after));
    }

    private Delegation delegation(Caller caller, UserConfig before) {
        return new Delegation(caller.getName(), current.indexOf(before), rootTokens(), pluginPrivileges.get());
    }
}
