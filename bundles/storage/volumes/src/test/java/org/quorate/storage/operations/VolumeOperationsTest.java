package org.quorate.storage.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.access.Caller;
import org.quorate.node.demand.Demands;
import org.quorate.operations.DirectCalls;
import org.quorate.plugin.kit.MemoryTree;
import org.quorate.pve.formats.VolumeId;
import org.quorate.spi.operation.OperationException;
import org.quorate.storage.ListedVolume;
import org.quorate.storage.Storages;
import org.quorate.storage.Volume;
import org.quorate.storage.Volumes;
import org.quorate.tasks.Tasks;

class VolumeOperationsTest {
    private static final String SPACE = "Datastore.AllocateSpace /storage/local";
    private static final String ALLOCATE = "Datastore.Allocate /storage/local";

    private final List<String> calls = new ArrayList<>();
    private final VolumeOperations operations = new VolumeOperations(
            fake(
                    Storages.class,
                    (_, method, arguments) -> method.getName().equals("content")
                            ? content()
                            : calls.add(method.getName() + " " + arguments[0])),
            fake(Volumes.class, (_, _, _) -> null),
            fake(
                    Demands.class,
                    (_, _, _) -> Optional.of(fake(Tasks.class, (_, _, arguments) -> {
                        ((Tasks.Work) arguments[3]).run(_ -> {});
                        return "UPID";
                    }))),
            new MemoryTree());

    private static <T> T fake(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static List<ListedVolume> content() {
        return Stream.of("iso/a.iso", "vm-100-a", "vm-101-a", "backup/vzdump-lxc-100-a.qva", "backup/renamed.qva")
                .map(name -> new Volume(
                        name,
                        Path.of(name),
                        "raw",
                        name.startsWith("vm") ? "rootdir" : name.split("/", 2)[0],
                        1,
                        new VolumeId("local", name)
                                .owner().stream().mapToLong(Long::longValue).findAny(),
                        false))
                .map(volume -> new ListedVolume(volume, Instant.EPOCH))
                .toList();
    }

    private Stream<String> visible(String privilege) throws Exception {
        var all = new VolumeOperations.Filter(new ContentTypes(""), Optional.empty());
        return operations.content(caller(SPACE, privilege), new StorageId("local"), all).stream()
                .map(VolumeOperations.Content::volid);
    }

    private static Caller caller(String... privileges) {
        return fake(Caller.class, (_, method, arguments) -> switch (method.getName()) {
            case "may" -> List.of(privileges).contains(arguments[0] + " " + arguments[1]);
            case "isRoot" -> false;
            default -> "ann@pve";
        });
    }

    private void delete(String volume, String... privileges) throws Exception {
        new DirectCalls(operations).request(caller(privileges), "DELETE /nodes/n1/storage/local/content/" + volume);
    }

    @Test
    void aPrivilegeOnOneStorageDoesNotApplyToAnother() throws Exception {
        assertThatThrownBy(() -> delete("other:iso/a.iso", ALLOCATE)).isInstanceOf(OperationException.class);
        delete("iso/a.iso", ALLOCATE);
        assertThat(calls).containsExactly("requireUnused local:iso/a.iso", "freeUnused local:iso/a.iso");
    }

    @Test
    void theBackupPrivilegeCoversOnlyBackupsOfThatGuest() throws Exception {
        for (var volume : List.of("100/vm-100-disk-0.raw", "backup/vzdump-qemu-101-a.vma")) {
            assertThatThrownBy(() -> delete(volume, SPACE, "VM.Backup /vms/100"))
                    .hasMessageContaining("Datastore.Allocate");
        }
        assertThat(calls).isEmpty();
        delete("backup/vzdump-qemu-100-a.vma", SPACE, "VM.Backup /vms/100");
        assertThat(calls).endsWith("freeUnused local:backup/vzdump-qemu-100-a.vma");
    }

    @Test
    void aTenantSeesOnlyTheDisksAndBackupsOfItsGuests() throws Exception {
        assertThat(visible("VM.Console /vms/100")).containsExactly("iso/a.iso");
        assertThat(visible("VM.Config.Disk /vms/100")).containsExactly("iso/a.iso", "vm-100-a");
        assertThat(visible("VM.Backup /vms/100")).containsExactly("iso/a.iso", "backup/vzdump-lxc-100-a.qva");
        assertThat(visible("VM.Audit /vms/101")).containsExactly("iso/a.iso", "vm-101-a");
        assertThat(visible(ALLOCATE)).hasSameSizeAs(content());
    }
}
