package org.quorate.guest.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.access.RootCaller;
import org.quorate.guest.GuestActivity;
import org.quorate.guest.GuestException;
import org.quorate.guest.Guests;
import org.quorate.inventory.Guest;
import org.quorate.inventory.Inventory;
import org.quorate.node.demand.Demands;
import org.quorate.plugin.kit.MemoryTree;
import org.quorate.pve.formats.GuestType;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.Vmid;

class LocalGuestsTest {
    private static final Target VM = new Target(RootCaller::new, new Vmid(100));

    private final Map<String, String> files = new HashMap<>(Map.of(
            "nodes/n1/qemu-server/100.conf",
                    "cipassword: old\ncores: 2\n[PENDING]\ncipassword: new\ncores: 4\n[before]\ncipassword: older\n",
            "ha/resources.cfg", "vm: 100\n"));

    private @Nullable Guests service;
    private final GuestServices services =
            new GuestServices(fake(Demands.class, (_, _, _) -> Optional.ofNullable(service)));

    @TempDir
    Path root;

    private LocalGuests guests(String node, String status, Map<String, Object> metrics) {
        var guest = new Guest(
                100,
                "qemu",
                "n1",
                status,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                metrics);
        var tree = new MemoryTree();
        tree.texts().putAll(files);
        return new LocalGuests(
                GuestType.QEMU,
                node,
                fake(Inventory.class, (_, _, _) -> Optional.of(guest)),
                tree,
                services,
                new GuestProcesses(root));
    }

