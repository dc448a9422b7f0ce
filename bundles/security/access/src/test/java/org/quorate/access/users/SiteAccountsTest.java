package org.quorate.access.users;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.access.UserConfig.Kind;
import org.quorate.plugin.kit.MemoryTree;

/** Reads {@code user.cfg} as a Proxmox VE site writes it. */
class SiteAccountsTest {
    static final String SITE = """
            user:root@pam:1:0::::::
            user:ann.lee@example.org@pve:1:0:Ann:Lee::::
            user:vmadm@pve:1:0::::::
            user:adm@pve:1:0::::::
            user:pooler@pve:1:0::::::
            user:noacc@pve:1:0::::::
            user:slash@pve:1:0::::::
            pool:web:Web guests:100::
            acl:1:/:ann.lee@example.org@pve,noacc@pve:PVEAuditor:
            acl:1:/vms:vmadm@pve:PVEVMAdmin:
            acl:1:/:adm@pve:PVEAdmin:
            acl:1:/pool/web:pooler@pve:PVEAuditor:
            acl:1:/pool/web:noacc@pve:NoAccess:
            acl:1:/vms/:slash@pve:PVEAuditor:
            """;

    private static final String ANN = "ann.lee@example.org@pve";

    @Test
    void theRealmStartsAtTheLastAtSign() throws Exception {
        var memory = new MemoryTree();
        memory.files().put("user.cfg", SITE.getBytes(UTF_8));
        var accounts = new AccountFiles(memory);
        var users = new UserDirectory(memory);
        users.setPassword(ANN, "a long secret");
        var ticket = users.login(ANN, "a long secret", "127.0.0.1").text();
        assertThat(users.ofTicket(ticket).may("VM.Audit", "/vms/100")).isTrue();
        accounts.change(file -> file.with(Kind.TOKEN, ANN + "!ci", Map.of("privsep", "0")));
        var token = ANN + "!ci=" + accounts.renewSecret(ANN + "!ci");
        assertThat(users.ofToken(token).may("VM.Audit", "/vms/100")).isTrue();

        accounts.change(file -> file.without(Kind.USER, ANN));
        assertThatThrownBy(() -> users.ofTicket(ticket)).hasMessage("invalid ticket");
        assertThat(accounts.present().text()).doesNotContain("ann.lee");
        assertThat(memory.files().get("priv/shadow.cfg")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"noacc, false", "pooler, true", "vmadm, true", "adm, true", "slash, true"})
    void poolsRolesAndPathsDecideWhoSeesAGuest(String user, boolean sees) {
        for (var text : new String[] {
            SITE,
            "\uFEFF" + SITE.replace("\n", "\r\n"),
            SITE.replace("\n", "\t\n\t").strip()
        }) {
            assertThat(Permissions.of(text).holds(user + "@pve", "VM.Audit", "/vms/100"))
                    .isEqualTo(sees);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            pool:web/db::101:nfs:                                              | VM.Audit        | /vms/101     | true
            pool:web/db::101:nfs:                                              | Datastore.Audit | /storage/nfs | true
            pool:other::101::                                                  | VM.Audit        | /vms/101     | false
            pool:web/::101::                                                   | VM.Audit        | /vms/101     | false
            pool:a::100:: acl:1:/pool/a:pooler@pve:PVEVMUser:                  | VM.Console      | /vms/100     | false
            acl:1:/vms/100:pooler@pve:PVETemplateUser:                         | Pool.Audit      | /vms/100     | true
            acl:1:/vms/100:pooler@pve:NoAccess:                                | VM.Audit        | /vms/100     | false
            acl:1:/vms:pooler@pve:NoAccess: acl:1:/vms/100:pooler@pve:Typo:    | VM.Audit        | /vms/100     | false
            role:PVEVMUser:VM.Clone: acl:1:/vms:pooler@pve:PVEVMUser:          | VM.Clone        | /vms/7       | true
            role:PVEVMUser:VM.Clone: acl:1:/vms:pooler@pve:PVEVMUser:          | VM.Console      | /vms/7       | false
            role:PVESysAdmin:Sys.Modify: acl:1:/nodes:pooler@pve:PVESysAdmin:  | Sys.Modify      | /nodes       | false
            """)
    void addedLinesDecideWhatAPoolAuditorHolds(String lines, String privilege, String path, boolean holds) {
        assertThat(Permissions.of(SITE + lines.replace(' ', '\n')).holds("pooler@pve", privilege, path))
                .isEqualTo(holds);
    }

    @Test
    void allRolesOfProxmoxAreBuiltIn() {
        assertThat(Roles.KNOWN).hasSize(17);
        assertThat(Roles.KNOWN.get("PVEAuditor")).hasSize(7);
        assertThat(Roles.KNOWN.get("PVEDatastoreUser")).containsOnly("Datastore.Audit", "Datastore.AllocateSpace");
        assertThat(Roles.PRIVILEGES.stream().filter(privilege -> !Roles.has("PVEAdmin", Map.of(), privilege)))
                .containsOnly(
                        "Mapping.Modify",
                        "Permissions.Modify",
                        "Realm.Allocate",
                        "Sys.AccessNetwork",
                        "Sys.Incoming",
                        "Sys.Modify",
                        "Sys.PowerMgmt");
    }

    @Test
    void effectivePrivilegesCoverPoolMembersAndShowPropagation() {
        var permissions = Permissions.of(SITE + "token:adm@pve!t:0:1::\nacl:0:/vms:adm@pve!t:Administrator:");
        var pooler = permissions.privileges("pooler@pve", Set.of());
        assertThat(pooler).containsOnlyKeys("/pool/web", "/vms/100");
        assertThat(pooler.get("/pool/web")).containsEntry("VM.Audit", true);
        assertThat(pooler.get("/vms/100")).containsEntry("VM.Audit", false);
        assertThat(permissions.privileges("adm@pve!t", Set.of())).containsOnlyKeys("/vms");
        assertThat(permissions.privileges("adm@pve!t", "/vms/", Set.of()))
                .containsEntry("VM.Clone", false)
                .doesNotContainKey("Sys.Modify");
    }

    @Test
    void movingAGuestCannotWidenTheCallersOwnPrivileges() {
        var before = SITE + "acl:1:/pool/web:vmadm@pve:PVEAdmin:\n";
        var added = Permissions.of(before + "pool:web::100,101::");
        assertThat(new Delegation("vmadm@pve", Permissions.of(before)).escalation(added))
                .isEmpty();
        assertThat(new Delegation("pooler@pve", Permissions.of(before))
                        .escalation(added)
                        .orElse(""))
                .contains("pooler@pve would gain VM.Audit on /vms/101");
        assertThat(new Delegation("noacc@pve", Permissions.of(SITE))
                        .escalation(Permissions.of(SITE + "pool:web::::"))
                        .orElse(""))
                .contains("noacc@pve would gain VM.Audit on /vms/100");
    }
}
