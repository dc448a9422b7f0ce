package org.quorate.rest.guest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.inventory.Guest;
import org.quorate.inventory.Inventory;
import org.quorate.pve.formats.GuestType;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

class LocalGuestsTest {
    private final Map<String, String> files = new HashMap<>(Map.of(
            "nodes/n1/qemu-server/100.conf",
                    "cipassword: old\ncores: 2\n[PENDING]\ncipassword: new\ncores: 4\n[before]\ncipassword: older\n",
            "ha/resources.cfg", "vm: 100\n"));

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
    void anUnmeasuredGuestRunsOnlyWhileItsProcessExists() throws IOException {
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
    void aPublishedStatusTakesPrecedence() {
        var status = guests("n1", "paused", Map.of("mem", 5L)).status(100);
        assertThat(status.qmpstatus()).contains("paused");
        assertThat(status.guest().status()).isEqualTo("running");
        assertThat(status.guest().metrics()).containsEntry("mem", 5L);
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
