package org.quorate.ha.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.access.Caller;
import org.quorate.ha.HaActivity;
import org.quorate.ha.HaEditor;
import org.quorate.ha.HaFile;
import org.quorate.ha.HaSection;
import org.quorate.node.demand.Demands;
import org.quorate.operations.DirectCalls;
import org.quorate.plugin.kit.MemoryTree;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.operation.OperationException;
import org.quorate.tree.ClusterTree;

class HaOperationsTest {
    private final List<String> calls = new ArrayList<>();
    private final MemoryTree tree = new MemoryTree();
    private final Demands demands = recorder(Demands.class);
    private final DirectCalls direct = new DirectCalls(
            new ServiceOperations(demands),
            new RequestOperations(demands),
            new HaRuleOperations(demands),
            new HaGroupOperations(demands));

    @BeforeEach
    void createGuest() {
        tree.texts().put("nodes/n1/qemu-server/100.conf", "memory: 64\n");
    }

    /** Records changes. The only service is ocf:web, and a caller has Sys.Console. */
    @SuppressWarnings("NullAway") // the result of a void method
    private <T> T recorder(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (_, method, arguments) -> switch (method.getName()) {
                    case "find" ->
                        Optional.of(arguments[0] == ClusterTree.class ? tree : recorder((Class<?>) arguments[0]));
                    case "editor" -> recorder(HaEditor.class);
                    case "activity" -> HaActivity.IDLE;
                    case "sections" ->
                        arguments[0] == HaFile.RESOURCES
                                ? List.of(new HaSection("ocf", "web", Map.of(), Map.of(), ""))
                                : List.of();
                    case "getName" -> "joe@pve";
                    case "isRoot", "isRootEquivalent" -> false;
                    case "may" -> arguments[0].equals("Sys.Console");
                    default -> {
                        calls.add(method.getName() + Arrays.toString(arguments));
                        yield null;
                    }
                }));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ha-manager add 100 --state stopped -failback | configure[vm:100, {state=stopped, failback=1}, true]
            ha-manager set vm:100 --delete group --max_restart=2 | update[RESOURCES, vm:100, {max_restart=2, group=}, Optional.empty]
            ha-manager rules add node-affinity a --resources 100 --strict --nodes n1 | create[RULES, node-affinity:a, {nodes=n1, resources=vm:100, strict=1}]
            ha-manager crm-command stop 100 0 | stop[vm:100, PT0S]
            ha-manager crm-command migrate vm:100 n2 | migrate[vm:100, n2]
            ha-manager crm-command disarm-ha ignore | disarm[IGNORE]
            ha-manager remove ocf:web | purge[ocf:web]
            ha remove ocf:web | remove[ocf:web]
            ha remove --keep-running ocf:web | release[ocf:web]
            ha add ct:100 | configure[ct:100, {}, true]
            ha add ocf:db options=ro sid=ORCL type=a | configure[ocf:db, {options=ro, sid=ORCL, type=a}, true]
            ha set ocf:web max_restart= state= | configure[ocf:web, {max_restart=, state=}, false]
            ha-manager set vm:100 --max_restart= --max_relocate= --state= --delete group | update[RESOURCES, vm:100, {state=, group=, max_relocate=, max_restart=}, Optional.empty]
            ha-manager add 100 --max_restart= --failback= | configure[vm:100, {failback=1}, true]
            ha set ocf:web a=1 state=started a=2 state=stopped | configure[ocf:web, {a=2, state=stopped}, false]
            ha set ocf:web SERVICE=a | configure[ocf:web, {SERVICE=a}, false]
            ha relocate ocf:web node_2 | relocate[ocf:web, node_2]
            ha maintenance disable n1 | maintenance[n1, false]
            """)
    void argumentsBecomeOneCall(String line, String call) throws Exception {
        direct.command(line.split(" ", -1));
        assertThat(calls).containsExactly(call);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ha-manager add ct:100 | 1 | guest ct:100 does not exist
            ha-manager add 100 --status started | 2 | unknown option --status
            ha-manager add 100 --state on | 1 | state: must be
            ha-manager add 100 --group a --group b | 2 | group: is specified 2 times
            ha-manager set 100 | 2 | no option is given
            ha-manager set 100 --group a --delete group | 2 | cannot set and delete
            ha-manager rules add resource-affinity a --nodes n1 | 2 | nodes: is not a key of a resource-affinity rule
            ha-manager crm-command stop 100 soon | 2 | timeout: must be a number
            ha-manager crm-command disarm-ha | 2 | resource-mode: is required
            ha-manager crm-command halt | 2 | expected one of these commands
            ha-manager set 100 --state stopped --digest= | 1 | --digest is empty
            ha-manager set web --state stopped | 2 | must be TYPE:NAME
            ha-manager groupremove a/b | 1 | no such ha group
            ha set ocf:web SERVICE-ID=ocf:db | 1 | is specified 2 times
            ha disarm never | 1 | must be one of freeze, ignore
            ha remove ocf:web --purge --keep-running | 1 | cannot be combined
            """)
    void invalidArgumentsChangeNothing(String line, int exitCode, String message) {
        assertThatThrownBy(() -> direct.command(line.split(" ", -1)))
                .hasMessageContaining(message)
                .isInstanceOfSatisfying(
                        CommandFailedException.class,
                        e -> assertThat(e.exitCode()).isEqualTo(exitCode));
        assertThat(calls).isEmpty();
    }

    @Test
    void onlyCommandsTakeLongCommentsAndListsOfSeveralLines() throws Exception {
        var comment = "x".repeat(5000);
        for (var change : List.of("comment=" + comment, "max_restart=", "state=")) {
            assertThatThrownBy(
                            () -> direct.request(recorder(Caller.class), "PUT /cluster/ha/resources/ocf:web", change))
                    .isInstanceOfSatisfying(
                            OperationException.class,
                            e -> assertThat(e.errors()).hasSize(1));
        }
        direct.command("ha-manager", "groupadd", "a", "--nodes", "n1\nn2", "--comment", comment);
        assertThat(calls).containsExactly("create[GROUPS, group:a, {comment=" + comment + ", nodes=n1,n2}]");
    }

    @Test
    void anOperatorChangesTheStateButNoAgentOption() throws Exception {
        var operator = recorder(Caller.class);
        var route = "PUT /cluster/ha/resources/ocf:web";
        for (var change : List.of("options=agent=a:b", "delete=agent")) {
            assertThatThrownBy(() -> direct.request(operator, route, change))
                    .hasMessageContaining("Permissions.Modify");
        }
        direct.request(operator, route, "state=stopped");
        assertThat(calls).containsExactly("update[RESOURCES, ocf:web, {state=stopped}, Optional.empty]");
    }
}
