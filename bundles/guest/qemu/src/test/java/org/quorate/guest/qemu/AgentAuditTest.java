package org.quorate.guest.qemu;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.guest.qemu.operations.AgentOperations;
import org.quorate.node.NodeIdentity;
import org.quorate.operations.AuditTrail;
import org.quorate.operations.Providers;
import org.quorate.operations.RouteDispatcher;
import org.quorate.plugin.kit.MemoryTree;

class AgentAuditTest {
    @Test
    void theArgumentsAndInputOfAProgramAreNotRecorded(@TempDir Path run) {
        var operations = new AgentOperations(
                new NodeIdentity(1, "n1"), new MemoryTree(), Machines.standalone(run, Optional.empty()));
        var exec = new RouteDispatcher(Providers.of(operations), new AuditTrail())
                .find("POST", List.of("nodes", "n1", "qemu", "100", "agent", "exec"))
                .orElseThrow()
                .route()
                .binding();
        assertThat(exec.declaration().parameters().keySet())
                .filteredOn(name -> exec.isRecorded(name, "hunter2", true))
                .containsOnly("node", "vmid");
    }
}
