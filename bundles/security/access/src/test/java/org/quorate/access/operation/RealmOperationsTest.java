package org.quorate.access.operation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.access.Accounts;
import org.quorate.access.Caller;
import org.quorate.access.UserConfig;
import org.quorate.access.operation.Names.RealmId;
import org.quorate.pve.edit.DigestParameter;
import org.quorate.pve.edit.UpdateParameters;
import org.quorate.spi.operation.OpenParameters;
import org.quorate.spi.operation.OperationException;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.FileEdit;

class RealmOperationsTest {
    private static final String FILE = "domains.cfg";
    private static final String REALMS = "ad: corp\n\tserver1 dc\n\tdomain corp\n\tmode ldaps\n";
    private static final UpdateParameters PLAIN = new UpdateParameters(DigestParameter.ANY, null);
    private static final RealmOperations.Settings NEW_REALM = settings(Map.of("server1", "dc", "domain", "a"));
    private static final Caller DELEGATE = new Holder("Realm.Allocate");
    private static final Caller ADMINISTRATOR = new Holder("Permissions.Modify");

    private final Map<String, String> files = new HashMap<>(Map.of(FILE, REALMS, "priv/realm/corp.pw", "secret"));
    private String users = "";

    private final RealmOperations realms = new RealmOperations(
            fake(Accounts.class, (_, method, _) -> switch (method.getName()) {
                case "present" -> UserConfig.parse(users);
                case "hasPassword" -> true;
                default -> Optional.empty();
            }),
            fake(ClusterTree.class, (_, method, arguments) -> {
                var path = (String) arguments[0];
                var content = files.getOrDefault(path, "").getBytes(UTF_8);
                return switch (method.getName()) {
                    case "update" ->
                        files.put(path, new String(((FileEdit<?>) arguments[1]).apply(content), UTF_8)) != null;
                    case "has" -> files.containsKey(path);
                    case "delete" -> CompletableFuture.completedFuture(files.remove(path));
                    default -> content;
                };
            }));

    private record Holder(String privilege) implements Caller {
        @Override
        public String getName() {
            return "ann@pve";
        }

        @Override
        public boolean isRoot() {
            return false;
        }

        @Override
        public boolean may(String wanted, String path) {
            return wanted.equals(privilege);
        }
    }

    private static <T> T fake(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static RealmOperations.Settings settings(Map<String, String> options) {
        return new RealmOperations.Settings(Optional.empty(), new OpenParameters(options));
    }

    private void assertRefused(String reason, ThrowingCallable request) {
        assertThatThrownBy(request).isInstanceOf(OperationException.class).hasMessageContaining(reason);
        assertThat(files).containsEntry(FILE, REALMS);
    }

    @ParameterizedTest
    @CsvSource({"server1, other", "server2, other", "port, 1636", "mode, ldap", "mode, ''", "verify, 0"})
    void onlyAnAdministratorRedirectsAStoredPassword(String key, String value) throws InterruptedException {
        var change = settings(Map.of(key, value));
        assertRefused("priv/realm/corp.pw", () -> realms.change(DELEGATE, new RealmId("corp"), change, PLAIN));
        realms.change(ADMINISTRATOR, new RealmId("corp"), change, PLAIN);
        assertThat(files.get(FILE)).isNotEqualTo(REALMS);
    }

    @Test
    void aDelegateMovesARealmAfterDeletingItsPassword() throws InterruptedException {
        var harmless = settings(Map.of("comment", "Staff", "server1", "dc", "server2", ""));
        realms.change(DELEGATE, new RealmId("corp"), harmless, new UpdateParameters(DigestParameter.ANY, "password"));
        realms.change(DELEGATE, new RealmId("corp"), settings(Map.of("server1", "other")), PLAIN);
        assertThat(files).containsOnlyKeys(FILE);
        assertThat(files.get(FILE)).contains("Staff", "server1 other");
    }

    @Test
    void aDelegatesNewRealmDoesNotInheritAPassword() {
        files.put("priv/realm/old.pw", "secret");
        assertRefused("priv/realm/old.pw", () -> realms.add(DELEGATE, new RealmId("old"), "ad", NEW_REALM));
    }

    @Test
    void aRealmNameCannotInvalidateThePasswordOfAnotherRealmsUser() {
        users = "user:ann@example.org@pve:1:0::::::\nuser:bob@corp@pve:1:0::::::\n";
        assertRefused(
                "ann@example.org@pve", () -> realms.add(ADMINISTRATOR, new RealmId("example.org"), "ad", NEW_REALM));
        assertRefused("bob@corp@pve", () -> realms.remove(ADMINISTRATOR, new RealmId("corp"), DigestParameter.ANY));
    }
}
