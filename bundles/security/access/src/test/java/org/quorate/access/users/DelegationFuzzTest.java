package org.quorate.access.users;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.Caller;
import org.quorate.access.RootCaller;
import org.quorate.access.UserConfig;
import org.quorate.access.UserConfig.Kind;
import org.quorate.access.files.TreeFiles;
import org.quorate.plugin.kit.MemoryTree;
import org.quorate.pve.edit.UserConfigChanges;
import org.quorate.spi.operation.OperationException;

/**
 * Sends random requests of random callers to random configurations. The invariants compare the files, and the privileges of every account on
 * every path; they use nothing of {@link Delegation}.
 */
class DelegationFuzzTest {
    private static final int SEEDS = Boolean.getBoolean("quorate.long") ? 5000 : 200;
    private static final int REQUESTS = 40;
    private static final String GRANT = "Permissions.Modify";
    private static final List<String> ACCOUNTS = Stream.concat(
                    RandomAccounts.USERS.stream(), RandomAccounts.TOKENS.stream())
            .toList();
    private static final List<String> PATHS = Stream.concat(
                    RandomAccounts.ACL_PATHS.stream()
                            .flatMap(path -> Stream.of(path, (path + "/x").replace("//", "/"))),
                    Stream.of("/vms/102"))
            .toList();

    private final MemoryTree tree = new MemoryTree();
    private final AccountFiles accounts = new AccountFiles(tree);
    private final UserDirectory users = new UserDirectory(tree);
    private final AccessRoutes routes = new AccessRoutes(tree, accounts, users);

    private record State(Map<String, String> files, Permissions acl, Set<String> granted) {
        /** Returns the lines that decide whether and how an account logs in. */
        Set<String> login(String account) {
            return files.values().stream()
                    .flatMap(String::lines)
                    .filter(line -> line.startsWith("user:" + account + ":")
                            || line.startsWith("token:" + account + ":")
                            || line.startsWith(account + " "))
                    .filter(line -> !line.equals("user:root@pam:1:0::::::")) // the same as no line
                    .collect(Collectors.toSet());
        }

        Set<String> loginWithTokens(String user) {
            return ACCOUNTS.stream()
                    .filter(account -> UserConfig.userOf(account).equals(user))
                    .flatMap(account -> login(account).stream())
                    .collect(Collectors.toSet());
        }

        boolean isRootEquivalent(String account) {
            return acl.holds(account, GRANT, "/") && (!account.contains("!") || granted.contains(account));
        }

        boolean mayHandOut(String caller, String privilege, String path) {
            return acl.holds(caller, privilege, path)
                    || PATHS.stream()
                            .filter(above -> above.equals("/") || (path + "/").startsWith(above + "/"))
                            .anyMatch(above -> acl.holds(caller, GRANT, above))
                    || (path.startsWith("/access/groups/") && acl.holds(caller, GRANT, "/access/groups"));
        }
    }

    private State state() {
        return new State(Map.copyOf(tree.texts()), Permissions.of(tree.text("user.cfg")), accounts.rootTokens());
    }

    @Test
    void noSequenceOfRequestsReachesBeyondItsCallers() throws Exception {
        var accepted = new TreeMap<String, Integer>();
        for (int seed = 0; seed < SEEDS; seed++) {
            var random = new RandomAccounts(new Random(seed));
            install(random);
            for (int step = 0; step < REQUESTS; step++) {
                var caller = anyCaller(random, step % 2 == 1);
                if (caller.isRoot()) {
                    continue;
                }
                var before = state();
                var pool = random.any(RandomAccounts.POOLS);
                var members = random.poolMembers();
                var request = step % 8 == 0 ? "PUT pools/" + pool + " " + new TreeMap<>(members) : random.request();
                var context = "seed " + seed + ": " + caller.getName() + ": " + request + "\n" + tree.text("user.cfg")
                        + "granted: " + before.granted();
                try {
                    if (step % 8 == 0) {
                        UserConfigChanges.apply(accounts, caller, file -> file.with(Kind.POOL, pool, members));
                    } else {
                        routes.call(caller, request);
                    }
                } catch (OperationException e) {
                    assertThat(e.kind()).as(context).isNotEqualTo(OperationException.Kind.FAILED);
                    assertThat(Map.copyOf(tree.texts())).as(context).isEqualTo(before.files());
                    continue;
                }
                assertThat(violations(caller.getName(), before, state()))
                        .as(context)
                        .isEmpty();
                accepted.merge(request.replaceAll("^(\\w+ [a-z]+)(?:\\S*(/token))?.*", "$1$2"), 1, Integer::sum);
            }
        }
        assertThat(accepted)
                .as("every kind of change is also accepted")
                .hasSize(13)
                .allSatisfy((_, count) -> assertThat(count).isGreaterThan(10));
    }

