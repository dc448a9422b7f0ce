package org.quorate.access.users;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DelegationTest {
    private static final String FILE = """
            user:help@pve:1:0::::::
            user:admin@pve:1:0::::::
            user:node@pve:1:0::::::
            user:self@pve:1:0::::::
            user:joe@pve:1:0::::::
            token:help@pve!t:0:1::
            group:admins:::
            group:viewers:joe@pve::
            group:barred:help@pve::
            role:Own:Sys.Modify:
            acl:1:/access:help@pve:PVEUserAdmin,Own:
            acl:1:/access:help@pve!t:PVEUserAdmin:
            acl:1:/:admin@pve,@admins,left@pve:Administrator:
            acl:1:/:self@pve:PVEUserAdmin:
            acl:1:/:@viewers:PVEAuditor:
            acl:1:/nodes/n1/:node@pve:Administrator:
            acl:1:/vms:help@pve:PVEAuditor:
            acl:1://vms//100/:@barred:NoAccess:
            """;

    private static final Permissions BEFORE = Permissions.of(FILE);

    /** The added line replaces an earlier one with the same id. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            help@pve   | group:admins:help@pve::                  | help@pve would gain
            help@pve   | group:admins:joe@pve::                   | joe@pve would gain
            help@pve   | group:viewers:help@pve::                 | help@pve would gain
            help@pve   | role:Own::                               |
            help@pve   | acl:1:/nodes:admin@pve:NoAccess:         | admin@pve would lose
            self@pve   | group:admins:self@pve::                  | self@pve would gain
            help@pve   | group:barred:::                          | on /vms/100,
            help@pve   | user:left@pve:1:0::::::                  | left@pve would gain
            help@pve   | role:Own:Sys.Modify,Permissions.Modify:  | Permissions.Modify on /access,
            help@pve   | token:admin@pve!new:0:0::                | admin@pve has Group.Allocate on /
            help@pve!t | token:help@pve!t:0:0::                   | help@pve!t would gain
            help@pve!t | token:help@pve!new:0:0::                 | help@pve!new would gain
            node@pve   | acl:1:/nodes:node@pve:PVEAuditor:        | node@pve would gain
            help@pve   | token:help@pve!t:0:0::                   |
            help@pve   | token:joe@pve!new:0:0::                  |
            help@pve   | group:viewers:joe@pve,node@pve::         |
            node@pve   | acl:1:/nodes/n1/a:joe@pve:Administrator: |
            admin@pve  | group:admins:joe@pve::                   |
            """)
    void aChangeHandsOutNoMoreThanTheCallerHas(String caller, String line, String reason) {
        var found = new Delegation(caller, BEFORE).escalation(Permissions.of(FILE + line));
        if (reason == null) {
            assertThat(found).isEmpty();
        } else {
            assertThat(found.orElse("")).contains(reason);
        }
    }

    @Test
    void accountsWithMoreAdministrativePrivilegesAreProtected() {
        var help = new Delegation("help@pve", BEFORE);
        assertThat(help.privilegeBeyond("admin@pve")).isPresent();
        assertThat(help.privilegeBeyond("node@pve").orElse("")).contains("on /nodes/n1,");
        assertThat(help.privilegeBeyond("joe@pve")).isEmpty();
        assertThat(new Delegation("admin@pve", BEFORE).privilegeBeyond("help@pve"))
                .isEmpty();
    }
}
