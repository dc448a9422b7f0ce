package org.quorate.access.users;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.access.LocalCredentials;
import org.quorate.plugin.kit.MemoryTree;

class SignedCredentialsTest {
    private final MemoryTree memory = new MemoryTree();
    private Instant now = Instant.ofEpochSecond(1000);
    private final SignedCredentials issuer = new SignedCredentials(new TicketKeys(memory), () -> now);
    private final SignedCredentials otherNode = new SignedCredentials(new TicketKeys(memory), () -> now);

    @Test
    void aCredentialIsValidOnAllNodesForItsScopeAndTime() throws Exception {
        var read = issuer.issue(false);
        assertThat(otherNode.verify(read, false).getName()).isEqualTo("root@pam");
        assertThat(otherNode.verify(issuer.issue(true), true).isRoot()).isTrue();
        assertThatThrownBy(() -> issuer.verify(read, true)).hasMessageContaining("only reading");
        for (var invalid : List.of(
                read.replace("read:", "write:"),
                read.replace(":1000:", ":1001:"),
                LocalCredentials.PREFIX + "read:1000:A",
                "")) {
            assertThatThrownBy(() -> issuer.verify(invalid, false)).hasMessage("invalid local credential");
        }
        now = now.plusSeconds(301);
        assertThatThrownBy(() -> issuer.verify(read, false)).hasMessageContaining("expired");
    }

    @Test
    void withoutAUsableTicketKeyOnlyTheIssuerAcceptsIt() throws Exception {
        memory.files().put("priv/authkey.key", "damaged".getBytes(UTF_8));
        var credential = issuer.issue(true);
        assertThat(issuer.verify(credential, true).isRoot()).isTrue();
        assertThatThrownBy(() -> otherNode.verify(credential, true)).hasMessage("invalid local credential");
    }
}
