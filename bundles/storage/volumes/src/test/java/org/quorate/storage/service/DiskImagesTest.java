package org.quorate.storage.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.quorate.storage.service.Site.allocate;
import static org.quorate.storage.service.Site.run;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.storage.Volume;

/** Inspects and copies the images that the real {@code qemu-img} creates. */
@Tag("system")
class DiskImagesTest {
    private final Site site;
    private final NodeStorage node;
    private final Path imports;
    private final List<String> log = new ArrayList<>();

    DiskImagesTest(@TempDir Path directory) throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/qemu-img")), "qemu-utils");
        site = new Site(directory, "dir: local\n\tpath /a\n\tcontent images,rootdir,import\n");
        node = site.node("n1", Path.of("/usr/bin"));
        imports = node.directory("local", "import");
        shell("seq 1000 >data.raw; truncate -s 64M data.raw");
    }

    private String shell(String script) throws Exception {
        return run("sh", "-ec", "cd \"$0\"; " + script, imports.toString());
    }

    private Volume empty(String format) throws Exception {
        return node.allocate("local", 100, Optional.empty(), Optional.of(format), 65 << 20);
    }

    @ParameterizedTest
    @CsvSource({
        "raw, qcow2",
        "qcow2 -c, raw",
        "vmdk, raw",
        "vmdk -o subformat=streamOptimized, vmdk",
        "vdi, raw",
        "vhdx, raw",
        "vpc -o force_size, raw"
    })
    void anImageIsCopiedSparselyWhateverItsName(String from, String to) throws Exception {
        shell("qemu-img convert -O " + from + " data.raw upload.part");
        var source = node.inspect(imports + "/upload.part");
        assertThat(from).startsWith(source.format());
        assertThat(source.bytes()).isEqualTo(64 << 20);
        var target = empty(to);
        node.copy(source, target, 0, log::add);
        assertThat(shell("qemu-img compare data.raw " + target.path())).contains("identical");
        assertThat(Long.parseLong(shell("stat -c %b " + target.path()))).isLessThan(2048);
        assertThat(log).anyMatch(line -> line.endsWith("100% of 64 MiB"));
    }

    @ParameterizedTest
    @CsvSource({
        "qemu-img create -f qcow2 -b data.raw -F raw bad.qcow2, bad.qcow2, backing files",
        "qemu-img create -f qcow2 -b data.raw -F raw bad.raw, bad.raw, backing files",
        "qemu-img create -f qcow2 -o data_file=other bad.qcow2 1M, bad.qcow2, external data files",
        "qemu-img create -f vmdk -o subformat=monolithicFlat bad.vmdk 1M, bad.vmdk, several files",
        "qemu-img create -f vmdk -o subformat=twoGbMaxExtentSparse bad.vmdk 1M, bad-s001.vmdk, several files",
        "qemu-img create -f vmdk a.vmdk 1M; qemu-img create -f vmdk -b a.vmdk -F vmdk bad.vmdk, bad.vmdk, backing files",
        "qemu-img create -f qed -b data.raw -F raw bad.raw, bad.raw, not a supported disk image",
        "qemu-img create -f qcow bad.qcow2 1M, bad.qcow2, version",
        "echo text | gzip >bad.raw, bad.raw, unpack it",
        "echo Not Found >bad.qcow2, bad.qcow2, not a qcow2 image",
        "seq 300000 >a; qemu-img convert -O qcow2 a bad.raw; truncate -s 1M bad.raw, bad.raw, truncated",
        "seq 300000 >a; qemu-img convert -O vmdk a bad.raw; truncate -s 1M bad.raw, bad.raw, truncated",
        "touch bad.raw, bad.raw, empty"
    })
    void aHostileOrDamagedImageIsRefused(String script, String name, String reason) throws Exception {
        shell(script);
        var id = "local:import/" + name;
        assertThatThrownBy(() -> node.inspect(id)).hasMessageContainingAll(id, reason);
        if (!name.endsWith(".raw")) {
            var source = node.activate(id);
            assertThatThrownBy(() -> node.copy(source, empty("raw"), 0, log::add))
                    .hasMessageStartingWith("cannot copy");
        }
    }

    @Test
    void aHeaderThatAGuestWroteIsOnlyData() throws Exception {
        var disk = empty("raw");
        shell("qemu-img create -f qcow2 -b $PWD/data.raw -F raw header; dd if=header conv=notrunc of=" + disk.path());
        var target = empty("raw");
        node.copy(node.inspect(disk.id()), target, 0, log::add);
        assertThat(Files.mismatch(disk.path(), target.path())).isEqualTo(-1);
    }

    @Test
    void anImageThatIsReplacedAfterItsCheckFailsTheCopy() throws Exception {
        var source = node.inspect("local:import/data.raw");
        site.program("qemu-img", "echo new >new; mv new " + source.path() + "; exec /usr/bin/qemu-img \"$@\"");
        assertThatThrownBy(() -> node.copy(source, empty("raw"), 0, log::add)).hasMessageContaining("was replaced");
    }

    @Test
    void aSmallTargetIsRefusedUntilItHasGrown() throws Exception {
        var source = node.inspect("local:import/data.raw");
        var target = allocate(node, "local", "", "qcow2");
        assertThatThrownBy(() -> node.copy(source, target, 0, log::add)).hasMessageContaining("smaller");
        node.copy(source, node.resize(target.id(), source.bytes(), false), 0, log::add);
        assertThat(shell("qemu-img compare data.raw " + target.path())).contains("identical");
    }

    @Test
    void anInterruptEndsALimitedCopy() throws Exception {
        shell("yes | head -c 32M >data.raw");
        var target = empty("raw");
        assertThatThrownBy(() -> node.copy(
                        node.inspect("local:import/data.raw"),
                        target,
                        1024,
                        _ -> Thread.currentThread().interrupt()))
                .isInstanceOf(InterruptedException.class);
        assertThat(Files.mismatch(imports.resolve("data.raw"), target.path())).isLessThan(32 << 20);
        node.free(target.id()); // refused while a process has the file open
    }

    @Test
    void aDirectoryKeepsOwnersLinksAndAttributes() throws Exception {
        var source = empty("subvol");
        var target = empty("subvol");
        shell("cd " + source.path() + "; touch .a; ln .a b; ln -s /missing c; chown 100000 . b; chmod 4711 . b");
        Files.setAttribute(source.path().resolve("b"), "user:mark", new byte[] {7});
        node.copy(source, target, 0, log::add);
        var listing = "; stat -c '%N %u %a %h' . .a b c";
        assertThat(shell("cd " + target.path() + listing)).isEqualTo(shell("cd " + source.path() + listing));
        assertThat(Files.getAttribute(target.path().resolve("b"), "user:mark")).isEqualTo(new byte[] {7});
    }

    /** The check of this image takes longer than any query of a storage may. */
    @Test
    void theCheckOfALargeImageMayTakeItsTime() throws Exception {
        shell("qemu-img create -f qcow2 large.qcow2 1T");
        site.program("qemu-img", "[ $1 != check ] || sleep 21\nexec /usr/bin/qemu-img \"$@\"");
        assertThat(node.inspect("local:import/large.qcow2").bytes()).isEqualTo(1L << 40);
    }
}
