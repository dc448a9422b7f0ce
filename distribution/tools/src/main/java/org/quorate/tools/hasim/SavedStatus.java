package org.quorate.tools.hasim;

import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.ha.ServiceState;
import org.quorate.tools.hasim.Scenario.Saved;

/** The part of a {@code manager_status} that matters to placement. Quorate and Proxmox VE use the same keys for it. */
record SavedStatus(Map<String, Saved> services, Set<String> maintenance) {
    static SavedStatus read(JsonPart file) throws ScenarioException {
        var services = new TreeMap<String, Saved>();
        for (var entry : file.get("service_status").members().entrySet()) {
            var service = entry.getValue();
            services.put(
                    entry.getKey(),
                    new Saved(
                            state(service.get("state")),
                            service.get("node").text(""),
                            service.get("target").text(""),
                            service.get("maintenance_node").text("")));
        }
        var maintenance = new TreeSet<String>();
        for (var node : file.get("node_request").members().entrySet()) {
            if (node.getValue().get("maintenance").text("0").equals("1")) {
                maintenance.add(node.getKey());
            }
        }
        return new SavedStatus(services, maintenance);
    }

    private static ServiceState state(JsonPart part) throws ScenarioException {
        var word = part.text();
        if (word.equals("migrate") || word.equals("request_start_balance")) {
            return ServiceState.RELOCATE;
        }
        return Stream.of(ServiceState.values())
                .filter(state -> state.name().toLowerCase(Locale.ROOT).equals(word))
                .findFirst()
                .orElseThrow(() -> part.mustBe("the state of a service, such as started, stopped, migrate or error"));
    }
}
