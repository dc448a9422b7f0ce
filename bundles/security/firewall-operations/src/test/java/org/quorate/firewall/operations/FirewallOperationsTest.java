package org.quorate.firewall.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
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

    private boolean legacy;
    private final MemoryTree tree = new MemoryTree();
    private final DirectCalls calls = calls(Optional.of(returning(Firewall.class, List.of())));

    private DirectCalls calls(Optional<Firewall> firewall) {
        var demands = returning(Demands.class, firewall);
        var self = new NodeIdentity(1, "n1");
        return new DirectCalls(
                new ClusterFirewallOperations(tree, demands, () -> legacy),
                new SecurityGroupOperations(tree, demands, () -> legacy),
                new HostFirewallOperations(tree, demands, self, () -> legacy),
                new VmFirewallOperations(tree, demands, self, () -> legacy),
                new ContainerFirewallOperations(tree, demands, self, () -> legacy));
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
        calls.request(new RootCaller(), "POST /cluster/firewall/rules", "type=in", "action=DROP", "position=1");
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

    private @Nullable Object send(String method, String path, String... parameters) throws InterruptedException {
        return calls.request(
                new RootCaller(), method + (path.startsWith("/") ? " " : " /cluster/firewall/") + path, parameters);
    }

    private void assertRefused(String reason, String method, String path, String... parameters) {
        var before = Map.copyOf(tree.texts());
        assertThatThrownBy(() -> send(method, path, parameters))
                .isInstanceOfSatisfying(
                        OperationException.class,
                        e -> assertThat(e.getMessage() + e.errors()).contains(reason));
        assertThat(Map.copyOf(tree.texts())).isEqualTo(before);
    }

    @Test
    void aNewRuleComesFirstWhateverPosSays() throws Exception {
        tree.texts().put(CLUSTER, "[RULES]\nIN SSH(ACCEPT)\nIN DROP\n");
        send("POST", "rules", "type=out", "action=DROP", "pos=2");
        send("PUT", "rules/0", "moveto=3");
        assertThat(tree.text(CLUSTER)).isEqualTo("[RULES]\nIN SSH(ACCEPT)\nIN DROP\n|OUT DROP\n");
        legacy = true;
        send("POST", "rules", "type=out", "action=REJECT", "pos=2");
        assertThat(tree.text(CLUSTER)).endsWith("IN DROP\n|OUT REJECT\n|OUT DROP\n");
    }

    @Test
    void optionsThatAreNotImplementedTakeOnlyTheirDefaults() throws Exception {
        send("PUT", "options", "ebtables=true", "policy_forward=ACCEPT");
        send("PUT", "/nodes/n1/firewall/options", "smurf_log_level=nolog", "nftables=0", "nf_conntrack_helpers=");
        assertThat(send("GET", "options")).asString().contains("ebtables=1");
        assertRefused("or use ACCEPT", "PUT", "options", "policy_forward=DROP");
        assertRefused("is not supported", "PUT", "/nodes/n1/firewall/options", "nf_conntrack_helpers=ftp");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n"})
    void namedObjectsComeAndGoWithoutChangingOtherLines(String lineBreak) throws Exception {
        var original = "\uFEFF[ aliases ] # ours\n\n# note\n[RULES]\nIN\tDROP\n".replace("\n", lineBreak);
        tree.texts().put(CLUSTER, original);
        send("POST", "aliases", "name=Office", "cidr=192.0.2.0/24", "comment=[RULES] # \u00e4");
        send("POST", "ipset", "name=staff");
        send("POST", "groups", "group=web", "comment=servers");
        send("POST", "ipset/staff", "cidr=192.0.2.128/25");
        send("PUT", "ipset/STAFF/192.0.2.128/25", "nomatch=1", "comment=visitors");
        calls.command("firewall", "ipset", "entry", "add", "staff", "192.0.2.1");
        calls.command("firewall", "group", "rule", "add", "web", "in", "DROP");
        send("POST", "groups/web", "type=in", "action=ACCEPT", "pos=1");
        send("PUT", "groups/web/0", "macro=Web");
        assertThat(tree.text(CLUSTER)).isEqualTo("""
                \uFEFF[ aliases ] # ours
                Office 192.0.2.0/24 # [RULES] # \u00e4

                # note
                [RULES]
                IN\tDROP

                [IPSET staff]
                !192.0.2.128/25 # visitors
                192.0.2.1

                [group web] # servers
                |IN Web(ACCEPT)
                IN DROP
                """.replace("\n", lineBreak));
        assertThat(send("GET", "ipset/staff/192.0.2.128/25")).asString().contains("nomatch=true", "comment=visitors");
        assertThat(send("GET", "refs", "type=ipset"))
                .asString()
                .contains("ref=+staff", "scope=dc")
                .doesNotContain("Office");

        assertRefused("already exists", "POST", "aliases", "name=office", "cidr=192.0.2.1");
        assertRefused("already exists", "POST", "ipset/staff", "cidr=192.0.2.1/32");
        assertRefused("already exists", "POST", "groups", "group=WEB");
        assertRefused("must be", "POST", "ipset/staff", "cidr=192.0.2.2\n[RULES]");
        assertRefused("must be", "POST", "ipset", "name=a]");
        assertRefused("no such IPSet", "POST", "ipset/other", "cidr=192.0.2.1");
        assertRefused("no such security group", "POST", "groups/mail", "type=in", "action=DROP");
        assertRefused("no rule at position 2", "GET", "groups/web/2");
        assertRefused("not empty", "DELETE", "groups/web");

        send("DELETE", "ipset/staff/192.0.2.1");
        send("DELETE", "ipset/staff", "force=1");
        send("DELETE", "groups/web/1");
        send("DELETE", "groups/web/0");
        send("DELETE", "groups/web");
        send("DELETE", "aliases/office");
        assertThat(tree.text(CLUSTER)).isEqualTo(original);
    }

    @Test
    void aSectionIsRemovedWithItsRepeatedHeadersAndInvalidLines() throws Exception {
        tree.texts().put(CLUSTER, "[group a]\n[IPSET a]\n192.0.2.1\n[GROUP A]\n192.0.2.2");
        assertRefused("not empty", "DELETE", "groups/a");
        send("DELETE", "groups/a", "force=1");
        assertThat(tree.text(CLUSTER)).isEqualTo("[IPSET a]\n192.0.2.1\n");
    }

    @Test
    void noRuleLosesANameThatItUses() throws Exception {
        var text =
                "[ALIASES]\n%1$s ::1\n[IPSET %2$s] # c\n!%1$s # c\n[group %3$s]\nIN DROP -source ab,dc/%1$s -dest +%2$s\n[RULES]\nGROUP %3$s\n";
        tree.texts().put(CLUSTER, text.formatted("a", "a", "a"));
        assertRefused("line 4 of " + CLUSTER, "DELETE", "aliases/a");
        assertRefused("line 6", "DELETE", "ipset/a", "force=1");
        assertRefused("line 8", "DELETE", "groups/a", "force=1");

        tree.texts().put("firewall/100.fw", "[ALIASES]\na ::2\n[RULES]\nIN DROP -source a -dest dc/x\n");
        send("PUT", "aliases/a", "cidr=::1", "rename=x");
        send("POST", "ipset", "name=y", "rename=a");
        send("POST", "groups", "group=z", "rename=a");
        assertThat(tree.text(CLUSTER)).isEqualTo(text.formatted("x", "y", "z"));

        assertRefused("line 4 of firewall/100.fw", "PUT", "aliases/x", "cidr=::1", "rename=w");
        tree.texts().put("nodes/n2/host.fw", "[RULES]\n|GROUP z\n");
        assertRefused("nodes/n2/host.fw", "POST", "groups", "group=w", "rename=z");
    }
}
