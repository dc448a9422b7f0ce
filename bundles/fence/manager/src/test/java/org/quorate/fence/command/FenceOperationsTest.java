package org.quorate.fence.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.access.RootCaller;
import org.quorate.fence.FenceAction;
import org.quorate.fence.FenceChange;
import org.quorate.fence.FenceOutcome;
import org.quorate.fence.FenceRequest;
import org.quorate.fence.Fencing;
import org.quorate.node.demand.Demands;
import org.quorate.operations.DirectCalls;

class FenceOperationsTest {
    private final List<String> calls = new ArrayList<>();
    private final Demands demands = recorder(Demands.class);
    private final DirectCalls direct = new DirectCalls(
            new FenceOperations(demands), new StagingOperations(demands), new DeviceOperations(demands));

    private <T> T recorder(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (_, method, arguments) -> {
                    if (type == Demands.class) {
                        return Optional.of(recorder((Class<?>) arguments[0]));
                    }
                    calls.add(method.getName() + Arrays.toString(arguments));
                    return type == Fencing.class
                            ? new FenceOutcome.Unknown("no reply")
                            : new FenceChange(true, "1-1", List.of(), List.of(), List.of(), List.of());
                }));
    }

    @Test
    void theCommandAndTheRouteStageTheSameEdit() throws Exception {
        direct.command("fence", "device", "set", "pdu", "ip=a", "revision=", "--revision", "1-2");
        direct.request(
                new RootCaller(), "PUT /cluster/fence/pending/devices/pdu", "options=ip=a\nrevision=", "revision=1-2");
        var edit = "edit[ChangeDevice[device=pdu, parameters={ip=a, revision=}], Optional[1-2]]";
        assertThat(calls).containsExactly(edit, edit);
    }

    @ParameterizedTest
    @CsvSource({
        "fence device set pdu password hunter2, KEY=VALUE",
        "fence connection set pdu 1 plug=1 plug=2, each key once",
        "fence connection remove pdu 0, from 1",
        "fence stage, standard input"
    })
    void invalidInputStagesNothing(String line, String message) {
        assertThatThrownBy(() -> direct.command(line.split(" ", -1)))
                .hasMessageContaining(message)
                .hasMessageNotContaining("hunter2");
        assertThat(calls).isEmpty();
    }

    @Test
    void theReadRouteCannotRunStagedAgents() {
        assertThatThrownBy(() -> direct.request(new RootCaller(), "GET /cluster/fence/pending", "test=1"))
                .hasMessage("Parameter verification failed.");
        assertThat(calls).isEmpty();
    }

    @Test
    void anUnconfirmedFenceFails() {
        assertThatThrownBy(() -> direct.command("fence", "off", "-f", "n2"))
                .hasMessageContainingAll("n2 is unknown: no reply", "quorate fence ack n2");
        assertThat(calls).containsExactly("fence[" + new FenceRequest("n2", FenceAction.OFF, "root@pam", true) + "]");
    }
}