    private static <T> T fake(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static GuestReplies.Status status(LocalGuests guests) throws InterruptedException {
        return guests.status(guests.get(VM));
    }

    private void write(String path, String text) throws IOException {
        Files.createDirectories(root.resolve(path).getParent());
        Files.writeString(root.resolve(path), text);
    }

    @Test
    void anUnmeasuredGuestRunsOnlyWhileItsProcessExists() throws Exception {
        var guests = guests("n1", "unknown", Map.of());
        write("run/qemu-server/100.pid", "7\n");
        write("proc/7/cmdline", String.join("\0", "kvm", "-id", "1000", ""));
        assertThat(status(guests).guest().status()).isEqualTo("stopped");
        write("proc/7/cmdline", String.join("\0", "kvm", "-id", "100", ""));
        var running = status(guests);
        assertThat(running.guest().status()).isEqualTo("running");
        assertThat(running.guest().name()).isEqualTo("VM 100");
        assertThat(running.guest().metrics()).containsEntry("cpus", 2L).doesNotContainKeys("cpu", "mem", "uptime");
        assertThat(running.ha().managed()).isTrue();
    }

    @Test
    void withoutTheGuestServiceThePublishedStatusApplies() throws Exception {
        var status = status(guests("n1", "paused", Map.of("mem", 5L)));
        assertThat(status.guest().qmpstatus()).contains("paused");
        assertThat(status.guest().status()).isEqualTo("running");
        assertThat(status.guest().metrics()).containsEntry("mem", 5L);
    }

    @Test
    void theGuestServiceOverridesAnOutdatedStatus() throws Exception {
        service = fake(Guests.class, (_, _, _) -> Optional.of(new GuestActivity(7, "paused", Map.of("mem", 9L))));
        var paused = status(guests("n1", "stopped", Map.of("mem", 5L, "cpu", 0.5)));
        assertThat(paused.guest().qmpstatus()).contains("paused");
        assertThat(paused.guest().status()).isEqualTo("running");
        assertThat(paused.guest().metrics()).containsAllEntriesOf(Map.of("pid", 7L, "mem", 9L, "cpu", 0.5, "disk", 0L));

        service = fake(Guests.class, (_, _, _) -> Optional.empty());
        var stopped = status(guests("n1", "running", Map.of("mem", 5L))).guest();
        assertThat(stopped.status()).isEqualTo("stopped");
        assertThat(stopped.metrics()).containsEntry("mem", 0L).doesNotContainKey("pid");
    }

    @Test
    void aGuestThatProxmoxRunsIsRunning() throws Exception {
        service = fake(Guests.class, (_, _, _) -> Optional.empty());
        write("run/qemu-server/100.pid", "7\n");
        write("proc/7/cmdline", String.join("\0", "kvm", "-id", "100", ""));
        assertThat(status(guests("n1", "stopped", Map.of())).guest().qmpstatus())
                .contains("running");
        assertThat(status(guests("n1", "paused", Map.of())).guest().qmpstatus()).contains("paused");
    }

    @ParameterizedTest
    @CsvSource({"INVALID,400", "DENIED,403", "NOT_FOUND,404", "CONFLICT,409", "FAILED,500", "UNSUPPORTED,501"})
    void eachFailureHasAStatusAndKeepsItsMessage(GuestException.Kind kind, int status) {
        var parameters = Map.of("cores", "2", "memory", "x");
        assertThatThrownBy(() -> GuestServices.call(VM.context(), parameters, _ -> {
                    throw new GuestException(kind, "VM 100: memory must be a number");
                }))
                .isInstanceOfSatisfying(OperationException.class, failure -> {
                    assertThat(failure.kind().status()).isEqualTo(status);
                    assertThat(failure.getMessage() + failure.errors())
                            .contains((status == 400 ? "memory=" : "") + "VM 100: memory must be a number");
                });
    }

    @Test
    void eachViewHidesTheCloudInitPassword() {
        var guests = guests("n1", "unknown", Map.of());
        var view = new ConfigView(false, Optional.empty());
        assertThat(GuestReadOperations.configReply(guests.read(VM), VM, view).settings())
                .isEqualTo(Map.of("cipassword", "**********", "cores", 4L));
        view = new ConfigView(false, Optional.of("before"));
        assertThat(GuestReadOperations.configReply(guests.read(VM), VM, view).settings())
                .isEqualTo(Map.of("cipassword", "**********"));
        assertThat(GuestReplies.changes(guests.read(VM)).getFirst().values())
                .isEqualTo(Map.of("value", "**********", "pending", "**********"));
    }

    @Test
    void aGuestOfAnotherNodeIsMissingAndItsRouteIsNamed() {
        assertThatThrownBy(() -> guests("n2", "unknown", Map.of()).read(VM))
                .hasMessage(
                        "Configuration file 'nodes/n2/qemu-server/100.conf' does not exist; use /nodes/n1/qemu/100");
    }

    @Test
    void aListQueriesOnlyTheGuestsThatMayRun() throws Exception {
        var tree = new MemoryTree();
        var listed = new ArrayList<Guest>();
        Optional<String> none = Optional.empty();
        for (long id = 100; id < 1100; id++) {
            tree.texts().put(GuestType.QEMU.path("n1", id), "cores: 2\n");
            listed.add(
                    new Guest(id, "qemu", "n1", "running", none, Optional.empty(), none, none, none, none, Map.of()));
        }
        var queried = new CopyOnWriteArrayList<Object>();
        service = fake(Guests.class, (_, method, arguments) -> {
            if (method.getName().equals("mayRun")) {
                return Optional.of(Set.of(500L, 600L));
            }
            queried.add(arguments[1]);
            return Optional.of(new GuestActivity(7, "running", Map.of())).filter(_ -> arguments[1].equals(500L));
        });
        var guests = new LocalGuests(
                GuestType.QEMU,
                "n1",
                fake(Inventory.class, (_, _, _) -> listed),
                tree,
                services,
                new GuestProcesses(root));

        var list = guests.list(new RootCaller());

        assertThat(list).extracting(local -> local.guest().id()).hasSize(1000).isSorted();
        assertThat(list)
                .filteredOn(local -> !local.summary().status().equals("stopped"))
                .extracting(local -> local.guest().id())
                .containsExactly(500L);
        assertThat(queried).containsExactly(500L, 600L);
    }
}
