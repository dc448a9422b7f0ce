package org.quorate.tree;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class RuntimeStateTest {
    @Test
    void containsLocksTermsAndTheStateOfHa() {
        assertThat(List.of(
                        "priv/lock/file-user_cfg",
                        "priv/leader",
                        "priv/leader/7",
                        "priv/plugin-state",
                        "priv/plugin-state/acme.json",
                        "ha/claims",
                        "ha/claims/ocf:a.cfg/n1.boot",
                        "ha/fenced/n2",
                        "ha/manager_status",
                        "ha/owner",
                        "nodes/n1/lrm_status",
                        "nodes/n1/.put-12"))
                .allMatch(RuntimeState::contains);
    }

    @Test
    void excludesConfigurationAndItsDirectories() {
        assertThat(List.of(
                        "",
                        "ha",
                        "ha/resources.cfg",
                        "ha/fence.cfg.new",
                        "priv",
                        "priv/lock",
                        "priv/leaders",
                        "priv/plugin-states",
                        "priv/fence/ipmi2.pw",
                        "nodes/n1/qemu-server/100.conf"))
                .noneMatch(RuntimeState::contains);
    }
}
