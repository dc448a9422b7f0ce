package org.quorate.guest.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.access.Caller;
import org.quorate.access.RootCaller;
import org.quorate.guest.GuestException;
import org.quorate.ha.HaActivity;
import org.quorate.ha.HaService;
import org.quorate.ha.HaStatus;
import org.quorate.ha.RequestedState;
import org.quorate.ha.ServiceState;
import org.quorate.inventory.ClusterNode;
import org.quorate.inventory.Guest;
import org.quorate.inventory.Inventory;
import org.quorate.inventory.NodeDirectory;
import org.quorate.node.NodeIdentity;
import org.quorate.node.demand.Demands;
import org.quorate.operations.DirectCalls;
import org.quorate.plugin.kit.MemoryTree;
import org.quorate.spi.operation.OperationException;
import org.quorate.tasks.Task;
import org.quorate.tasks.Tasks;
import org.quorate.tasks.Upid;
import org.quorate.tree.ClusterTree;

@Timeout(30)
class BulkMigrationTest {
    private static final long CONTAINER = 101;
    private static final long MANAGED = 102;

    private final Map<Long, String> locations =
            new ConcurrentSkipListMap<>(Map.of(100L, "n1", CONTAINER, "n1", MANAGED, "n1", 103L, "n3"));
    private final List<String> submitted = new CopyOnWriteArrayList<>();
    private final List<String> log = new CopyOnWriteArrayList<>();
    private final AtomicInteger pollsUntilMoved = new AtomicInteger();
    private LongConsumer onSubmit = _ -> {};
    private String datacenter = "";
    private String haProblem = "";
    private boolean stale;

    private record Tenant(String getName, boolean isRoot) implements Caller {
        @Override
        public boolean may(String privilege, String path) {
            return privilege.equals("VM.Migrate") && path.equals("/vms/100");
        }
    }

    @Test
    void movesEachGuestInItsModeAndWaitsForHa() throws Exception {
        request("target=n2", "with-local-disks=1");
        assertThat(submitted)
                .containsExactly(
                        "100 {online=1, with-local-disks=1}", "101 {restart=1}", "102 {online=1, with-local-disks=1}");
        assertThat(locations.values()).containsExactly("n2", "n2", "n2", "n3");
        assertThat(log).endsWith("VM 102: is on n2", "OK");
    }

    @Test
    void continuesAfterFailuresAndNamesThem() throws Exception {
        haProblem = "the disk is full";
        onSubmit = id -> {
            if (id == 100) {
                throw OperationException.conflict("it is locked");
            }
        };
        request("target=n2");
        assertThat(log)
                .contains("VM 100: it is locked", "CT 101: is on n2", "VM 102: HA has not moved it: the disk is full");
        assertThat(log.getLast()).startsWith("the migration of VM 100, VM 102 failed");
    }

    @Test
    void aGuestThatHasLeftOrIsLeavingIsNotRequestedAgain() throws Exception {
        pollsUntilMoved.set(3);
        request("target=n2", "vms=102,103", "vms=0102");
        assertThat(submitted).isEmpty();
        assertThat(log).endsWith("VM 102: is on n2", "VM 103: is on n3", "OK");
    }

    @Test
    void aGuestThatReturnsFailsTheTask() throws Exception {
        onSubmit = _ -> locations.put(100L, "n1");
        request("target=n2", "vms=100,101");
        assertThat(log.getLast()).startsWith("the migration of VM 100 failed");
    }

    @Test
    void theLossOfQuorumEndsTheWait() throws Exception {
        onSubmit = _ -> stale = true;
        request("target=n2", "vms=102");
        assertThat(log).anyMatch(line -> line.startsWith("VM 102: this node has no quorum"));
    }

