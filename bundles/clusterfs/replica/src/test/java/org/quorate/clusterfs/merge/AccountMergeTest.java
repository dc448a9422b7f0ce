package org.quorate.clusterfs.merge;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AccountMergeTest {
    private static final String BASE = """
            user:ann@pve:1:0::::::
            user:eve@pve:1:0::::::
            token:ann@pve!ci:0:1::
            group:ops:ann@pve,eve@pve::
            role:Helper:VM.Audit,VM.Console:
            acl:1:/vms:ann@pve,eve@pve:Helper:
            """;

    private boolean conflict;

    private String merge(String path, @Nullable String base, String loser, String winner) {
        var result = AccountMerge.of(
                path, base == null ? null : base.getBytes(UTF_8), loser.getBytes(UTF_8), winner.getBytes(UTF_8));
        conflict = result.conflict();
        return new String(result.content(), UTF_8);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void revocationsOfEitherSideSurvive(boolean byLoser) {
        var revoked = """
                user:ann@pve:0:0::::::
                group:ops:::
                role:Helper:VM.Audit:
                """;
        var extended = BASE.replace("eve@pve:1:0:", "eve@pve:1:0:Eve")
                        .replace("eve@pve::", "eve@pve,bob@pve::")
                        .replace("VM.Console", "VM.Console,VM.Backup")
                + "user:bob@pve:1:0::::::\ntoken:eve@pve!new:0:0::\nacl:1:/:eve@pve:Administrator:\nacl:1:/:bob@pve:Helper:\n";

        var merged = byLoser ? merge("user.cfg", BASE, revoked, extended) : merge("user.cfg", BASE, extended, revoked);

        assertThat(merged.lines())
                .containsExactly(
                        "user:ann@pve:0:0::::::",
                        "user:bob@pve:1:0::::::",
                        "group:ops:bob@pve::",
                        "role:Helper:VM.Audit,VM.Backup:",
                        "acl:1:/:bob@pve:Helper:");
        assertThat(conflict).isFalse();
    }

    @Test
    void theStricterValueOfAFieldThatBothChangedApplies() {
        var merged = merge(
                "user.cfg",
                BASE,
                BASE.replace("ann@pve:1:0:", "ann@pve:1:100:Loser"),
                BASE.replace("ann@pve:1:0:", "ann@pve:1:200:Winner"));
        assertThat(merged).contains("user:ann@pve:1:100:Winner:");
        assertThat(conflict).isTrue();
    }

    @Test
    void withoutABaseOnlyCommonRecordsRemain() {
        var merged = merge(
                "user.cfg", null, BASE.replace("user:eve@pve:1:0::::::\n", ""), BASE + "user:bob@pve:1:0::::::\n");
        assertThat(merged).contains("user:ann@pve").doesNotContain("eve@pve", "bob@pve");
        assertThat(conflict).isTrue();
    }

    @Test
    void anotherLineEndingIsNoChange() {
        var winner = "# comment\nuser:bob@pve:1:0::::::\n" + BASE;
        assertThat(merge("user.cfg", BASE, "\uFEFF" + BASE.replace("\n", "\r\n"), winner))
                .isEqualTo(winner);
    }

    @Test
    void mergingAgainChangesNothing() {
        var loser = BASE.replace("token:ann@pve!ci:0:1::\n", "") + "pool:web::100::\n";
        var merged = merge("user.cfg", BASE, loser, BASE + "pool:db::101::\n");
        assertThat(merge("user.cfg", BASE, loser, merged)).isEqualTo(merged).contains("pool:web", "pool:db");
    }

    @Test
    void changedAndDeletedSecretsOfBothSidesApply() {
        assertThat(merge(
                        "priv/shadow.cfg",
                        "ann:a:\nbob:b:\neve:e:\n",
                        "ann:A:\r\nbob:b:\r\nnew:n:",
                        "ann:a:\nbob:B:\neve:E:\n"))
                .isEqualTo("ann:A:\nbob:B:\nnew:n:\n");
        assertThat(conflict).isFalse();
        assertThat(merge("priv/token.cfg", "a@pve!t old\n", "a@pve!t mine\n", "a@pve!t theirs\n"))
                .isEqualTo("a@pve!t theirs\n");
        assertThat(conflict).isTrue();
    }
}
