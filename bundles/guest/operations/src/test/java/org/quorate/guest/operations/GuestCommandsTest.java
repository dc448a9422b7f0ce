package org.quorate.guest.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.access.RootCaller;
import org.quorate.guest.GuestActivity;
import org.quorate.inventory.Guest;
import org.quorate.inventory.Inventory;
import org.quorate.node.NodeIdentity;
import org.quorate.node.demand.Demands;
import org.quorate.operations.DirectCalls;
import org.quorate.plugin.kit.MemoryTree;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.ProgramResult;
import org.quorate.tasks.Task;
import org.quorate.tasks.Tasks;
import org.quorate.tasks.Upid;

class GuestCommandsTest {
    private static final Upid UPID = new Upid("n1", 1, 1, 1, "qmstart", "100", "root@pam");
    private static final List<Guest> GUESTS =
            List.of(guest(100, "qemu", "n1"), guest(101, "lxc", "n1"), guest(102, "qemu", "n2"));
    private static final Map<String, String> FILES =
            Map.of("nodes/n1/qemu-server/100.conf", """
            #two
            #lines
            name: web
            memory: 32
            onboot: 1
            cipassword: secret
            boot: order=ide0
            ide0: local:100/a.raw,size=512M
            [PENDING]
            memory: 64
            delete: onboot
            """, "nodes/n1/lxc/101.conf", "hostname: proxy\nlock: backup\n");

    private final List<String> calls = new ArrayList<>();
    private final List<String> printed = new ArrayList<>();
    private final DirectCalls operations = operations();
    private String exitStatus = "OK";
    private int polls;

    private static Guest guest(long id, String type, String node) {
        Optional<String> none = Optional.empty();
        return new Guest(id, type, node, "unknown", none, Optional.empty(), none, none, none, none, Map.of());
    }

