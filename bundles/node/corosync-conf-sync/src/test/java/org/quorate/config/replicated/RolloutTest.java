package org.quorate.config.replicated;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ConfigurationException;
import org.quorate.node.lifecycle.NodeLifecycle;
import org.quorate.ring.ClusterReload;

class RolloutTest implements ClusterReload, Rollout.Outcome {
    private final List<String> events = new ArrayList<>();
    private final List<Runnable> timers = new ArrayList<>();
    private boolean corosync = true;
    private long announced;
    private int inUse = 1;
    private int inFile = 1;

    private final Rollout rollout = new Rollout(configuration(), this, (_, task) -> timers.add(task), this);

    @Test
    void theEditorRequestsTheReloadAfterTheDelayAndWaitsForItToo() throws Exception {
        rollout.begin(text(2), "c", true);
        assertThat(events).containsExactly("stage 2");
        runTimers();
        assertThat(events).containsExactly("stage 2", "request");
        inUse = inFile;
        runTimers();
        assertThat(events).containsExactly("stage 2", "request", "used");
        assertThat(timers).isEmpty();
    }

    @Test
    void anotherNodeWaitsWithoutRequestingAReload() throws Exception {
        rollout.begin(text(2), "c", false);
        for (int i = 0; i < 100; i++) {
            runTimers();
        }
        assertThat(events).containsExactly("stage 2");
    }

    @Test
    void theWaitEndsWhenTheCorosyncMembersLeave() throws Exception {
        rollout.begin(text(2), "c", true);
        corosync = false;
        runTimers();
        assertThat(events).containsExactly("stage 2", "reload 2", "used");
    }

    @Test
    void aReloadThatCameBeforeTheFileIsNotAwaited() throws Exception {
        announced = 2;
        rollout.begin(text(2), "c", false);
        assertThat(events).containsExactly("replace 2", "used");
    }

    @Test
    void aClusterOfQuorateNodesNeedsNoReload() throws Exception {
        corosync = false;
        rollout.begin(text(2), "c", true);
        runTimers();
        assertThat(events).containsExactly("replace 2", "used");
    }

    @Test
    void twoQuickEditsCauseOneReload() throws Exception {
        rollout.begin(text(2), "c", true);
        rollout.begin(text(3), "c", true);
        runTimers();
        assertThat(events).containsExactly("stage 2", "stage 3", "request");
    }

    @Test
    void belowProxmoxANewNodeCountsOnlyAfterTheEditorCouldReleaseItsLock() throws Exception {
        corosync = false;
        NodeLifecycle.current().setMode(NodeLifecycle.Mode.PROXMOX);
        try {
            rollout.begin(
                    text(2).replace("nodelist {", "nodelist {\nnode {\nring0_addr: 127.0.0.2\nnodeid: 2\n}"),
                    "c",
                    true);
        } finally {
            NodeLifecycle.begin();
        }
        assertThat(events).containsExactly("stage 2");
        runTimers();
        assertThat(events).containsExactly("stage 2", "reload 2", "used");
    }

    private void runTimers() {
        var due = List.copyOf(timers);
        timers.clear();
        due.forEach(Runnable::run);
    }

    private static String text(int version) {
        return "totem {\n  version: 2\n  config_version: " + version
                + "\n}\nnodelist {\n  node {\n    ring0_addr: 127.0.0.1\n    nodeid: 1\n  }\n}\n";
    }

    private ActiveConfiguration configuration() {
        return (ActiveConfiguration) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {ActiveConfiguration.class}, (_, method, arguments) -> {
                    var name = method.getName();
                    if (name.equals("cluster")) {
                        return ClusterConfig.parse(text(inUse), "c");
                    }
                    if (!name.equals("reload")) {
                        inFile = (int)
                                ClusterConfig.parse((String) arguments[0], "c").configVersion();
                    }
                    if (!name.equals("stage")) {
                        inUse = inFile;
                    }
                    return events.add(name + " " + inFile);
                });
    }

    @Override
    public boolean hasCorosyncMembers() {
        return corosync;
    }

    @Override
    public boolean mustAwaitReload(long configVersion) {
        return corosync && announced < configVersion;
    }

    @Override
    public void reload() {
        events.add("request");
    }

    @Override
    public void used() {
        events.add("used");
    }

    @Override
    public void refused(ConfigurationException reason) {
        events.add("refused");
    }
}
