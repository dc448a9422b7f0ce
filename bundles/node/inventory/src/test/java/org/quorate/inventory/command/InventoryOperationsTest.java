package org.quorate.inventory.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.inventory.ClusterNode;
import org.quorate.inventory.Guest;
import org.quorate.inventory.Inventory;
import org.quorate.inventory.NodeDirectory;
import org.quorate.inventory.NodeSummary;
import org.quorate.inventory.Storage;
import org.quorate.inventory.Zone;
import org.quorate.operations.DirectCalls;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.ProgramResult;

class InventoryOperationsTest {
    private static final Guest GUEST = new Guest(
            100,
            "qemu",
            "n1",
            "running",
            Optional.of("w\u001beb"),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Map.of());

    /** The results of the services, by method name. */
    private final Map<String, Object> results = new HashMap<>(Map.of(
            "guests",
            List.of(GUEST),
            "haState",
            Optional.empty(),
            "pools",
            List.of("shop"),
            "storages",
            List.of(new Storage("local", "n1", "dir", "iso", false, true, Map.of())),
            "zones",
            List.of(new Zone("dmz", "n1")),
            "summaries",
            List.of(new NodeSummary(new ClusterNode(2, "n2", "10.0.0.2", false, false), Map.of()))));

    private final DirectCalls calls =
            new DirectCalls(new InventoryOperations(service(Inventory.class), service(NodeDirectory.class)));

    private ProgramResult run(String line) throws Exception {
        return (ProgramResult) Objects.requireNonNull(calls.command(line.split(" ", -1)));
    }

    private <T> T service(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (_, method, _) -> Optional.ofNullable(results.get(method.getName()))
                        .orElseThrow(() -> new IllegalStateException("cannot read .vmlist"))));
    }

    @Test
    void listsAllTypes() throws Exception {
        assertThat(run("inventory list").output()).isEqualTo("""
                ID                Node  Status     Name
                qemu/100          n1    running    w?eb
                /pool/shop        -     -          shop
                storage/n1/local  n1    available  local
                sdn/n1/dmz        n1    unknown    dmz
                node/n2           n2    offline    n2
                """);
    }

    @Test
    void listsOneType() throws Exception {
        assertThat(run("inventory list vm").value()).contains(List.of(Resource.of(ResourceReply.GuestItem.of(GUEST))));
        assertThatThrownBy(() -> run("inventory list vms"))
                .hasMessageContaining("must be vm, pool, storage, sdn or node");
    }

    @Test
    void anUnreadableGuestListIsAnError() {
        results.remove("guests");
        assertThatThrownBy(() -> run("inventory list"))
                .isInstanceOf(CommandFailedException.class)
                .hasMessage("inventory:list: cannot read .vmlist");
    }
}
