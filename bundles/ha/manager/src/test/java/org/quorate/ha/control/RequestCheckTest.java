package org.quorate.ha.control;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.ha.HaRefusedException;
import org.quorate.ha.config.ResourcesFile;
import org.quorate.ha.config.RulesFile;
import org.quorate.ha.manager.Manager;
import org.quorate.ha.manager.NodeView;
import org.quorate.ha.manager.Plan;
import org.quorate.ha.manager.Request;
import org.quorate.ha.manager.World;

class RequestCheckTest {
    private final NodeView online = new NodeView(NodeView.Presence.ONLINE, true, Map.of(), Map.of("ocf:web", 1L), "");
    private final World world = new World(
            1,
            ResourcesFile.parse("ocf: web\n"),
            RulesFile.parse(""),
            new TreeMap<>(Map.of("n1", online, "n2", online)),
            Map.of());

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # planned                  | pending                     | request             | reply
            disarm-ha freeze           | ''                          | disarm-ha ignore    | HA is already disarmed
            disarm-ha freeze           | arm-ha                      | disarm-ha ignore    | accepted
            disarm-ha freeze           | arm-ha                      | arm-ha              | HA is not disarmed
            disarm-ha freeze           | arm-ha;disarm-ha ignore     | arm-ha              | accepted
            disarm-ha freeze           | ''                          | relocate ocf:web n2 | HA is disarmed
            disarm-ha freeze           | arm-ha                      | relocate ocf:web n2 | HA is being armed
            ''                         | disarm-ha freeze            | arm-ha              | accepted
            ''                         | disarm-ha freeze            | disarm-ha ignore    | HA is already disarmed
            ''                         | disarm-ha freeze            | relocate ocf:web n2 | HA is disarmed
            enable-node-maintenance n2 | disable-node-maintenance n2 | relocate ocf:web n2 | accepted
            ''                         | enable-node-maintenance n2  | relocate ocf:web n2 | n2 is in maintenance
            ''                         | relocate ocf:web n2         | relocate ocf:web n1 | accepted
            """)
    void aRequestIsCheckedAfterThePendingOnes(String planned, String pending, String request, String reply) {
        var initial = Manager.plan(world, new Plan(new TreeMap<>(), Set.of()));
        var plan = Request.of(planned)
                .map(earlier -> Manager.plan(world, earlier.in(initial)))
                .orElse(initial);
        var requests = new LinkedHashMap<String, Request>();
        for (var text : pending.split(";", -1)) {
            Request.of(text).ifPresent(waiting -> requests.put(text, waiting));
        }
        assertThat(reply(store(plan, requests), Request.of(request).orElseThrow()))
                .contains(reply);
    }

    private String reply(HaStore store, Request request) {
        try {
            new RequestCheck(store, world).check(request);
            return "accepted";
        } catch (HaRefusedException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private static HaStore store(Plan plan, Map<String, Request> requests) {
        var replies = Map.of("plan", plan, "requests", requests, "node", Optional.empty());
        return (HaStore) Proxy.newProxyInstance(
                HaStore.class.getClassLoader(),
                new Class<?>[] {HaStore.class},
                (_, method, _) -> replies.get(method.getName()));
    }
}
