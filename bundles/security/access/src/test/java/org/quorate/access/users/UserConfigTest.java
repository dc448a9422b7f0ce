package org.quorate.access.users;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.quorate.access.UserConfig;
import org.quorate.access.UserConfig.Kind;
import org.quorate.access.UserConfig.Rule;

class UserConfigTest {
    private static final String TEXT = """
            user:ann@pve:1:0:Ann::ann@example.org:of the night shift%3A 2nd::
            user:bob@pve:1:0:::::
            token:ann@pve!watch:0:1::

            group:ops:ann@pve,bob@pve:those who are called:
            group:all:ann@pve::
            pool:web:::100:
            role:Watcher:Sys.Audit:
            acl:1:/:@ops,ann@pve:PVEAuditor,Watcher:
            acl:0:/nodes/n1:ann@pve!watch:Watcher:
            """;
    private static final UserConfig FILE = UserConfig.parse(TEXT);

    @Test
    void whatIsNotChangedStaysAsItIsWritten() {
        assertThat(FILE.text()).isEqualTo(TEXT);
        assertThat(FILE.with(Kind.ROLE, "Watcher", Map.of("privs", "Sys.Audit,Sys.Syslog"))
                        .text())
                .isEqualTo(TEXT.replace("Watcher:Sys.Audit:", "Watcher:Sys.Audit,Sys.Syslog:"));
    }

    @Test
    void anyTextCanBeInAFieldAndEndsNeitherFieldNorLine() {
        assertThat(FILE.entries(Kind.USER).get("ann@pve")).containsEntry("comment", "of the night shift: 2nd");
        var comment = "50 % + more:\nuser:eve@pve:1:0:::::\nä";
        var next = FILE.with(Kind.USER, "bob@pve", Map.of("enable", "1", "comment", comment));
        assertThat(next.text()).hasLineCount(TEXT.lines().toList().size());
        var read = UserConfig.parse(next.text()).entries(Kind.USER);
        assertThat(read.get("bob@pve")).containsEntry("comment", comment);
        assertThat(read).containsOnlyKeys("ann@pve", "bob@pve", "root@pam");
    }

    @Test
    void whoGoesTakesTokensRulesAndMembershipsAlong() {
        assertThat(FILE.without(Kind.USER, "ann@pve").text()).isEqualTo("""
                user:bob@pve:1:0:::::

                group:ops:bob@pve:those who are called:
                group:all:::
                pool:web:::100:
                role:Watcher:Sys.Audit:
                acl:1:/:@ops:PVEAuditor:
                acl:1:/:@ops:Watcher:
                """);
        assertThat(FILE.without(Kind.GROUP, "ops").rules())
                .noneMatch(rule -> rule.subject().equals("@ops"));
        assertThat(FILE.without(Kind.ROLE, "Watcher").rules())
                .containsExactly(
                        new Rule(true, "/", "@ops", "PVEAuditor"), new Rule(true, "/", "ann@pve", "PVEAuditor"));
    }

    @Test
    void aRuleIsThereOnceHoweverFarItGoes() {
        var rule = new Rule(false, "/", "ann@pve", "Watcher");
        var next = FILE.with(rule);
        assertThat(next.rules()).hasSize(FILE.rules().size()).contains(rule);
        assertThat(next.without(new Rule(true, "/", "ann@pve", "Watcher")).rules())
                .hasSize(FILE.rules().size() - 1)
                .doesNotContain(rule);
    }

    @Test
    void anEditKeepsAllOtherBytes() {
        var raw =
                "\u00EF\u00BB\u00BF# M\u00FCller\r\n\tuser:a@pve:1:0:J\u00F6rg:::::more:\r\nunknown \n\r\nuser:b@pve:1";
        var file = UserConfig.parse(raw.getBytes(ISO_8859_1));
        var fields = new HashMap<>(file.entries(Kind.USER).getOrDefault("a@pve", Map.of()));
        fields.put("enable", "0");
        assertThat(new String(
                        file.with(Kind.USER, "a@pve", fields)
                                .with(Kind.GROUP, "g", Map.of())
                                .bytes(),
                        ISO_8859_1))
                .isEqualTo(raw.replace("a@pve:1", "a@pve:0") + "\r\ngroup:g:::\r\n");
    }

    @Test
    void eachEntryIsWrittenBelowThoseThatItNames() {
        var file = UserConfig.parse("""
                # header
                acl:1:/:a@pve!t:R:
                role:R:Sys.Audit:
                token:a@pve!t:0:1::
                pool:p::::
                # on call
                group:g:a@pve,b@pve::
                user:a@pve:1:
                user:a@pve:0:
                """);
        assertThat(file.with(Kind.USER, "b@pve", Map.of()).text()).isEqualTo("""
                # header
                user:a@pve:1:
                user:a@pve:0:
                token:a@pve!t:0:1::
                user:b@pve::::::::
                # on call
                group:g:a@pve,b@pve::
                pool:p::::
                role:R:Sys.Audit:
                acl:1:/:a@pve!t:R:
                """);
    }

    @Test
    void aDeletedPoolLosesItsAclEntries() {
        var next = FILE.with(new Rule(true, "/pool/web", "bob@pve", "Watcher")).without(Kind.POOL, "web");
        assertThat(next.text()).isEqualTo(TEXT.replace("pool:web:::100:\n", ""));
    }

    @Test
    void aUserIsInJustTheGivenGroups() {
        var groups = FILE.inGroups("bob@pve", Set.of("all", "no such group")).entries(Kind.GROUP);
        assertThat(groups.get("ops")).containsEntry("users", "ann@pve");
        assertThat(groups.get("all")).containsEntry("users", "ann@pve,bob@pve");
    }
}
