package org.quorate.access.users;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.access.Ticket;
import org.quorate.access.files.Pem;
import org.quorate.node.lifecycle.NodeLifecycle;
import org.quorate.plugin.kit.MemoryTree;

/** Logins below Proxmox VE, compared with the output of OpenSSL in the resource directory {@code proxmox}. */
class BelowProxmoxTest {

    private static final String HASH = "$5$abcdefgh$AVKsPBNtNFkXXKvvkrPMobKUZbm0i7P2XfVbwGW9BS/";

    private final MemoryTree memory = new MemoryTree();
    private Instant now = Instant.ofEpochSecond(0x6B49D200);
    private final UserDirectory defaultNode = new UserDirectory(memory, () -> now);
    private UserDirectory node;
    private String ticket;
    private String token;

    @BeforeEach
    void setUp() throws IOException {
        NodeLifecycle.current().setMode(NodeLifecycle.Mode.PROXMOX);
        node = new UserDirectory(memory, () -> now);
        ticket = resource("ticket").strip();
        token = resource("token").strip();
        put("user.cfg", "user:ann@pve:1:0::::::\nuser:bob@pve:1:0::::::\n");
        put("priv/shadow.cfg", "ann:" + HASH + ":\nbob:" + HASH + ":\nroot@pam:" + HASH + ":\n");
        put("pve-www.key", resource("pkcs1.key"));
        installKey("pkcs8");
    }

    @AfterEach
    void tearDown() {
        NodeLifecycle.begin();
    }

    private static String resource(String name) throws IOException {
        try (var in = Objects.requireNonNull(BelowProxmoxTest.class.getResourceAsStream("proxmox/" + name))) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    private void put(String path, String text) {
        memory.files().put(path, text.getBytes(UTF_8));
    }

    private void installKey(String form) throws IOException {
        put("priv/authkey.key", resource(form + ".key"));
        put("authkey.pub", resource(form + ".pub"));
    }

    private Ticket login(String user) throws Exception {
        return node.login(user, "secret5", "127.0.0.1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"pkcs1", "pkcs8"})
    void aLoginMatchesOpenSslAndWritesNothingAlthoughTheKeyIsOld(String form) throws Exception {
        installKey(form);
        var before = Map.copyOf(memory.texts());
        assertThat(login("ann@pve")).isEqualTo(new Ticket("ann@pve", ticket, token));
        assertThat(node.ofTicket(ticket).getName()).isEqualTo("ann@pve");
        assertThat(memory.texts()).isEqualTo(before);
    }

    @Test
    void aTicketOutlastsOneRotation() throws Exception {
        put(
                "authkey.pub",
                Pem.encode(Pem.PUBLIC_KEY, TicketKeys.generate().getPublic().getEncoded()));
        assertThatThrownBy(() -> node.ofTicket(ticket)).hasMessage("invalid ticket");
        put("authkey.pub.old", resource("pkcs8.pub"));
        assertThat(node.ofTicket(ticket).getName()).isEqualTo("ann@pve");
    }

    @Test
    void aTokenIsValidWithEachTicketOfItsUserForTwoHours() throws Exception {
        now = now.plus(Tickets.VALIDITY);
        var later = login("ann@pve").text();
        assertThat(node.isCsrfToken(later, token)).isTrue();
        assertThat(node.isCsrfToken(later, "")).isFalse();
        assertThat(node.isCsrfToken(later, token.replace("D200:", "D201:"))).isFalse();
        assertThat(node.isCsrfToken(login("bob@pve").text(), token)).isFalse();
        now = now.plusSeconds(1);
        assertThat(node.isCsrfToken(later, token)).isFalse();
    }

    @Test
    void onlyTheDefaultFormatIsAcceptedEverywhere() throws Exception {
        var other = defaultNode.login("ann@pve", "secret5", "127.0.0.1");
        assertThat(node.ofTicket(other.text()).getName()).isEqualTo("ann@pve");
        assertThat(node.isCsrfToken(other.text(), other.csrfToken())).isTrue();
        assertThatThrownBy(() -> defaultNode.ofTicket(ticket)).hasMessage("invalid ticket");
        assertThat(defaultNode.isCsrfToken(other.text(), token)).isFalse();
    }

    @Test
    void missingKeysAreNotCreated() throws Exception {
        memory.files().remove("pve-www.key");
        assertThat(node.isCsrfToken(ticket, login("ann@pve").csrfToken())).isTrue();
        memory.files().remove("priv/authkey.key");
        assertThatThrownBy(() -> login("ann@pve")).hasMessageContaining("Proxmox VE's 'pvecm updatecerts'");
        assertThat(memory.files()).doesNotContainKeys("pve-www.key", "priv/authkey.key");
    }

    @Test
    void aMachineAccountHasNoStoredPassword() {
        assertThatThrownBy(() -> login("root@pam")).hasMessage("authentication failure");
        assertThatThrownBy(() -> node.setPassword("root@pam", "another")).hasMessageContaining("'passwd'");
    }
}
