package org.quorate.access.users;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PermissionsTest {
    private static final Permissions PERMISSIONS = Permissions.of("""
            user:root@pam:1:0:::::
            user:ann@pve:1:0:Ann:::a comment:
            user:bob@pve:1:0:::::
            user:eve@pve:0:0:::::
            token:ann@pve!watch:0:1::
            token:ann@pve!all:0:0::
            group:ops:ann@pve,bob@pve::
            role:Watcher:Sys.Audit,Sys.Syslog:
            acl:1:/:@ops:PVEAuditor:
            acl:1:/nodes/n1:bob@pve:NoAccess:
            acl:0:/nodes/n2:ann@pve:Administrator:
            acl:1:/nodes:ann@pve!watch:Watcher:
            not a line that means anything
            acl
            """);

    @ParameterizedTest
    @CsvSource({
        "ann@pve, Sys.Audit, /, true",
        "ann@pve, Sys.Modify, /, false",
        "ann@pve, Sys.Modify, /nodes/n2, true",
        "ann@pve, Sys.Modify, /nodes/n2/disk, false",
        "ann@pve, Sys.Audit, /nodes/n2/disk, true",
        "bob@pve, Sys.Audit, /nodes, true",
        "bob@pve, Sys.Audit, /nodes/n1, false",
        "bob@pve, Sys.Audit, /nodes/n1/disk, false",
        "bob@pve, Sys.Audit, /nodes/n10, true",
        "eve@pve, Sys.Audit, /, false",
        "ann@pve!watch, Sys.Syslog, /nodes/n1, true",
        "ann@pve!watch, Sys.Syslog, /, false",
    })
    void theNearestRuleCounts(String user, String privilege, String path, boolean allowed) {
        assertThat(PERMISSIONS.granted(user, path).test(privilege)).isEqualTo(allowed);
    }

    @Test
    void aTokenMayNoMoreThanItsUser() {
        var own = new KnownCaller("ann@pve", "ann@pve!watch", PERMISSIONS);
        assertThat(own.may("Sys.Audit", "/nodes/n1")).isTrue();
        assertThat(own.may("Sys.Syslog", "/nodes/n1")).as("its user may not").isFalse();
        assertThat(own.may("Sys.Audit", "/")).as("it has no rule there").isFalse();
        var full = new KnownCaller("ann@pve", "ann@pve!all", PERMISSIONS);
        assertThat(full.may("Sys.Modify", "/nodes/n2")).isTrue();
        assertThat(full.isRoot()).isFalse();
    }

    @Test
    void rootMayEverythingAndItsSeparateTokenWhatARuleSays() {
        assertThat(new KnownCaller("root@pam", "root@pam", PERMISSIONS).isRoot())
                .isTrue();
        var permissions = Permissions.of("token:root@pam!join:0:1::\n");
        var token = new KnownCaller("root@pam", "root@pam!join", permissions);
        assertThat(token.isRoot()).isFalse();
        assertThat(token.may("Sys.Audit", "/")).isFalse();
    }
}
