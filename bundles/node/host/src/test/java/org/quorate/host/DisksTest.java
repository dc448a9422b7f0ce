package org.quorate.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses scripts in place of lsblk and smartctl. */
class DisksTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final String LSBLK = """
            echo '{"blockdevices": [
              {"path": "/dev/zram0", "type": "disk", "size": 4096},
              {"path": "/dev/sr0", "type": "rom", "size": 4096},
              {"path": "/dev/sda", "type": "disk", "size": 4000787030016, "rota": true, "pttype": "gpt", "model": "Big ", "serial": null,
               "children": [{"path": "/dev/sda1", "type": "part", "size": 1024, "fstype": "LVM2_member"}]},
              {"path": "/dev/nvme0n1", "type": "disk", "size": 2048, "rota": false, "tran": "nvme"}]}'
            """;

    private static final String SMARTCTL = """
            case "$*" in
            */dev/sda) echo '{"smart_status": {"passed": false}, "ata_smart_attributes": {"table": [
              {"id": 5, "name": "Reallocated_Sector_Ct", "value": 3, "worst": 2, "thresh": 10, "when_failed": "now",
               "flags": {"string": "PO--CK "}, "raw": {"value": 900, "string": "900"}}]}}'; exit 8;;
            *) echo '{"smartctl": {"output": ["Percentage Used: 7%"]}, "smart_status": {"passed": true},
              "nvme_smart_health_information_log": {"percentage_used": 7}}';;
            esac
            """;

    @TempDir
    Path directory;

    private JsonProgram script(String name, String body, Duration timeout) throws IOException {
        var file = Files.writeString(directory.resolve(name), "#!/bin/sh\n" + body);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
        return new JsonProgram(file.toString(), timeout);
    }

    private Disks disks(JsonProgram smartctl) throws IOException {
        return new Disks(script("lsblk", LSBLK, TIMEOUT), smartctl);
    }

    @Test
    void disksAreListedWithTheirUseAndHealth() throws Exception {
        var disks = disks(script("smartctl", SMARTCTL, TIMEOUT));
        var listed = disks.list(true, true);
        assertThat(listed)
                .map(each -> String.join(
                        " ",
                        each.disk().devpath(),
                        each.disk().type(),
                        each.disk().used().orElse("-"),
                        each.health()))
                .containsExactly(
                        "/dev/sda hdd partitions FAILED",
                        "/dev/sda1 partition LVM UNKNOWN",
                        "/dev/nvme0n1 nvme - PASSED");
        var first = listed.getFirst().disk();
        assertThat(List.<Object>of(first.size(), first.gpt(), first.model(), first.serial()))
                .containsExactly(4_000_787_030_016L, true, "Big", "unknown");
        assertThat(listed.getLast().wearout()).hasValue(93L);
        assertThat(disks.list(false, false)).map(Disks.Listed::health).containsExactly("UNKNOWN", "UNKNOWN");
    }

    @Test
    void smartDataHasAttributesOrText() throws Exception {
        var disks = disks(script("smartctl", SMARTCTL, TIMEOUT));
        assertThat(disks.smart("/dev/sda").attributes())
                .hasValue(List.of(new Smart.Attribute(
                        "5", "Reallocated_Sector_Ct", 3, 3, 2, 10, "900", "PO--CK", "FAILING_NOW")));
        assertThat(disks.smart("/dev/nvme0n1").text()).hasValue("Percentage Used: 7%\n");
        assertThatThrownBy(() -> disks.smart("/dev/sr0")).hasMessage("disk '/dev/sr0' does not exist");
    }

    @Test
    void aMissingBrokenOrHangingSmartctlLeavesTheListUsable() throws Exception {
        var reasons = Map.of(
                "Cannot run program",
                        new JsonProgram(directory.resolve("missing").toString(), TIMEOUT),
                "code 2 and printed no JSON", script("broken", "echo usage; exit 2", TIMEOUT),
                "did not finish", script("hanging", "exec sleep 600", Duration.ofMillis(50)));
        for (var reason : reasons.entrySet()) {
            var disks = disks(reason.getValue());
            assertThat(disks.list(false, true)).map(Disks.Listed::health).containsExactly("UNKNOWN", "UNKNOWN");
            assertThatThrownBy(() -> disks.smart("/dev/sda")).hasMessageContaining(reason.getKey());
        }
    }
}
