package org.quorate.ha.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.ha.HaActivity;
import org.quorate.ha.HaEditor;
import org.quorate.ha.HaNode;
import org.quorate.ha.HaService;
import org.quorate.ha.HaStatus;
import org.quorate.ha.HighAvailability;
import org.quorate.ha.RequestedState;
import org.quorate.ha.ServiceState;

class HaManagerProgramTest {
    private final List<String> calls = new ArrayList<>();

    @SuppressWarnings("NullAway") // the result of a void method
    private <T> T recorder(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (_, method, arguments) -> switch (method.getName()) {
                    case "editor" -> recorder(HaEditor.class);
                    case "configuration" -> new TreeMap<>();
                    default -> {
                        calls.add(method.getName() + Arrays.toString(arguments));
                        yield null;
                    }
                }));
    }

    private void run(String command, String arguments) throws Exception {
        var program = new HaManagerProgram(
                recorder(HighAvailability.class),
                id -> Optional.of("vm:100").filter(_ -> id.equals("100")),
                new CommandLine(command, arguments.split(" ", -1)));
        switch (command) {
            case "add" -> program.add();
            case "set" -> program.set();
            case "rules" -> program.rules();
            default -> program.crmCommand();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            add | 100 --state stopped -failback | configure[vm:100, {state=stopped, failback=1}, true]
            set | vm:100 --delete group --max_restart=2 | update[RESOURCES, vm:100, {max_restart=2, group=}, Optional.empty]
            rules | add node-affinity a --resources 100 --strict --nodes n1 | create[RULES, node-affinity:a, {resources=vm:100, nodes=n1, strict=1}]
            crm-command | stop 100 0 | stop[vm:100, PT0S]
            crm-command | migrate vm:100 n2 | migrate[vm:100, n2]
            crm-command | disarm-ha ignore | disarm[IGNORE]
            """)
    void argumentsBecomeOneCall(String command, String arguments, String call) throws Exception {
        run(command, arguments);
        assertThat(calls).containsExactly(call);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            add | ct:100 | guest ct:100 does not exist
            add | 100 --stat started | unknown option --stat
            set | 100 | no option is given
            set | 100 --group a --delete group | cannot be both set and deleted
            rules | add resource-affinity a --nodes n1 | unknown option --nodes
            crm-command | stop 100 soon | must be a number of seconds
            crm-command | disarm-ha | MODE (freeze, ignore) is missing
            """)
    void invalidArgumentsChangeNothing(String command, String arguments, String message) {
        assertThatThrownBy(() -> run(command, arguments)).hasMessageContaining(message);
        assertThat(calls).isEmpty();
    }

    private static String status(boolean stale) {
        var service = new HaService("vm:100", ServiceState.RELOCATE, "n2", RequestedState.STARTED, "");
        var moves = Map.of("vm:100", new HaActivity.Move("n1", "n2", true));
        return HaManagerText.status(
                new HaStatus("n1", List.of(), List.of(service), ""),
                new HaActivity(stale, HaActivity.Arming.ARMED, Optional.empty(), Set.of("vm:100"), moves),
                Set.of(),
                "n3",
                ZonedDateTime.parse("2026-05-04T10:00:00Z"));
    }

    @Test
    void theStatusIsStaleWithoutQuorum() {
        assertThat(status(false))
                .contains(
                        "quorum OK\nmaster n1 (active, Mon May  4 10:00:00 2026)\n", "service vm:100 (n1, migrate)\n");
        assertThat(status(true)).contains("No quorum on node 'n3'", "service vm:100 (n1, stale)\n");
    }

    @Test
    void anUnusableWatchdogIsShownOnlyForItsNode() {
        var nodes = List.of(
                new HaNode("n1", HaNode.State.ONLINE, HaNode.Fencing.NONE),
                new HaNode("nn1", HaNode.State.ONLINE, HaNode.Fencing.NONE));
        var status = new HaStatus("n1", nodes, List.of(), "nn1 takes no services, because its watchdog is unusable: x");
        assertThat(HaManagerText.status(
                        status, HaActivity.IDLE, Set.of(), "n1", ZonedDateTime.parse("2026-05-04T10:00:00Z")))
                .contains("lrm n1 (idle, watchdog standby,", "lrm nn1 (idle, watchdog unusable,");
    }

    @Test
    void aMemberWithoutHaIsNotDeadUnlessItIsBeingFenced() {
        var nodes = List.of(
                new HaNode("n2", HaNode.State.UNKNOWN, HaNode.Fencing.NONE),
                new HaNode("n3", HaNode.State.UNKNOWN, HaNode.Fencing.NONE),
                new HaNode("n4", HaNode.State.FENCE, HaNode.Fencing.DEVICE));
        var status = new HaStatus("n1", nodes, List.of(), "");
        var now = ZonedDateTime.parse("2026-05-04T10:00:00Z");
        assertThat(HaManagerText.status(status, HaActivity.IDLE, Set.of("n2", "n4"), "n1", now))
                .contains("n2 (online, runs without HA)", "n3 (old timestamp - dead?)", "n4 (old timestamp - dead?)");
    }

    @Test
    void problemsOfTheFilesAreWarnings() {
        var status = new HaStatus("", List.of(), List.of(), "ha/rules.cfg: line 2: a; b; ha/rules.cfg: line 6: c");
        assertThat(HaManagerText.problems(status))
                .isEqualTo("warning: ha/rules.cfg: line 2: a; b\nwarning: ha/rules.cfg: line 6: c\n");
        assertThat(HaManagerText.problems(new HaStatus("n1", List.of(), List.of(), "")))
                .isEmpty();
    }
}
