package org.quorate.guest.ha;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.pve.formats.GuestConfig;
import org.quorate.pve.formats.GuestType;
import org.quorate.pve.formats.ReplicationConfig;
import org.quorate.pve.formats.StorageConfig;

class DiskAccessTest {
    private static final String STORAGES =
            "dir: san\n\tpath /san\n\tshared 1\n\tnodes n1,n2\n\ndir: own\n\tpath /own\n";

    private static Optional<String> obstacle(String setting, String node) {
        return disks(setting).obstacle(node);
    }

    private static DiskAccess disks(String setting) {
        return new DiskAccess(
                100,
                GuestConfig.parse("100.conf", GuestType.QEMU, (setting + "\n").getBytes(UTF_8)),
                StorageConfig.parse(STORAGES.getBytes(UTF_8)),
                ReplicationConfig.parse("local: 100-0\n\ttarget n2\n".getBytes(UTF_8)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            scsi0: san:100/vm-100-disk-0.raw | n2
            scsi0: own:100/vm-100-disk-0.raw | n2
            scsi0: /dev/sdb,shared=1 | n3
            ide2: none,media=cdrom | n3
            unused0: own:100/vm-100-disk-0.raw | n3
            """)
    void sharedAndReplicatedDisksAreReachable(String setting, String node) {
        assertThat(obstacle(setting, node)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            scsi0: san:100/vm-100-disk-0.raw | n3 | is not available there
            scsi0: own:100/vm-100-disk-0.raw | n3 | nor replicated there
            scsi0: own:100/vm-100-disk-0.raw,replicate=0 | n2 | nor replicated there
            scsi0: /dev/sdb | n2 | belongs to the host
            ide2: own:iso/a.iso,media=cdrom | n2 | eject the medium
            """)
    void otherDisksRuleANodeOut(String setting, String node, String reason) {
        assertThat(obstacle(setting, node)).get().asString().contains(reason);
    }

    @Test
    void theDoctorWarnsIfNoOtherNodeReachesTheDisks() {
        var disks = disks("scsi0: own:100/vm-100-disk-0.raw");
        var finding = RecoveryCheck.finding(disks, "n1", List.of("n1", "n3")).orElseThrow();
        assertThat(finding.message()).contains("vm:100", "own:100/vm-100-disk-0.raw");
        assertThat(finding.remedy()).contains("shared storage", "pvesr create-local-job 100-0");
        assertThat(RecoveryCheck.finding(disks, "n1", List.of("n1", "n2", "n3")))
                .isEmpty();
        assertThat(RecoveryCheck.finding(disks, "n1", List.of("n1"))).isEmpty();
    }
}
