package org.quorate.cluster.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KnownHostsTest {
    @TempDir
    Path folder;

    @Test
    void theListOfTheClusterBecomesAFileOfTheMachine() throws Exception {
        var ofCluster = Files.writeString(folder.resolve("known_hosts"), "n1 ssh-rsa AAAA\n");
        var list = Files.createSymbolicLink(folder.resolve("ssh_known_hosts"), ofCluster);
        KnownHosts.unmerge(list);
        KnownHosts.unmerge(list);
        assertThat(list).isRegularFile().content().isEqualTo("n1 ssh-rsa AAAA\n");
        assertThat(Files.isSymbolicLink(list)).isFalse();
        assertThat(ofCluster).exists();
    }
}
