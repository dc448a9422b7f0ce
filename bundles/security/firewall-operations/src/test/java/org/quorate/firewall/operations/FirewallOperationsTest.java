package org.quorate.firewall.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.access.RootCaller;
import org.quorate.filter.Firewall;
import org.quorate.node.NodeIdentity;
import org.quorate.node.demand.Demands;
import org.quorate.operations.DirectCalls;
import org.quorate.operations.declaration.Declarations;
import org.quorate.plugin.kit.MemoryTree;
import org.quorate.spi.operation.OperationException;
import org.quorate.tree.ClusterTree;

class FirewallOperationsTest {
    private static final String CLUSTER = "firewall/cluster.fw";

    private final MemoryTree tree = new MemoryTree();
    private final DirectCalls calls = calls(Optional.of(returning(Firewall.class, List.of())));

    private DirectCalls calls(Optional<Firewall> firewall) {
        var demands = returning(Demands.class, firewall);
        var self = new NodeIdentity(1, "n1");
        return new DirectCalls(
                new ClusterFirewallOperations(tree, demands),
                new HostFirewallOperations(tree, demands, self),
                new VmFirewallOperations(tree, demands, self),
                new ContainerFirewallOperations(tree, demands, self));
    }

    private static <T> T returning(Class<T> type, Object result) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (_, _, _) -> result));
    }

    @Test
    void eachFileHasItsOwnPrivileges() {
        assertThat(rulePermissions(ClusterFirewallOperations.class))
                .containsOnly("GET Sys.Audit on /", "POST Sys.Modify on /");
        assertThat(rulePermissions(HostFirewallOperations.class))
                .containsOnly("GET Sys.Audit on /nodes/{node}", "POST Sys.Modify on /nodes/{node}");
        assertThat(rulePermissions(VmFirewallOperations.class))
                .containsOnly("GET VM.Audit on /vms/{vmid}", "POST VM.Config.Network on /vms/{vmid}");
    }

    private static List<String> rulePermissions(Class<?> provider) {
        return Declarations.of(provider).routes().stream()
                .filter(route -> route.path().segments().getLast().equals("rules"))
                .map(route ->
                        route.method() + " " + route.binding().declaration().permission())
                .toList();
    }

    @Test
    void theCommandEnablesANewRuleAndTheRouteDoesNot() throws Exception {
        calls.command("firewall", "rule", "add", "in", "ACCEPT", "--macro", "SSH");
        calls.request(new RootCaller(), "POST /cluster/firewall/rules", "type=in", "action=DROP", "pos=1");
        assertThat(tree.text(CLUSTER)).contains("\nIN SSH(ACCEPT)\n|IN DROP\n");
    }

    @Test
    void aGuestMustExistWithItsType() throws Exception {
        tree.makeFolders("nodes/n1/lxc");
        ClusterTree.await(tree.put("nodes/n1/lxc/100.conf", new byte[0]));
        assertThatThrownBy(() -> calls.command("firewall", "vm", "option", "set", "100", "--enable"))
                .hasMessageContaining("does not exist");
        assertThat(tree.has("firewall/100.fw")).isFalse();
        calls.command("firewall", "ct", "option", "set", "100", "--enable");
        assertThat(tree.text("firewall/100.fw")).contains("enable: 1");
    }

    @Test
    void withoutTheFirewallARuleCanBeRemovedButNotAdded() throws Exception {
        calls.command("firewall", "rule", "add", "in", "DROP");
        var passive = calls(Optional.empty());
        passive.command("firewall", "rule", "remove", "0");
        assertThatThrownBy(() ->
                        passive.request(new RootCaller(), "POST /cluster/firewall/rules", "type=in", "action=DROP"))
                .isInstanceOfSatisfying(
                        OperationException.class,
                        e -> assertThat(e.kind()).isEqualTo(OperationException.Kind.UNAVAILABLE));
        assertThat(tree.text(CLUSTER)).doesNotContain("DROP");
    }
}
