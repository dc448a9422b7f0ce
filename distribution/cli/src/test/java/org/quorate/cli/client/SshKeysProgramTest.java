package org.quorate.cli.client;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.launcher.StartException;

class SshKeysProgramTest {
    @TempDir
    Path folder;

    @Test
    void aMachineWithoutKeysIsToldHowToMakeThem() {
        assertThatThrownBy(() -> PvecmProgram.run(
                        List.of("sshkeys", "--home", folder.toString(), "--user-keys", folder.toString())))
                .isInstanceOf(StartException.class)
                .hasMessageContaining("has no id_*.pub; create one with 'ssh-keygen -t ed25519'");
    }
}
