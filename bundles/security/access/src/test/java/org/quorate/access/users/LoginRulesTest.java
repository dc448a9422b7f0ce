package org.quorate.access.users;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.Realm;
import org.quorate.access.UserConfig.Kind;
import org.quorate.plugin.kit.MemoryTree;
import org.quorate.spi.access.RealmPasswords;

/** When a password is not sufficient, and when a session must end. */
class LoginRulesTest {
    private static final String ANN = "ann@pve";
    private static final String PASSWORD = "secret5";
    private static final String HASH = "$5$abcdefgh$AVKsPBNtNFkXXKvvkrPMobKUZbm0i7P2XfVbwGW9BS/";
    private static final String HERE = "127.0.0.1";

    private static final AtomicInteger SECONDS = new AtomicInteger();

    /** Shared, because generating the ticket key takes long. */
    private static final MemoryTree MEMORY = new MemoryTree(() -> Instant.ofEpochSecond(SECONDS.get()));

    private Instant now = Instant.ofEpochSecond(1_800_000_000);
    private final UserDirectory users = new UserDirectory(MEMORY, () -> now);

    @BeforeEach
    void setUp() {
        SECONDS.set((int) now.getEpochSecond());
        account("1:0:::::");
        put("priv/shadow.cfg", "ann:" + HASH + ":\n");
        put("priv/token.cfg", "ann@pve!t 5e1c\n");
        put("priv/tfa.cfg", "");
        put("domains.cfg", "");
    }

    private static void put(String path, String text) {
        MEMORY.files().put(path, text.getBytes(UTF_8));
    }

    private static void account(String fields) {
        put("user.cfg", "user:ann@pve:" + fields + ":\ntoken:ann@pve!t:0:0::\n");
    }

