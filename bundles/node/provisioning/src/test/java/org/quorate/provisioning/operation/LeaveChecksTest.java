package org.quorate.provisioning.operation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.config.ClusterDeparture.Standing;

class LeaveChecksTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "dir: far>path /a>shared yes | true",
                "dir: far>path /a>shared on | true",
                "dir: far>path /a>shared | true",
                "lvm: far>vgname a>shared 1 # the SAN | true",
                "nfs: far>server a | true",
                "glusterfs: far>server a | true",
                "iscsi: far>portal a | true",
                "iscsidirect: far>portal a | true",
                "zfs: far>portal a | true",
                "pbs: far>server a | true",
                "dir: far>path /a>shared 0 | false",
                "dir: far>path /a | false"
            })
    void warnsOfStorageThatTheClusterShares(String section, boolean shared) {
        var content = ("\uFEFF" + section.replace(">", "\r\n\t") + "\r\n").getBytes(UTF_8);
        var tree = Tree.empty()
                .apply(new Change.Create("storage.cfg"), 1, 0)
                .after()
                .apply(new Change.Write("storage.cfg", 0, content), 1, 0)
                .after();

        var warnings = new LeaveChecks("n1", Standing.MEMBER, List.of(), tree).warnings();

        assertThat(warnings).hasSize(shared ? 1 : 0).allMatch(warning -> warning.contains("shared storage (far)"));
    }
}
