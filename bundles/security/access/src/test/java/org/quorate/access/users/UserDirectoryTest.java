package org.quorate.access.users;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.access.AccessRefusedException;
import org.quorate.plugin.kit.MemoryTree;
import org.quorate.spi.access.RealmException;
import org.quorate.spi.access.RealmPasswords;

class UserDirectoryTest {
    private static final String ROOT = "root@pam";
    private static final String SECRET = "correct horse";
    private static final String HERE = "127.0.0.1";

    private final AtomicInteger seconds = new AtomicInteger();
    private final MemoryTree memory = new MemoryTree(() -> Instant.ofEpochSecond(seconds.get()));
    private Instant now = Instant.ofEpochSecond(1_800_000_000);
    private final UserDirectory users = new UserDirectory(memory, () -> now);

    @BeforeEach
    void setUp() throws Exception {
        go(Duration.ZERO);
        users.setPassword(ROOT, SECRET);
    }

    private void go(Duration time) {
        now = now.plus(time);
        seconds.set((int) now.getEpochSecond());
    }

    private void put(String path, String text) {
        memory.files().put(path, text.getBytes(UTF_8));
    }

    @Test
    void aTicketIsGoodForTwoHoursAndCanBeRenewed() throws Exception {
        var ticket = users.login(ROOT, SECRET, HERE);
        assertThat(ticket.text()).startsWith("PVE:root@pam:6B49D200::");
        assertThat(users.ofTicket(ticket.text()).isRoot()).isTrue();
        assertThat(users.csrfToken(ticket.text())).isEqualTo(ticket.csrfToken());
        go(Duration.ofMinutes(119));
        var next = users.login(ROOT, ticket.text(), HERE);
        go(Duration.ofMinutes(2));
        assertThatThrownBy(() -> users.ofTicket(ticket.text())).isInstanceOf(AccessRefusedException.class);
        assertThat(users.ofTicket(next.text()).getName()).isEqualTo(ROOT);
    }

    /** It has a password here: whoever knows another one elsewhere does not come in as root. */
    @Test
    void whoHasNoPasswordInTheTreeIsAskedForInTheirRealm() throws Exception {
        put("user.cfg", "user:ann@company:1:0::::::\nuser:bob@gone:1:0::::::\n");
        put("domains.cfg", "test: company\n\tserver1 there\n");
        put("priv/realm/company.pw", "to search\n");
        var asked = new ArrayList<String>();
        RealmPasswords service = (realm, user, password) -> {
            asked.add(user + " " + realm.value("server1") + " " + realm.value(RealmPasswords.SECRET));
            if (password.equals("down")) {
                throw new RealmException("there: no route");
            }
            return password.equals("hers");
        };
        users.addRealm(service, Map.of(RealmPasswords.TYPE, new String[] {"test", "pam"}));
        assertThat(users.login("ann@company", "hers", HERE).user()).isEqualTo("ann@company");
        assertThatThrownBy(() -> users.login("ann@company", "his", HERE)).hasMessage("authentication failure");
        assertThatThrownBy(() -> users.login("ann@company", "down", HERE)).hasMessageContaining("realm company; see");
        assertThat(asked).hasSize(3).containsOnly("ann Optional[there] Optional[to search]");
        for (var other : List.of("bob@gone", "eve@company", ROOT)) {
            assertThatThrownBy(() -> users.login(other, "hers", HERE)).hasMessage("authentication failure");
        }
        put("priv/shadow.cfg", "ann@company:!:\n");
        assertThatThrownBy(() -> users.login("ann@company", "hers", HERE))
                .as("she is locked out")
                .hasMessage("authentication failure");
        put("priv/shadow.cfg", "");
        users.removeRealm(service);
        assertThatThrownBy(() -> users.login("ann@company", "hers", HERE)).hasMessage("authentication failure");
        assertThat(asked).hasSize(3);
    }

    @Test
    void aChangedTicketIsNone() throws Exception {
        var text = users.login(ROOT, SECRET, HERE).text();
        for (var changed : new String[] {
            "",
            text.replace("root", "toor"),
            text.replace("PVE:", "PBS:"),
            text.substring(0, text.length() - 4),
            text.replaceFirst("::.", "::"),
            text + "=",
            "PVE:root@pam:6B49D200::"
        }) {
            assertThatThrownBy(() -> users.ofTicket(changed)).as(changed).isInstanceOf(AccessRefusedException.class);
        }
    }

    @Test
    void theKeyIsReplacedEachDayAndItsTicketsStayGood() throws Exception {
        var ticket = users.login(ROOT, SECRET, HERE);
        byte[] key = memory.files().get("priv/authkey.key");
        go(Duration.ofMinutes(23 * 60 + 30));
        var late = users.login(ROOT, SECRET, HERE);
        assertThat(memory.files().get("priv/authkey.key")).isEqualTo(key);
        go(Duration.ofHours(1));
        users.login(ROOT, SECRET, HERE);
        assertThat(memory.files().get("priv/authkey.key")).isNotEqualTo(key);
        assertThat(users.ofTicket(late.text()).getName()).isEqualTo(ROOT);
        assertThatThrownBy(() -> users.ofTicket(ticket.text())).isInstanceOf(AccessRefusedException.class);
    }