    private static <T> T fake(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private DirectCalls operations() {
        InvocationHandler service = (_, method, arguments) -> {
            if (method.getName().equals("mayRun")) {
                return Optional.empty();
            }
            if (method.getName().equals("activity")) {
                return Optional.of(new GuestActivity(4711, "running", Map.of()))
                        .filter(_ -> arguments[0].equals("qemu"));
            }
            calls.add(method.getName() + List.of(arguments).subList(1, arguments.length));
            return UPID.toString();
        };
        var inventory = fake(
                Inventory.class,
                (proxy, method, arguments) -> method.isDefault()
                        ? InvocationHandler.invokeDefault(proxy, method, arguments)
                        : method.getName().equals("guests")
                                ? GUESTS
                                : GUESTS.stream()
                                        .filter(guest -> arguments[0].equals(guest.id()))
                                        .findFirst());
        var tree = new MemoryTree();
        tree.texts().putAll(FILES);
        var demands = fake(
                Demands.class,
                (_, _, type) -> Optional.of(type[0].equals(Tasks.class) ? tasks() : fake((Class<?>) type[0], service)));
        var services = new GuestServices(demands, printed::add);
        var self = new NodeIdentity(1, "n1");
        return new DirectCalls(
                new VmOperations(self, inventory, tree, services),
                new ContainerOperations(self, inventory, tree, services),
                new AllGuestsOperations(services, inventory, tree));
    }

    /** The task has logged one line at the first poll, and has ended at the second. */
    private Tasks tasks() {
        return fake(Tasks.class, (_, method, _) -> {
            if (method.getName().equals("find")) {
                return Optional.of(
                        ++polls == 1
                                ? new Task(UPID, Optional.empty(), "")
                                : new Task(UPID, Optional.of(2L), exitStatus));
            }
            return polls == 1
                    ? List.of("one")
                    : List.of("one", "two", exitStatus.equals("OK") ? "TASK OK" : "TASK ERROR: " + exitStatus);
        });
    }

    private ProgramResult run(String line) throws Exception {
        return (ProgramResult) Objects.requireNonNull(operations.command(line.split(" ")));
    }

    @Test
    void listsHaveProxmoxsColumns() throws Exception {
        assertThat(run("qm list").output().lines())
                .containsExactly(
                        "      VMID NAME                 STATUS     MEM(MB)    BOOTDISK(GB) PID       ",
                        "       100 web                  running    32                 0.50 4711      ");
        assertThat(run("pct list").output().lines())
                .containsExactly(
                        "VMID       Status     Lock         Name                ",
                        "101        stopped    backup       proxy               ");
    }

    @Test
    void showsStatusConfigurationAndPendingChanges() throws Exception {
        assertThat(run("qm status 100").output()).isEqualTo("status: running\n");
        assertThat(run("qm config 100").output())
                .contains("cipassword: **********\ndescription: two%0Alines", "memory: 64")
                .doesNotContain("onboot");
        assertThat(run("qm config --current 100").output()).contains("memory: 32\nname: web\nonboot: 1\n");
        assertThat(run("qm pending 100").output()).contains("cur memory: 32\nnew memory: 64\n", "del onboot: 1\n");
        assertThatThrownBy(() -> run("qm config 102")).hasMessageEndingWith("does not exist; use qm on node n2");
    }

    @Test
    void acceptsEveryFormOfOption() throws Exception {
        run("pct create 103 --onboot local:vztmpl/a.tar -memory 32 --description --x --net0=name=eth0 --start no");
        run("qm migrate --online 100 n2");
        assertThat(calls)
                .containsExactly(
                        "create[lxc, 103, {description=--x, memory=32, net0=name=eth0, onboot=1, ostemplate=local:vztmpl/a.tar, start=no}]",
                        "submit[qemu, 100, n2, {online=1}]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --name web            | vmid: is required
            99                    | vmid: must be a number from 100 to 999999999
            100 --name            | --name needs a value
            100 --name a --name b | name: is specified 2 times
            100 --name a b        | unexpected argument 'b'
            100 --onboot=2        | onboot: must be 0 or 1
            """)
    void invalidArgumentsReachNoService(String line, String problem) {
        assertThatThrownBy(() -> run("qm set " + line))
                .hasMessage("qm set: " + problem + "\nusage: qm set VMID [OPTIONS]")
                .isInstanceOfSatisfying(
                        CommandFailedException.class,
                        failure -> assertThat(failure.exitCode()).isEqualTo(2));
        assertThat(calls).isEmpty();
    }

    @Test
    void printsEachLineOfATaskOnceAndFailsWithIt() {
        exitStatus = "the disk is missing";
        assertThatThrownBy(() -> run("qm start 100")).hasMessage("qm start: the disk is missing");
        assertThat(printed).containsExactly("one", "two");
    }

    @Test
    void stopallAffectsOnlyItsOwnType() throws Exception {
        run("pct stopall --timeout 5");
        assertThatThrownBy(() -> run("pct stopall --vms 100")).hasMessageContaining("'pct list'");
        assertThatThrownBy(() -> run("pct stopall --vms=")).hasMessageContaining("'pct list'");
        assertThat(calls).containsExactly("stopAll[{timeout=5, vms=101}]");
    }

    @Test
    void repeatedListsAreJoined() throws Exception {
        run("pvenode stopall --vms 100 --force-stop 0 --vms 101");
        assertThat(calls).containsExactly("stopAll[{force-stop=0, vms=100,101}]");
    }

    @Test
    void theRouteReturnsTheTaskThatTheCommandFollows() throws Exception {
        assertThat(operations.request(new RootCaller(), "POST /nodes/n1/lxc/101/status/shutdown", "forceStop=1"))
                .isEqualTo(UPID.toString());
        assertThat(printed).isEmpty();
        assertThat(run("ct shutdown 101 --forceStop").value()).contains(UPID.toString());
        assertThat(calls).hasSize(2).containsOnly("power[lxc, 101, shutdown, {forceStop=1}]");
    }
}