    private void assertOnlyTokensWorkAfter(Runnable change, String reason) throws Exception {
        var ticket = users.login(ANN, PASSWORD, HERE).text();
        var session = users.ofTicket(ticket);
        change.run();
        assertThatThrownBy(() -> users.login(ANN, PASSWORD, HERE)).hasMessageContaining(reason);
        assertThatThrownBy(() -> users.login(ANN, "wrong", HERE)).hasMessage("authentication failure");
        assertThatThrownBy(() -> users.login(ANN, ticket, HERE)).hasMessageContaining(reason);
        assertThatThrownBy(() -> users.ofTicket(ticket)).hasMessageContaining(reason);
        assertThatThrownBy(() -> users.revalidate(session)).hasMessageContaining(reason);
        assertThat(users.ofToken("ann@pve!t=5e1c").getName()).isEqualTo("ann@pve!t");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "pve: pve\n\ttfa type=oath\n",
                "pve: pve\n#\tcomment old\n\ttfa type=oath\n",
                "pve: pve\n\t# note\nstray line\n\ttfa type=oath",
                "\uFEFFpve:\tpve\t\r\n  tfa\ttype=yubico,id=1 \r\n",
            })
    void aRealmWithASecondFactorRefusesUsersWithoutOne(String realms) throws Exception {
        assertOnlyTokensWorkAfter(() -> put("domains.cfg", realms), "realm pve requires a second factor");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"users\":{\"ann@pve\":{\"totp\":[{\"id\":\"a\",\"enable\":false},{\"id\":\"b\"}]}}}",
                "\uFEFF{\"users\":{\"ann@pve\":{\"webauthn\":[{\"id\":\"a\"}]}}}",
                "{\"users\":{\"ann@pve\":{\"recovery\":{\"entries\":[\"00\"]}}}}",
                "# old format\r\nann@pve:oath:e30=\r\n",
            })
    void aUserWithoutAVerifiableFactorIsRefused(String factors) throws Exception {
        assertOnlyTokensWorkAfter(() -> put("priv/tfa.cfg", factors), "ann@pve has a second factor");
    }

    @ParameterizedTest
    @ValueSource(strings = {"x", "x!oath", "cccccccbdefg"})
    void soIsAUserWithKeys(String keys) throws Exception {
        assertOnlyTokensWorkAfter(() -> account("1:0:::::" + keys), "ann@pve has a second factor");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"users\":{\"ann@pve\":",
                "{\"users\":[]}",
                "[]",
                "{}{\"users\":{}}",
                "{\"users\":{},\"users\":{}}"
            })
    void aDamagedFileOfFactorsAdmitsNoPassword(String factors) throws Exception {
        assertOnlyTokensWorkAfter(() -> put("priv/tfa.cfg", factors), "priv/tfa.cfg is invalid");
    }

    @Test
    void disabledFactorsAndThoseOfOthersDoNotCount() throws Exception {
        account("1:0:::::x");
        put("domains.cfg", "pve: pve\n#\ttfa type=oath\n\npam: pam\n\ttfa type=oath\n");
        put("priv/tfa.cfg", """
                {"users": {"ann@pve": {"totp": [{"enable": false}], "totp-locked": true}, "bob@pve": {"totp": [{}]}}}
                """);
        assertThat(users.login(ANN, PASSWORD, HERE).user()).isEqualTo(ANN);
    }

    @Test
    @SuppressWarnings("deprecation") // the released method must keep working
    void aCommentDoesNotEndARealm() {
        var realms = Realm.all("ldap: corp\n\tbase_dn dc=a\n#\tserver1 old\n\tserver1 new\n\n\tport 1\n");
        assertThat(realms)
                .containsEntry("corp", new Realm("ldap", "corp", Map.of("base_dn", "dc=a", "server1", "new")));
    }

    @Test
    void aDirectoryUserHasNoLocalPassword() throws Exception {
        put("user.cfg", "user:bob@corp:1:0::::::\n");
        put("domains.cfg", "ldap: corp\n");
        users.addRealm((_, _, password) -> password.equals("of the directory"), Map.of(RealmPasswords.TYPE, "ldap"));
        assertThatThrownBy(() -> users.setPassword("bob@corp", PASSWORD)).hasMessageContaining("realm corp");
        put("priv/shadow.cfg", "bob@corp:" + HASH + ":\n"); // as release 0.1.0 allowed
        assertThatThrownBy(() -> users.login("bob@corp", PASSWORD, HERE)).hasMessage("authentication failure");
        assertThat(users.login("bob@corp", "of the directory", HERE).user()).isEqualTo("bob@corp");
        put("domains.cfg", "");
        assertThatThrownBy(() -> users.login("bob@corp", PASSWORD, HERE)).hasMessage("authentication failure");
    }

    @Test
    void aNameWithAnAtSignSharesNoPassword() throws Exception {
        put("user.cfg", "user:root@pam@pve:1:0::::::\nuser:ann@example.org@pve:1:0::::::\n");
        put("priv/shadow.cfg", "root@pam:" + HASH + ":\nann@example.org:" + HASH + ":\n");
        users.setPassword("root@pam@pve", "another");
        assertThatThrownBy(() -> users.login("root@pam", "another", HERE)).hasMessage("authentication failure");
        assertThatThrownBy(() -> users.login("root@pam@pve", PASSWORD, HERE)).hasMessage("authentication failure");
        new AccountFiles(MEMORY).change(file -> file.with(Kind.USER, "ann@example.org", Map.of("enable", "1")));
        assertThatThrownBy(() -> users.login("ann@example.org", PASSWORD, HERE)).hasMessage("authentication failure");
        assertThat(users.login("ann@example.org@pve", PASSWORD, HERE).user()).isEqualTo("ann@example.org@pve");
    }

    @Test
    void aSessionEndsWithItsAccountOrSecret() throws Exception {
        var user = users.ofTicket(users.login(ANN, PASSWORD, HERE).text());
        var token = users.ofToken("ann@pve!t=5e1c");
        assertThat(users.revalidate(token).getName()).isEqualTo("ann@pve!t");
        put("priv/token.cfg", "ann@pve!t new\n");
        assertThatThrownBy(() -> users.revalidate(token)).hasMessage("invalid token");
        account("1:" + (now.getEpochSecond() + 1));
        assertThat(users.revalidate(user).getName()).isEqualTo(ANN);
        now = now.plusSeconds(1);
        assertThatThrownBy(() -> users.revalidate(user)).isInstanceOf(AccessRefusedException.class);

        var root = users.ofUser("root@pam");
        put("user.cfg", "\uFEFFuser:root@pam:0:0::::::\r\n");
        assertThatThrownBy(() -> users.revalidate(root)).hasMessageContaining("root@pam is disabled");
        assertThatThrownBy(() -> users.ofUser("root@pam")).hasMessageContaining("root@pam is disabled");
    }
}
