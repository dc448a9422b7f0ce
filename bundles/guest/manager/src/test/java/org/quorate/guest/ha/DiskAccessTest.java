package org.quorate.guest.ha;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.pve.formats.GuestConfig;
import org.quorate.pve.formats.GuestType;
import org.quorate.pve.formats.ReplicationConfig;
import org.quorate.pve.formats.StorageConfig;
import org.quorate.spi.guest.ReplicaGuard.Replica;

class DiskAccessTest {
    private static final String DISK = "own:100/vm-100-disk-0.raw";
    private static final String STORAGES =
            "dir: san\n\tpath /san\n\tshared 1\n\tnodes n1,n2\n\ndir: own\n\tpath /own\n";

    private static Optional<String> obstacle(String setting, String node) {
        return disks(setting).obstacle(node);
    }

    private static DiskAccess disks(String setting, Replica... replicas) {
        return new DiskAccess(
                100,
                GuestConfig.parse("100.conf", GuestType.QEMU, (setting + "\n").getBytes(UTF_8)),
                StorageConfig.parse(STORAGES.getBytes(UTF_8)),
                ReplicationConfig.parse("local: 100-0\n\ttarget n2\n\nlocal: 100-1\n\ttarget n4\n".getBytes(UTF_8)),
                List.of(replicas));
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

    private static Replica replica(String node, long minutes) {
        return new Replica(node, Instant.ofEpochSecond(60 * minutes), List.of(DISK), false);
    }

    @Test
    void aMuchOlderCopyWaitsForTheNewestWhileThatHasAJob() {
        var setting = "scsi0: " + DISK;
        var disks = disks(setting, replica("n4", 61), replica("n2", 0));
        assertThat(disks.recoveryOrder()).containsExactly("n4", "n2");
        assertThat(disks.obstacle("n4")).isEmpty();
        assertThat(disks.obstacle("n2").orElseThrow()).contains("node n4 has one from", "pvesr delete");
        assertThat(disks(setting, replica("n4", 60), replica("n2", 0)).obstacle("n2"))
                .isEmpty();
        assertThat(disks(setting, replica("n3", 61), replica("n2", 0)).obstacle("n2"))
                .isEmpty();
        assertThat(disks("scsi0: san:100/a.raw", replica("n4", 61), replica("n2", 0))
                        .obstacle("n2"))
                .isEmpty();
    }

    @Test
    void theDoctorWarnsIfNoOtherNodeReachesTheDisks() {
        var disks = disks("scsi0: own:100/vm-100-disk-0.raw");
        var finding = RecoveryCheck.finding(disks, "n1", List.of("n1", "n3")).orElseThrow();
        assertThat(finding.message()).contains("vm:100", "own:100/vm-100-disk-0.raw");
        assertThat(finding.remedy()).contains("shared storage", "pvesr create-local-job 100-0");
        var nodes = List.of("n1", "n2", "n3");
        assertThat(RecoveryCheck.finding(disks, "n1", nodes).orElseThrow().message())
                .contains("n2: it has not reported a complete copy");
        assertThat(RecoveryCheck.finding(disks("scsi0: " + DISK, replica("n2", 0)), "n1", nodes))
                .isEmpty();
        var grown = disks("scsi0: " + DISK + "\nscsi1: own:100/new.raw", replica("n2", 0));
        assertThat(RecoveryCheck.finding(grown, "n1", nodes).orElseThrow().message())
                .contains("scsi1 (own:100/new.raw) has not been copied");
        assertThat(RecoveryCheck.finding(disks, "n1", List.of("n1"))).isEmpty();
    }
}
