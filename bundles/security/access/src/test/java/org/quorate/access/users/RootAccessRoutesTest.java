package org.quorate.access.users;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.plugin.kit.MemoryTree;
import org.quorate.spi.operation.OperationException;

class RootAccessRoutesTest {
    private final MemoryTree tree = new MemoryTree();
    private final AccountFiles accounts = new AccountFiles(tree);
    private final UserDirectory users = new UserDirectory(tree);
    private final AccessRoutes routes = new AccessRoutes(tree, accounts, users);

    @BeforeEach
    void writeAccounts() throws Exception {
        tree.texts().put("user.cfg", """
                user:ann@pve:1:0::::::
                user:boss@pve:1:0::::::
                user:joe@pve:1:0::::::
                token:ann@pve!plain:0:0::
                token:ann@pve!spare:0:0::
                token:ann@pve!granted:0:0::
                token:boss@pve!plain:0:1::
                token:joe@pve!granted:0:1::
                group:staff:::
                acl:1:/:ann@pve,boss@pve:Administrator:
                """);
        tree.texts().put(Secrets.FILE, "ann@pve!plain s\nann@pve!granted s\njoe@pve!granted s\n");
        accounts.setRootAccess("ann@pve!granted", true);
        accounts.setRootAccess("joe@pve!granted", true);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DELETE users/boss@pve",
                "DELETE users/ann@pve",
                "DELETE users/joe@pve",
                "DELETE users/joe@pve/token/granted",
                "DELETE users/ann@pve/token/granted",
                "DELETE users/boss@pve/token/plain",
                "POST users/boss@pve/token/new privsep=0",
                "POST users/boss@pve/token/new privsep=1",
                "PUT users/boss@pve/token/plain privsep=0",
                "PUT users/boss@pve/token/plain expire=1",
                "PUT users/joe@pve/token/granted root-access=0",
                "PUT users/joe@pve/token/granted comment=text",
                "PUT users/joe@pve enable=0",
                "PUT users/boss@pve enable=0",
                "PUT users/boss@pve email=a@example.org",
                "PUT users/boss@pve groups=staff",
                "PUT acl path=/ roles=Administrator users=boss@pve propagate=0",
                "PUT acl path=/vms roles=NoAccess users=boss@pve",
                "PUT acl path=/access/groups roles=PVEAuditor users=ann@pve",
                "PUT domains/pve comment=text"
            })
    void onlyATokenWithTheGrantChangesAnAccountWithRootAccess(String request) throws Exception {
        var before = Map.copyOf(tree.texts());
        assertThatThrownBy(() -> routes.call(users.ofToken("ann@pve!plain=s"), request))
                .isInstanceOf(OperationException.class)
                .hasMessageContaining("needs the grant root-access");
        assertThat(Map.copyOf(tree.texts())).isEqualTo(before);

        routes.call(users.ofToken("ann@pve!granted=s"), request);
        assertThat(Map.copyOf(tree.texts())).isNotEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "POST users userid=new@pve groups=staff",
                "POST users/joe@pve/token/new privsep=0",
                "POST users/ann@pve/token/new privsep=0",
                "DELETE users/ann@pve/token/spare",
                "DELETE users/ann@pve/token/plain",
                "PUT acl path=/vms roles=Administrator users=joe@pve",
                "PUT acl path=/pool/a roles=Administrator users=boss@pve",
                "DELETE groups/staff"
            })
    void aTokenWithoutTheGrantManagesTheOtherAccounts(String request) throws Exception {
        var before = tree.text("user.cfg");
        routes.call(users.ofToken("ann@pve!plain=s"), "GET users/boss@pve/token");
        routes.call(users.ofToken("ann@pve!plain=s"), request);
        assertThat(tree.text("user.cfg")).isNotEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"PUT users/boss@pve enable=1", "PUT users/joe@pve/token/granted expire=0"})
    void aRefusalDoesNotDependOnTheCurrentValue(String request) {
        assertThatThrownBy(() -> routes.call(users.ofToken("ann@pve!plain=s"), request))
                .hasMessageContaining("needs the grant root-access");
    }
}
