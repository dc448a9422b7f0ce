package org.quorate.rest.guest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.ws.rs.core.SecurityContext;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.access.Caller;
import org.quorate.guest.GuestActivity;
import org.quorate.guest.GuestException;
import org.quorate.guest.Guests;
import org.quorate.inventory.Guest;
import org.quorate.inventory.Inventory;
import org.quorate.node.demand.Demands;
import org.quorate.pve.formats.GuestType;
import org.quorate.rest.request.OpenParameters;
import org.quorate.rest.response.ApiException;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

class LocalGuestsTest {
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
        var tree = fake(
                ClusterTree.class,
                (_, _, arguments) -> Optional.ofNullable(files.get(arguments[0]))
                        .orElseThrow(() -> new TreeException(TreeError.ENOENT, "no such file"))
                        .getBytes(UTF_8));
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

    private void write(String path, String text) throws IOException {
        Files.createDirectories(root.resolve(path).getParent());
        Files.writeString(root.resolve(path), text);
    }

    @Test
    void anUnmeasuredGuestRunsOnlyWhileItsProcessExists() throws Exception {
        var guests = guests("n1", "unknown", Map.of());
        write("run/qemu-server/100.pid", "7\n");
        write("proc/7/cmdline", String.join("\0", "kvm", "-id", "1000", ""));
        assertThat(guests.status(100).guest().status()).isEqualTo("stopped");
        write("proc/7/cmdline", String.join("\0", "kvm", "-id", "100", ""));
        var running = guests.status(100);
        assertThat(running.guest().status()).isEqualTo("running");
        assertThat(running.guest().name()).isEqualTo("VM 100");
        assertThat(running.guest().metrics()).containsEntry("cpus", 2L).doesNotContainKeys("cpu", "mem", "uptime");
        assertThat(running.ha().managed()).isTrue();
    }

    @Test
    void withoutTheGuestServiceThePublishedStatusApplies() throws Exception {
        var status = guests("n1", "paused", Map.of("mem", 5L)).status(100);
        assertThat(status.qmpstatus()).contains("paused");
        assertThat(status.guest().status()).isEqualTo("running");
        assertThat(status.guest().metrics()).containsEntry("mem", 5L);
    }

    @Test
    void theGuestServiceOverridesAnOutdatedStatus() throws Exception {
        service = fake(Guests.class, (_, _, _) -> Optional.of(new GuestActivity(7, "paused", Map.of("mem", 9L))));
        var paused = guests("n1", "stopped", Map.of("mem", 5L, "cpu", 0.5)).status(100);
        assertThat(paused.qmpstatus()).contains("paused");
        assertThat(paused.guest().status()).isEqualTo("running");
        assertThat(paused.guest().metrics()).containsAllEntriesOf(Map.of("pid", 7L, "mem", 9L, "cpu", 0.5, "disk", 0L));

        service = fake(Guests.class, (_, _, _) -> Optional.empty());
        var stopped = guests("n1", "running", Map.of("mem", 5L)).status(100).guest();
        assertThat(stopped.status()).isEqualTo("stopped");
        assertThat(stopped.metrics()).containsEntry("mem", 0L).doesNotContainKey("pid");
    }

    @Test
    void aGuestThatProxmoxRunsIsRunning() throws Exception {
        service = fake(Guests.class, (_, _, _) -> Optional.empty());
        write("run/qemu-server/100.pid", "7\n");
        write("proc/7/cmdline", String.join("\0", "kvm", "-id", "100", ""));
        assertThat(guests("n1", "stopped", Map.of()).status(100).qmpstatus()).contains("running");
        assertThat(guests("n1", "paused", Map.of()).status(100).qmpstatus()).contains("paused");
    }

    @ParameterizedTest
    @CsvSource({"INVALID,400", "DENIED,403", "NOT_FOUND,404", "CONFLICT,409", "FAILED,500", "UNSUPPORTED,501"})
    void eachFailureHasAStatusAndKeepsItsMessage(GuestException.Kind kind, int status) {
        var parameters = OpenParameters.of(Map.of("cores", "2", "memory", "x"));
        var security = fake(SecurityContext.class, (_, _, _) -> fake(Caller.class, (_, _, _) -> null));
        assertThatThrownBy(() -> GuestServices.call(security, parameters, (_, _) -> {
                    throw new GuestException(kind, "VM 100: memory must be a number");
                }))
                .isInstanceOfSatisfying(ApiException.class, failure -> {
                    assertThat(failure.getResponse().getStatus()).isEqualTo(status);
                    assertThat(failure.getResponse().getEntity().toString())
                            .contains((status == 400 ? "memory=" : "") + "VM 100: memory must be a number");
                });
    }

    @Test
    void eachViewHidesTheCloudInitPassword() {
        var guests = guests("n1", "unknown", Map.of());
        var view = new ConfigView();
        assertThat(guests.config(100, view).settings()).isEqualTo(Map.of("cipassword", "**********", "cores", 4L));
        view.snapshot = "before";
        assertThat(guests.config(100, view).settings()).isEqualTo(Map.of("cipassword", "**********"));
        assertThat(GuestReplies.changes(guests.read(100)).getFirst().values())
                .isEqualTo(Map.of("value", "**********", "pending", "**********"));
    }

    @Test
    void aGuestOfAnotherNodeIsMissingAndItsRouteIsNamed() {
        assertThatThrownBy(() -> guests("n2", "unknown", Map.of()).read(100))
                .hasMessage(
                        "Configuration file 'nodes/n2/qemu-server/100.conf' does not exist; use /nodes/n1/qemu/100");
    }
}
