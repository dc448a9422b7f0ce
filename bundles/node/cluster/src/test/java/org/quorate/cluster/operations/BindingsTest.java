package org.quorate.cluster.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.access.Caller;
import org.quorate.config.ConfigurationTrials;
import org.quorate.node.demand.Demands;
import org.quorate.operations.DirectCalls;
import org.quorate.operations.LocalCaller;
import org.quorate.plugin.kit.MemoryTree;

class BindingsTest {
    private static final Caller ROOT = new LocalCaller("root@pam");

    private final MemoryTree tree = new MemoryTree();
    private final List<Object> forced = new ArrayList<>();
    private final Demands demands = FixedServices.of(
            tree,
            Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {ConfigurationTrials.class}, (_, _, arguments) -> {
                        forced.add(arguments[0]);
                        return 7L;
                    }));
    private final DirectCalls calls = new DirectCalls(
            new OptionOperations(demands), new ConfigChangeOperations(demands), new MembershipOperations(demands));

    @Test
    void onlyListsAndPropertyStringsMayBeRepeated() throws Exception {
        calls.request(ROOT, "PUT /cluster/options", "registered-tags=a", "registered-tags=b");
        assertThatThrownBy(() -> calls.command("cluster", "options", "set", "keyboard=de", "keyboard=fr"))
                .hasMessageContaining("keyboard: is specified 2 times");
        assertThat(tree.content("datacenter.cfg")).asString().isEqualTo("registered-tags: a;b\n");
    }

    @Test
    void everySpellingConfirmsATrial() throws Exception {
        assertThat(calls.command("config", "confirm")).isEqualTo("version 7 is confirmed");
        calls.command("pvecm", "config", "confirm", "--force");
        calls.command("pvecm", "config", "--force", "confirm");
        assertThat(calls.request(ROOT, "POST /cluster/config/corosync/confirm")).isNull();
        assertThat(forced).containsExactly(false, true, true, false);
    }

    @Test
    void anEmptyLinkOrWindowIsRefused() {
        assertThatThrownBy(() -> calls.command("cluster", "create", "test", "--link1", ""))
                .hasMessageContaining("link1: must be an address");
        assertThatThrownBy(() -> calls.command("config", "apply", "/file", "--confirm-within", ""))
                .hasMessageContaining("must be a number with a unit");
        assertThat(new ConfigChangeOperations.Window("2m").duration()).hasMinutes(2);
    }
}
