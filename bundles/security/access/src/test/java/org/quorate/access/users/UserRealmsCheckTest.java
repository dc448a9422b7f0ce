package org.quorate.access.users;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.health.Finding;
import org.quorate.plugin.kit.MemoryTree;

class UserRealmsCheckTest {
    @Test
    void usersOfAMissingRealmAreReportedUntilItExists() {
        var memory = new MemoryTree();
        var check = new UserRealmsCheck(memory);
        assertThat(check.check()).isEmpty();

        var users =
                "\uFEFFuser:u1@pvee:1:0::::::\r\n#user:old@gone:1:\nuser:a@b.org@pve:1:\nuser:c@corp:1:\nuser:d@corp:1:\nuser:e:1:";
        memory.files().put("user.cfg", users.getBytes(UTF_8));
        assertThat(check.check())
                .extracting(Finding::message)
                .containsExactly(
                        "user.cfg: line 1: realm 'pvee' does not exist, so user 'u1@pvee' cannot log in with a password; did you mean pve?",
                        "user.cfg: line 4: realm 'corp' does not exist, so user 'c@corp' and 1 more cannot log in with a password");

        memory.files().put("domains.cfg", "ldap: corp\n\tserver1 a\n".getBytes(UTF_8));
        assertThat(check.check()).hasSize(1);
    }
}