    private void install(RandomAccounts random) throws Exception {
        tree.files().clear();
        tree.texts().put("user.cfg", random.file());
        for (var token : accounts.present().entries(Kind.TOKEN).keySet()) {
            accounts.renewSecret(token);
            accounts.setRootAccess(token, random.random().nextInt(4) == 0);
        }
    }

    /** Most requests of arbitrary callers are refused early, so every second one comes from a caller that manages users. */
    private Caller anyCaller(RandomAccounts random, boolean manager) {
        var secrets = new Secrets(new TreeFiles(tree));
        for (int attempt = 0; attempt < 20; attempt++) {
            var id = random.any(ACCOUNTS);
            try {
                var caller = id.contains("!")
                        ? users.ofToken(id + "=" + secrets.of(id).findAny().orElse(""))
                        : users.ofUser(id);
                if (!caller.isRoot() && (!manager || caller.may("User.Modify", "/access/groups"))) {
                    return caller;
                }
            } catch (AccessRefusedException _) {
                // the account does not exist or is disabled
            }
        }
        return new RootCaller();
    }

    private static List<String> violations(String caller, State before, State after) {
        var found = new ArrayList<String>();
        for (var account : ACCOUNTS) {
            boolean own = UserConfig.userOf(account).equals(UserConfig.userOf(caller));
            boolean loginChanged = own
                    ? !before.login(account).equals(after.login(account))
                    : !before.loginWithTokens(UserConfig.userOf(account))
                            .equals(after.loginWithTokens(UserConfig.userOf(account)));
            for (var path : PATHS) {
                var old = before.acl().held(account, path);
                var next = after.acl().held(account, path);
                for (var privilege : RandomAccounts.PRIVILEGES) {
                    boolean had = old.test(privilege);
                    boolean has = next.test(privilege);
                    boolean administrative = !privilege.startsWith("VM.") && !privilege.startsWith("Datastore.");
                    boolean changed = (administrative && (had != has || (had && loginChanged))) || (own && has && !had);
                    if (changed && hasEffect(privilege, path) && !before.mayHandOut(caller, privilege, path)) {
                        found.add(account + ": " + privilege + " on " + path);
                    }
                    boolean limited = caller.contains("!") && !before.isRootEquivalent(caller);
                    if (limited && had && !has && before.isRootEquivalent(account)) {
                        found.add(account + ": demoted on " + path);
                    }
                }
            }
            if (caller.contains("!") && !before.isRootEquivalent(caller)) {
                boolean guarded = before.isRootEquivalent(account)
                        || (before.granted().contains(account) && !account.equals(caller));
                if (before.isRootEquivalent(account) != after.isRootEquivalent(account)
                        || (guarded && !before.login(account).equals(after.login(account)))
                        || (before.isRootEquivalent(account) && loginChanged)) {
                    found.add(account + ": root access");
                }
            }
        }
        var newGrants = new TreeSet<>(after.granted());
        newGrants.removeAll(before.granted());
        if (caller.contains("!") || !before.isRootEquivalent(caller)) {
            found.addAll(newGrants);
        }
        return found;
    }

    private static boolean hasEffect(String privilege, String path) {
        return privilege.equals(GRANT)
                || ((!path.startsWith("/vms/") || privilege.startsWith("VM."))
                        && (!path.startsWith("/storage/") || privilege.startsWith("Datastore.")));
    }
}