    @ParameterizedTest
    @CsvSource({"max-workers=2, 1", "maxworkers=2, 1", "with-local-disks=0, 2"})
    void migrationsOverlap(String parameter, int configured) throws Exception {
        datacenter = "max_workers: " + configured + "\n";
        var both = new Phaser(2);
        onSubmit = _ -> assertThatCode(() -> both.awaitAdvanceInterruptibly(both.arrive()))
                .doesNotThrowAnyException();
        request("target=n2", "vms=100,101", parameter);
        assertThat(log).endsWith("OK");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        n1                                | target: is this node
        n3                                | node n3 is offline
        n9                                | no such node
        n2 --vms 100,x                    | vms: must be a list of guest IDs
        n2 --vms 100,999                  | guest 999 does not exist
        n2 --max-workers 1 --maxworkers 2 | give only one
        """)
    void aMistakeMovesNothing(String arguments, String message) {
        assertThatThrownBy(() -> calls().command(("pvenode migrateall " + arguments).split(" ")))
                .hasMessageContaining(message);
        assertThat(submitted).isEmpty();
    }

    @Test
    void aTenantMovesOnlyItsOwnGuests() throws Exception {
        var tenant = new Tenant("joe@pve", false);
        var route = "POST /nodes/n1/migrateall";
        for (var vms : List.of("vms=", "vms=100,101", "vms=999")) {
            assertThatThrownBy(() -> calls().request(tenant, route, "target=n2", vms))
                    .hasMessageContaining("VM.Migrate on /");
        }
        calls().request(tenant, route, "target=n2", "vms=100");
        assertThat(submitted).containsExactly("100 {online=1, with-local-disks=0}");
    }

    private void request(String... parameters) throws InterruptedException {
        calls().request(new RootCaller(), "POST /nodes/n1/migrateall", parameters);
    }

    private DirectCalls calls() {
        var demands = fake(Demands.class);
        return new DirectCalls(new BulkMigrationOperations(
                new NodeIdentity(1, "n1"),
                new GuestServices(demands, log::add),
                fake(Inventory.class),
                fake(NodeDirectory.class),
                fake(ClusterTree.class),
                demands));
    }

    private <T> T fake(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (_, method, arguments) -> answer(type.getSimpleName() + "." + method.getName(), arguments)));
    }

    private Object answer(String method, Object[] arguments) throws Exception {
        return switch (method) {
            case "Demands.find" -> Optional.of(fake((Class<?>) arguments[0]));
            case "ClusterTree.snapshot" -> {
                var tree = new MemoryTree();
                tree.texts().put("datacenter.cfg", datacenter);
                yield tree.snapshot();
            }
            case "NodeDirectory.find" ->
                Optional.of((String) arguments[0])
                        .filter(name -> name.matches("n[123]"))
                        .map(name -> new ClusterNode(1, name, "", name.equals("n1"), !name.equals("n3")));
            case "Inventory.guests" ->
                locations.keySet().stream().flatMap(id -> guest(id).stream()).toList();
            case "Inventory.guest" -> guest((Long) arguments[0]);
            case "Migrations.submit" -> submit((Long) arguments[2], (Map<?, ?>) arguments[4]);
            case "Tasks.run" -> run((Tasks.Work) arguments[3]);
            case "Tasks.find" -> Optional.of(new Task((Upid) arguments[0], Optional.of(2L), "OK"));
            case "Tasks.log" -> List.of();
            case "HighAvailability.activity" -> activity();
            case "HighAvailability.status" ->
                new HaStatus(
                        "n1",
                        List.of(),
                        List.of(new HaService("vm:102", ServiceState.STARTED, "n1", RequestedState.STARTED, haProblem)),
                        "");
            default -> throw new UnsupportedOperationException(method);
        };
    }

    private Optional<Guest> guest(long id) {
        Optional<String> none = Optional.empty();
        var type = id == CONTAINER ? "lxc" : "qemu";
        var haState = id == MANAGED ? Optional.of("started") : none;
        return Optional.ofNullable(locations.get(id))
                .map(node -> new Guest(
                        id, type, node, "running", none, Optional.empty(), none, none, none, haState, Map.of()));
    }

    private String submit(long id, Map<?, ?> mode) {
        onSubmit.accept(id);
        submitted.add(id + " " + new TreeMap<>(mode));
        if (id == MANAGED) {
            pollsUntilMoved.set(3);
        } else {
            locations.put(id, "n2");
        }
        return new Upid("n1", 1, 1, 1, id == MANAGED ? "hamigrate" : "qmigrate", "", "root@pam").toString();
    }

    private HaActivity activity() {
        int remaining = pollsUntilMoved.decrementAndGet();
        if (remaining == 0 && haProblem.isEmpty()) {
            locations.put(MANAGED, "n2");
        }
        return new HaActivity(
                stale,
                HaActivity.Arming.ARMED,
                Optional.empty(),
                Set.of(),
                remaining > 0 ? Map.of("vm:102", new HaActivity.Move("n1", "n2", true)) : Map.of());
    }

    private String run(Tasks.Work work) throws Exception {
        try {
            work.run(log::add);
            log.add("OK");
        } catch (GuestException e) {
            log.add(String.valueOf(e.getMessage()));
        }
        return "task";
    }
}
