package org.quorate.cluster.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.spi.command.CommandFailedException;

class KeyGenerationTest {
    private static void keygen(int size, boolean force, String file) throws CommandFailedException {
        CredentialOperations.keygen(size, force, new LocalFile(file));
    }

    @TempDir
    Path folder;

    @Test
    void aKeyIsReplacedOnlyIfThatIsAskedFor() throws Exception {
        var file = folder.resolve("authkey").toString();
        keygen(256, false, file);
        assertThatThrownBy(() -> keygen(128, false, file)).hasMessageContaining(file);
        assertThat(Files.size(Path.of(file))).isEqualTo(256);
        keygen(128, true, file);
        assertThat(Files.size(Path.of(file))).isEqualTo(128);
    }

    @Test
    void aLengthThatNoClusterTakesIsRefused() {
        assertThatThrownBy(() -> keygen(3, false, folder.resolve("authkey").toString()))
                .hasMessage("keygen: a key has 128 to 4096 bytes, not 3; 256 are usual");
    }
}
