package org.quorate.storage.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.quorate.storage.service.Site.allocate;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.pve.formats.FormatProblem;
import org.quorate.pve.formats.StorageConfig;
import org.quorate.spi.storage.StorageDriver;
import org.quorate.storage.ListedVolume;
import org.quorate.storage.Volume;

class VolumeChangesTest {
    private final Site site;
    private final NodeStorage node;

    VolumeChangesTest(@TempDir Path directory) throws IOException {
        site = new Site(directory, "");
        node = site.node("n1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"raw", "subvol"})
    void aTemplateIsRenamedOnceAndReplacesNothing(String format) throws Exception {
        var disk = allocate(node, "local", "", format);
        var base = node.makeTemplate(disk.id());
        assertThat(base.id()).isEqualTo("local:100/base-100-disk-0." + format);
        assertThat(node.makeTemplate(disk.id())).isEqualTo(base).isEqualTo(node.makeTemplate(base.id()));
        allocate(node, "local", disk.id().replace("local:", ""), "");
        assertThatThrownBy(() -> node.makeTemplate(disk.id())).hasMessageContaining("already exists");
        node.free(base.id());
        site.files.put("nodes/n1/qemu-server/101.conf", "ide0: " + disk.id());
        assertThatThrownBy(() -> node.makeTemplate(disk.id())).hasMessageContaining("used by guest 101");
    }

    @Test
    void aFileGrowsUnlessQemuHasItOpen() throws Exception {
        var disk = allocate(node, "local", "vm-100-cloudinit", "");
        assertThat(disk.id()).isEqualTo("local:100/vm-100-cloudinit.raw");
        assertThat(node.resize(disk.id(), (2 << 20) - 1, true).bytes()).isEqualTo(2 << 20);
        assertThat(node.resize(disk.id(), 1, false)).isEqualTo(disk);
        node.resize(disk.id(), 2 << 20, false);
        assertThat(disk.path()).hasSize(2 << 20);
        assertThatThrownBy(() -> node.resize(disk.id(), Long.MAX_VALUE, false)).hasMessageContaining("1 EiB");
    }

    @Test
    void aBackupInItsDirectoryIsAVolume() throws Exception {
        var file = Files.writeString(
                node.directory("local", "backup").resolve("vzdump-lxc-100-2026_01_02-03_04_05.qva"), "x");
        var backup =
                new Volume("local:backup/" + file.getFileName(), file, "qva", "backup", 1, OptionalLong.of(100), false);
        assertThat(node.list("local")).containsExactly(backup);
        node.freeUnused(backup.id());
        assertThat(file).doesNotExist();
        assertThatThrownBy(() -> node.directory("local", "import")).hasMessageContaining("does not allow");
    }

    @Test
    void aTrailingCommentNamesNeitherANodeNorANewDirectory() throws Exception {
        var config = "dir: loc\n\tpath /srv/loc # second disk\n\tcontent images\n\tnodes n2\t# not n1\n";
        site.configure(config);
        assertThat(StorageConfig.parse(config.getBytes(UTF_8)).problems())
                .extracting(FormatProblem::line)
                .containsExactly(2, 4);
        assertThatThrownBy(() -> allocate(node, "loc", "", "")).hasMessageContaining("not enabled on n1");
        assertThatThrownBy(() -> allocate(site.node("n2"), "loc", "", "")).hasMessageContaining("a comment follows");
        assertThat(site.directory.resolve("n2")).doesNotExist();

        site.write("n2/srv/loc # second disk/images/100/vm-100-disk-0.raw", new byte[1]);
        assertThat(site.node("n2").list("loc")).as("a disk that 0.2.0 created").hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"lvmthin", "rbd"})
    void aPluginKeepsATypeThatIsNowBuiltIn(String type) throws Exception {
        site.configure(type + ": vendor\n");
        var disk = new Volume(
                "vendor:vm-100-disk-0",
                site.directory.resolve("disk"),
                "raw",
                "images",
                1,
                OptionalLong.of(100),
                false);
        var driver = (StorageDriver) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {StorageDriver.class},
                (proxy, method, arguments) -> method.isDefault()
                        ? InvocationHandler.invokeDefault(proxy, method, arguments)
                        : List.of(new ListedVolume(disk, Instant.EPOCH)));
        node.addDriver(driver, Map.of(StorageDriver.TYPE, type));
        assertThat(node.activate(disk.id())).isEqualTo(disk).isEqualTo(node.makeTemplate(disk.id()));
        assertThatThrownBy(() -> node.resize(disk.id(), 2, false)).hasMessageContaining("cannot resize volumes");
    }
}
