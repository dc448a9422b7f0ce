package org.quorate.access.users;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.access.files.TreeFiles;
import org.quorate.plugin.kit.MemoryTree;
import org.quorate.spi.files.FileProblem;

class AccountFileCheckTest {
    private static final String HASH = "$5$abcdefgh$AVKsPBNtNFkXXKvvkrPMobKUZbm0i7P2XfVbwGW9BS/";
    private static final String USERS = SiteAccountsTest.SITE + """

            # a comment
            token:adm@pve!t:0:1::
            group:ops:adm@pve::
            role:Own:Sys.Audit,Greeting.Read:
            acl:0:/greetings:@ops,adm@pve!t:Own:
            """;
    private static final String SHADOW = "# a comment\nann:" + HASH + ":\ndir@corp:!:\n";
    private static final String TOKENS = "a@b.org@pve!t 1234\n\n";

    private static List<FileProblem> check(String path, String text) {
        return new AccountFileCheck(Set.of()).check(path, text.getBytes(UTF_8));
    }

    private static void assertReported(String path, String valid, String line, String message) {
        assertThat(check(path, valid + line.replace('~', '\u00A0')))
                .singleElement()
                .satisfies(problem -> {
                    assertThat(problem.line()).isEqualTo(valid.lines().count() + 1);
                    assertThat(problem.message()).contains(message).doesNotContain("SECRET");
                });
    }

    @Test
    void declaredPrivilegesAndTheirPathAreKnownAndMisspellingsAreReported() {
        var file = "role:San:VM.Mirror,San.Audit,San.Modfy,Other.Thing:\nacl:1:/san/a:root@pam:San:\n";
        assertThat(new AccountFileCheck(Set.of("VM.Mirror", "San.Audit", "San.Modify"))
                        .check("user.cfg", file.getBytes(UTF_8)))
                .singleElement()
                .asString()
                .contains("'San.Modfy' is unknown", "San.Modify");
    }

    @Test
    void validFilesHaveNoProblemsHoweverTheyAreSaved() {
        for (var file : List.of(
                List.of("user.cfg", USERS), List.of("priv/shadow.cfg", SHADOW), List.of("priv/token.cfg", TOKENS))) {
            var text = file.getLast();
            for (var variant : List.of(
                    text,
                    "\uFEFF" + text.replace("\n", "\r\n"),
                    text.replace("\n", "\t\n").strip())) {
                assertThat(check(file.getFirst(), variant)).isEmpty();
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            SECRET                                   | the line is ignored
            User:b@pve:1:0:::::SECRET:               | did you mean user?
            ~user:b@pve:1:0::::::                    | U+00A0 (no-break space)
            user:bob:1:0::::::                       | write NAME@REALM
            user:b@pve:yes:0::::::                   | 'b@pve' is disabled
            user:b@pve:1:2027-01-01::::::            | has expired
            user:b@pve:1:0::::a:b:SECRET:            | after field 9 is ignored
            user:adm@pve:1:0::::::                   | line 4 is ignored
            token:none@pve!t:0:1::                   | user 'none@pve' does not exist
            token:adm@pve!u SECRET:0:1::             | USER@REALM!NAME
            token:adm@pve!u:0:no::                   | privsep must be 0 or 1
            group:g:Adm@pve::                        | did you mean adm@pve?
            group:a b:::                             | must consist of letters
            role:R:VM.audit:                         | did you mean VM.Audit?
            role:R:Sy.Audit:                         | did you mean Sys.Audit?
            role:R:VM.Teleport:                      | 'VM.Teleport' is unknown
            role:PVEAdmin:VM.Audit:                  | this definition is ignored
            role:PVEVMAdmin:VM.Audit:                | replaces the built-in role
            pool:a/b/c/d::::                         | is ignored
            pool:a/b::::                             | has no parent
            pool:db::100::                           | belongs to pool 'web'
            pool:db::vm1::                           | a guest ID is a number
            pool:db:::101:                           | a storage name
            acl:1:/:adm@pve                          | write acl:PROPAGATE
            acl:true:/:adm@pve:Own:                  | does not apply below
            acl:1:vms:adm@pve:Own:                   | absolute path
            acl:1:/vms/*:adm@pve:Own:                | without wildcards
            acl:1:/vms/100-110:adm@pve:Own:          | matches no guest
            acl:1:/pools/web:adm@pve:Own:            | did you mean pool?
            acl:1:/pool/Web:adm@pve:Own:             | did you mean web?
            acl:1:/:ops:Own:                         | user 'ops' does not exist
            acl:1:/:@none:Own:                       | group 'none' does not exist
            acl:1:/:adm@pve!none:Own:                | token 'adm@pve!none' does not exist
            acl:1:/:adm@pve:pveadmin:                | did you mean PVEAdmin?
            acl:1:/:adm@pve:NoAccess~:               | U+00A0
            """)
    void aBadLineOfUserCfgIsReportedAndVoidsNoOther(String line, String message) {
        assertReported("user.cfg", USERS, line, message);
        assertThat(Permissions.of(line + "\n" + USERS).holds("vmadm@pve", "VM.Audit", "/vms/100"))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            priv/shadow.cfg | SECRET                 | the line is ignored
            priv/shadow.cfg | ' bob:!:'              | without indentation
            priv/shadow.cfg | bob~:!:                | U+00A0
            priv/shadow.cfg | bob:SECRET:            | cannot log in
            priv/shadow.cfg | bob:$y$j9T$SECRET:     | cannot log in
            priv/shadow.cfg | ann:!:                 | line 2 has the same user
            priv/token.cfg  | b@pve!t=SECRET         | the line is ignored
            priv/token.cfg  | b@pve!t\tSECRET        | a space
            priv/token.cfg  | b@pve!t~SECRET         | U+00A0
            priv/token.cfg  | a@b.org@pve!t SECRET   | line 1 has the same token
            """)
    void aBadLineWithASecretIsReportedWithoutIt(String path, String line, String message) {
        assertReported(path, path.contains("shadow") ? SHADOW : TOKENS, line, message);
    }

    @Test
    void anEditOfSecretsKeepsAllOtherBytes() throws Exception {
        var memory = new MemoryTree();
        var mark = "\u00EF\u00BB\u00BF";
        memory.files()
                .put("f", (mark + "a:1:\r\n# J\u00F6rg\r\n\r\nba:2:\r\na:3:\r\nb:4:\r\nunknown").getBytes(ISO_8859_1));
        var files = new TreeFiles(memory);
        files.replaceLine("f", "a:", "a:5:");
        files.removeLine("f", "b:");
        assertThat(new String(memory.files().getOrDefault("f", new byte[0]), ISO_8859_1))
                .isEqualTo(mark + "# J\u00F6rg\r\n\r\nba:2:\r\nunknown\r\na:5:\r\n");
    }
}
