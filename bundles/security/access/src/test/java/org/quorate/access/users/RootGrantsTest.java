package org.quorate.access.users;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.access.UserConfig;
import org.quorate.access.files.TreeFiles;
import org.quorate.plugin.kit.MemoryTree;
import org.quorate.status.NodeRelease;
import org.quorate.support.UpgradeMark;

class RootGrantsTest {
    private static final String USERS = """
            user:ann@pve:1:0::::::
            token:root@pam!all:0:0::
            token:root@pam!bare:0:1::
            token:ann@pve!terraform:0:0::
            role:Terraform:Permissions.Modify:
            acl:1:/:ann@pve:Terraform:
            """;
    private static final String SECRETS = "root@pam!all s\nroot@pam!bare s\nann@pve!terraform s\n";

    private final MemoryTree tree = new MemoryTree();
    private final Map<String, String> files = tree.texts();
    private final UserDirectory users = new UserDirectory(tree);
    private final AccountFiles accounts = new AccountFiles(tree);

    @TempDir
    private Path directory = Path.of("");

    @BeforeEach
    void writeAccounts() {
        files.put("user.cfg", USERS);
        files.put(Secrets.FILE, SECRETS);
    }

    private TokenUpgrade node(boolean oldHome, String peerVersion) throws IOException {
        var mark = new UpgradeMark(Files.createTempDirectory(directory, "state"));
        if (!oldHome) {
            mark.set();
        }
        return new TokenUpgrade(
                tree,
                new CurrentAccounts(tree),
                mark,
                () -> List.of(
                        new NodeRelease(2, "n2", true, Optional.of(peerVersion).filter(text -> !text.isEmpty()))));
    }

    @Test
    void rootAccessNeedsThePrivilegeAndTheGrant() throws Exception {
        for (var token : List.of("root@pam!all", "root@pam!bare", "ann@pve!terraform")) {
            var before = users.ofToken(token + "=s");
            assertThat(before.isRootEquivalent()).isFalse();
            assertThat(before.may("Permissions.Modify", "//")).isFalse();
            assertThat(before.may("Permissions.Modify", "/vms")).isEqualTo(!token.endsWith("bare"));
            accounts.setRootAccess(token, true);
            var granted = users.revalidate(before);
            assertThat(granted.isRootEquivalent()).isEqualTo(!token.endsWith("bare"));
            assertThat(granted.isRoot()).isEqualTo(token.endsWith("all"));
            accounts.setRootAccess(token, false);
            assertThat(users.revalidate(granted).isRootEquivalent()).isFalse();
        }
        assertThat(files).containsEntry("user.cfg", USERS).containsEntry(Secrets.FILE, SECRETS);
    }

    @ParameterizedTest
    @CsvSource({"true,''", "true,0.3.0", "false,0.2.0"})
    void anUpgradeGrantsOnce(boolean oldHome, String peer) throws Exception {
        var first = node(oldHome, peer);
        assertThat(first.grants().has("root@pam!all", "s"))
                .as("before the file can be written")
                .isTrue();
        assertThat(first.settle()).isTrue();
        assertThat(accounts.rootTokens()).containsOnly("root@pam!all", "ann@pve!terraform");

        // A node of the old release creates one token again, and widens another.
        files.put(Secrets.FILE, SECRETS.replace("all s", "all new"));
        files.put("user.cfg", USERS.replace("bare:0:1", "bare:0:0"));
        node(true, peer).settle();
        assertThat(accounts.rootTokens()).containsOnly("ann@pve!terraform");
        assertThat(users.ofToken("root@pam!all=new").isRootEquivalent()).isFalse();

        var doctor = new RootGrantsCheck(first);
        assertThat(doctor.check()).singleElement().asString().contains("token set ann@pve terraform");
        accounts.setRootAccess("ann@pve!terraform", true);
        assertThat(doctor.check()).isEmpty();
    }

    @Test
    void aChangeDuringTheUpgradeAndALostFileGrantNothing() throws Exception {
        var upgrade = node(true, "0.3.0");
        new AccountFiles(tree, Set::of, upgrade.grants())
                .change(_ -> UserConfig.parse(USERS.replace("bare:0:1", "bare:0:0")));
        upgrade.settle();
        assertThat(accounts.rootTokens()).containsOnly("root@pam!all", "ann@pve!terraform");
        new TreeFiles(tree).delete(RootGrants.FILE);
        upgrade.settle();
        assertThat(upgrade.grants().valid()).isEmpty();
    }

    @Test
    void importedTokensGetNothingEvenIfAnOldNodeJoins() throws Exception {
        assertThat(node(false, "").settle()).as("a node may run 0.1.0").isFalse();
        assertThat(node(false, "0.3.0").settle()).isTrue();
        node(true, "0.2.0").settle();
        assertThat(accounts.rootTokens()).isEmpty();
    }

    @Test
    void anEditedFileIsReadAndRevoked() throws Exception {
        accounts.setRootAccess("root@pam!all", true);
        files.put(
                RootGrants.FILE,
                "\uFEFF"
                        + files.getOrDefault(RootGrants.FILE, "")
                                .replace(" ", "\t")
                                .replace("\n", " # note\r\n ") + "ann@pve!terraform");
        assertThat(accounts.rootTokens()).containsOnly("root@pam!all");
        assertThat(new RootGrantsCheck(node(false, "")).check())
                .singleElement()
                .asString()
                .contains("line 3");
        accounts.setRootAccess("root@pam!all", false);
        assertThat(accounts.rootTokens()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "acl:1:/:bob@pve:Terraform:",
                "group:admins:bob@pve::",
                "role:Own:Permissions.Modify:",
                "user:left@pve:1:0::::::",
                "acl:1:/:root@pam!bare:Terraform:",
                "acl:1:/:ann@pve:Administrator:",
                "acl:1:/storage:ann@pve:PVEDatastoreAdmin:",
                "acl:1:/:ann@pve:NoAccess:"
            })
    void aTokenWithoutTheGrantDoesNotDecideWhoIsRoot(String line) throws Exception {
        var before = USERS
                + "user:bob@pve:1:0::::::\nuser:eve@pve:1:0::::::\nacl:1:/:eve@pve:Own:\nacl:1:/:@admins,left@pve:Terraform:\n";
        var after = Permissions.of(before + line);
        var token = "ann@pve!terraform";
        var limited = new Delegation(token, Permissions.of(before), Set.of("root@pam!bare"));
        assertThat(limited.escalation(after)).get().asString().contains("root-access");
        assertThat(limited.escalation(Permissions.of(before + "acl:1:/:bob@pve:PVEVMAdmin:")))
                .isEmpty();
        assertThat(new Delegation(token, Permissions.of(before), Set.of(token)).escalation(after))
                .isEmpty();
    }
}
