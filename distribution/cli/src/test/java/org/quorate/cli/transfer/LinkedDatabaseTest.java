package org.quorate.cli.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.quorate.cli.transfer.TestFiles.contents;
import static org.quorate.cli.transfer.TestFiles.quorate;
import static org.quorate.cli.transfer.TestFiles.store;
import static org.quorate.cli.transfer.TestFiles.stored;
import static org.quorate.cli.transfer.TestFiles.unpack;
import static org.quorate.cli.transfer.TestFiles.write;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.launcher.PmxcfsLock;

/** Runs commands in the home of {@code quorate-pve}, whose {@code db} is a link to the directory of pmxcfs. */
class LinkedDatabaseTest {
    @TempDir
    Path root;

    private Path home() {
        return root.resolve("var/lib/quorate");
    }

    private Path database() {
        return root.resolve("var/lib/pve-cluster/config.db");
    }

    @BeforeEach
    void install() throws Exception {
        store(database(), Map.of("storage.cfg", "saved"));
        write(database().resolveSibling(PmxcfsLock.FILE), "");
        Files.createDirectories(root.resolve("usr/share/quorate-pve"));
        Files.createSymbolicLink(Files.createDirectories(home()).resolve("db"), root.resolve("var/lib/pve-cluster"));
    }

    @Test
    void importAndRestoreRespectTheLockAndTheFilesOfProxmox() throws Exception {
        var dump = write(database().resolveSibling("backup/config-1.sql.gz"), "dump");
        var archive = root.resolve("backup.tar.gz");
        var source = root.resolve("source");
        write(source.resolve("storage.cfg"), "imported");
        try (var _ = PmxcfsLock.take(database())) {
            quorate("backup", "--home", home(), archive);
            assertThatThrownBy(() -> quorate("import", "--home", home(), source))
                    .hasMessageContaining("in use by pmxcfs");
            assertThatThrownBy(() -> quorate("import", "--db", database(), source))
                    .hasMessageContaining("in use by pmxcfs");
            assertThatThrownBy(() -> quorate("restore", "--home", home(), archive))
                    .hasMessageContaining("in use by pmxcfs");
        }
        assertThat(unpack(archive)).doesNotContainValue("dump");

        quorate("import", "--home", home(), source);
        assertThat(stored(database(), "storage.cfg")).isEqualTo("imported");
        quorate("restore", "--home", home(), archive);

        assertThat(stored(database(), "storage.cfg")).isEqualTo("saved");
        assertThat(home().resolve("db")).isSymbolicLink();
        assertThat(database().resolveSibling(PmxcfsLock.FILE)).exists();
        assertThat(dump).hasContent("dump");
    }

    @ParameterizedTest
    @ValueSource(strings = {"create one", "add host.invalid", "leave", "qdevice setup host.invalid", "qdevice remove"})
    void membershipIsLeftToProxmox(String command) throws Exception {
        var before = contents(root);
        var arguments = Stream.concat(Stream.of("pvecm", "--home", home()), Stream.of(command.split(" ")))
                .toArray();
        assertThatThrownBy(() -> quorate(arguments)).hasMessageContaining("/usr/bin/pvecm");
        assertThat(contents(root)).isEqualTo(before);
    }
}
