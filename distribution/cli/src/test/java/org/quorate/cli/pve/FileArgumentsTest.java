package org.quorate.cli.pve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.launcher.StartException;

class FileArgumentsTest {
    private static String resolve(Path directory, String line) throws StartException {
        var words = List.of(line.split(" ", -1));
        return String.join(" ", FileArguments.resolve(words.subList(0, 2), words.subList(2, words.size()), directory))
                .replace(directory.toString(), "DIR");
    }

    @Test
    void onlyTheImageBecomesAPath(@TempDir Path directory) throws Exception {
        for (var name : List.of("100", "a.img", "local")) {
            Files.createFile(directory.resolve(name));
        }
        assertThat(resolve(directory, "qm importdisk 100 ./a.img local")).isEqualTo("100 DIR/a.img local");
        assertThat(resolve(directory, "qm restore --storage local a.img 100"))
                .isEqualTo("--storage local DIR/a.img 100");
        assertThat(resolve(directory, "guest backup 100 --dumpdir=.")).isEqualTo("100 --dumpdir=DIR");
    }

    @Test
    void publicKeysAreReadAndPrivateKeysRefused(@TempDir Path directory) throws Exception {
        Files.writeString(directory.resolve("id.pub"), "\uFEFFssh-rsa AAAA+b\r\n");
        Files.writeString(directory.resolve("id"), "-----BEGIN OPENSSH PRIVATE KEY-----\n");
        assertThat(resolve(directory, "qm set 100 --sshkeys id.pub")).endsWith(" ssh-rsa%20AAAA%2Bb%0A");
        assertThat(resolve(directory, "qm set 100 --sshkey id.pub")).startsWith("100 --sshkeys ssh-rsa%20");
        assertThat(resolve(directory, "pct create 100 -ssh-public-keys=id.pub")).endsWith("=ssh-rsa AAAA+b\n");
        assertThatThrownBy(() -> resolve(directory, "qm set 100 --sshkeys id")).hasMessageContaining(".pub file");
        Files.writeString(directory.resolve("hostname"), "n2\n");
        assertThatThrownBy(() -> resolve(directory, "qm set 100 --sshkeys hostname"))
                .hasMessageContaining("must hold public keys");
        assertThatThrownBy(() -> resolve(directory, "qm set 100 --sshkeys none"))
                .hasMessageContaining("cannot read");
    }
}