    @Test
    void afterFiveFailuresFromOnePlaceItIsClosedForAMinute() throws Exception {
        for (int i = 0; i < 5; i++) {
            assertThatThrownBy(() -> users.login(ROOT, "wrong", HERE)).hasMessage("authentication failure");
        }
        assertThatThrownBy(() -> users.login(ROOT, SECRET, HERE)).hasMessageContaining("wait a minute");
        assertThat(users.login(ROOT, SECRET, "127.0.0.2").user()).isEqualTo(ROOT);
        go(Duration.ofMinutes(1));
        assertThat(users.login(ROOT, SECRET, HERE).user()).isEqualTo(ROOT);
    }

    private void fail(String user, String from) {
        assertThatThrownBy(() -> users.login(user, "wrong", from))
                .as(user + " " + from)
                .isInstanceOf(AccessRefusedException.class);
    }

    @Test
    void whoChangesTheAddressIsStoppedAndLocksNobodyOutWhoHasBeenThere() throws Exception {
        users.login(ROOT, SECRET, HERE);
        var again = new UserDirectory(memory, () -> now);
        for (int i = 0; i < 20; i++) {
            int host = i;
            assertThatThrownBy(() -> again.login(ROOT, "wrong", "192.0.2." + host))
                    .hasMessage("authentication failure");
        }
        assertThatThrownBy(() -> again.login(ROOT, SECRET, "192.0.2.99")).hasMessageContaining("wait a minute");
        assertThat(again.login(ROOT, SECRET, HERE).user())
                .as("also if the node was started again")
                .isEqualTo(ROOT);
        go(Duration.ofMinutes(1));
        assertThat(again.login(ROOT, SECRET, "192.0.2.99").user()).isEqualTo(ROOT);
    }

    @Test
    void whoChangesTheUserIsStoppedWhereverInItsNetworkItIs() throws Exception {
        var ticket = users.login(ROOT, SECRET, "2001:db8::1");
        for (int i = 0; i < 20; i++) {
            fail("u" + i + "@pve", "2001:db8::" + i);
        }
        put("user.cfg", "user:ann@pve:1:0:::::\n");
        users.setPassword("ann@pve", SECRET);
        assertThatThrownBy(() -> users.login("ann@pve", SECRET, "2001:db8::99")).hasMessageContaining("wait a minute");
        assertThat(users.login("ann@pve", SECRET, "2001:db8:1::1").user()).isEqualTo("ann@pve");
        assertThat(users.login(ROOT, SECRET, "2001:db8::99").user()).isEqualTo(ROOT);
        assertThat(users.login(ROOT, ticket.text(), "2001:db8::99").user()).isEqualTo(ROOT);
    }

    @Test
    void anOldTicketIsNoAttemptToComeIn() throws Exception {
        var ticket = users.login(ROOT, SECRET, HERE);
        go(Duration.ofHours(3));
        for (int i = 0; i < 6; i++) {
            assertThatThrownBy(() -> users.login(ROOT, ticket.text(), HERE)).hasMessage("authentication failure");
        }
        assertThat(users.login(ROOT, SECRET, HERE).user()).isEqualTo(ROOT);
    }

    @Test
    void passwordsOfProxmoxAreUnderstood() throws Exception {
        put("user.cfg", "user:ann@pve:1:0:::::\nuser:off@pve:0:0:::::\nuser:old@pve:1:1700000000:::::\n");
        // openssl passwd -5 -salt abcdefgh secret5; the same with -6
        put("priv/shadow.cfg", """
                ann:$5$abcdefgh$AVKsPBNtNFkXXKvvkrPMobKUZbm0i7P2XfVbwGW9BS/:
                off:$5$abcdefgh$AVKsPBNtNFkXXKvvkrPMobKUZbm0i7P2XfVbwGW9BS/:
                old:$5$abcdefgh$AVKsPBNtNFkXXKvvkrPMobKUZbm0i7P2XfVbwGW9BS/:
                root@pam:$6$abcdefgh$z7MED4Ol0j4xVtKsXwOPrLh45egofc/E2yjSn7Gur02okXXaclMNsmc1pePAU/gxeCuHnwdBu52Si9qFtJWk/1:
                """);
        assertThat(users.login("ann@pve", "secret5", HERE).user()).isEqualTo("ann@pve");
        assertThat(users.login(ROOT, "secret5", HERE).user()).isEqualTo(ROOT);
        for (var user : new String[] {"off@pve", "old@pve", "nobody@pve", "ann", "ann@pam", ""}) {
            assertThatThrownBy(() -> users.login(user, "secret5", HERE))
                    .as(user)
                    .hasMessage("authentication failure");
        }
    }

    @Test
    void aTokenNeedsItsSecret() throws Exception {
        put("user.cfg", "user:ann@pve:1:0:::::\ntoken:ann@pve!watch:0:1::\ntoken:ann@pve!old:1700000000:1::\n");
        put("priv/token.cfg", "ann@pve!watch 5e1c\nann@pve!old 5e1c\n");
        assertThat(users.ofToken("ann@pve!watch=5e1c").getName()).isEqualTo("ann@pve!watch");
        for (var token :
                new String[] {"ann@pve!watch=", "ann@pve!watch=5e1", "ann@pve!old=5e1c", "ann@pve=5e1c", "x"}) {
            assertThatThrownBy(() -> users.ofToken(token)).as(token).hasMessage("invalid token");
        }
    }

    @Test
    void whoIsNotThereGetsNoPassword() {
        assertThatThrownBy(() -> users.setPassword("ann@pve", SECRET)).hasMessageContaining("there is no user ann@pve");
        assertThatThrownBy(() -> users.setPassword(ROOT, "1234")).hasMessageContaining("5 to 128 bytes, not 4");
    }
}
