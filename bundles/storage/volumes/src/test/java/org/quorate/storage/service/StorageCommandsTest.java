package org.quorate.storage.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.node.NodeIdentity;
import org.quorate.node.demand.Demands;
import org.quorate.operations.DirectCalls;
import org.quorate.spi.command.ProgramResult;
import org.quorate.storage.operations.UsageOperations;
import org.quorate.storage.operations.VolumeOperations;

class StorageCommandsTest {
    private final Site site;
    private final DirectCalls calls;

    StorageCommandsTest(@TempDir Path directory) throws IOException {
        site = new Site(directory, "dir: off\n\tpath /off\n\tdisable\n\ndir: usb\n\tpath /usb\n\tis_mountpoint 1\n");
        var node = site.node("n1");
        var demands = (Demands) Proxy.newProxyInstance(
                Demands.class.getClassLoader(), new Class<?>[] {Demands.class}, (_, _, _) -> Optional.empty());
        calls = new DirectCalls(
                new UsageOperations(new NodeIdentity(1, "n1"), node, site.tree),
                new VolumeOperations(node, node, demands, site.tree));
    }

    private ProgramResult pvesm(String line) throws Exception {
        return (ProgramResult) Objects.requireNonNull(calls.command(("pvesm " + line).split(" ", -1)));
    }

    @Test
    void aVolumeIsAllocatedListedAndFreed() throws Exception {
        assertThat(pvesm("alloc local 100 vm-100-disk-0.raw 4M --format raw").output())
                .isEqualTo("successfully created 'local:100/vm-100-disk-0.raw'\n");
        pvesm("alloc local 101  8");
        assertThat(pvesm("list local --vmid=101").output())
                .containsPattern("local:101/vm-101-disk-0.raw +raw +images +8192 +101")
                .doesNotContain("vm-100");
        assertThat(Path.of(pvesm("path local:100/vm-100-disk-0.raw").output().strip()))
                .hasSize(4 << 20);
        var status = pvesm("status");
        assertThat(status.output()).containsPattern("(?s)off +dir +disabled.*usb +dir +inactive.*local +dir +active");
        assertThat(status.errors()).startsWith("storage 'usb': nothing is mounted");
        pvesm("free 100/vm-100-disk-0.raw -storage local");
        assertThatThrownBy(() -> pvesm("free local:100/vm-100-disk-0.raw")).hasMessageContaining("does not exist");
    }

    @Test
    void invalidArgumentsAreNamed() {
        Map.of(
                        "local 100 a.raw", "size: is required",
                        "local 99 a.raw 1", "vmid: must be a number from 100",
                        "local 100 a.raw 99999999999T", "size: must be a number of KiB",
                        "local 100 a.raw 0", "greater than 0",
                        "local 100 a.raw 1 --fromat raw", "unknown option --fromat",
                        "local 100 a.raw 1 --format", "needs a value")
                .forEach((text, message) ->
                        assertThatThrownBy(() -> pvesm("alloc " + text)).hasMessageContaining(message));
        assertThatThrownBy(() -> pvesm("free local:iso/a.iso --storage usb"))
                .hasMessageContaining("is not on storage 'usb'");
    }
}
