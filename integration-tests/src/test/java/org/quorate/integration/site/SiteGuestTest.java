package org.quorate.integration.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.integration.packages.Debian;

@Tag("system")
@Tag("safety")
class SiteGuestTest extends OnSite {
    /** {@link GuestMatrixTest} does the same with other hardware, and adds backup, cloning and an interrupted migration. */
    @Test
    void theWizardsGuestSurvivesMigrationReplicationAndFailoverAndDetectsACorruptBlock() {
        new Ordeal(site, List.of(Hardware.wizard(Debian.selected()))).run(false);
        assertThat(n2.run("qm config 100"))
                .contains("cpu: x86-64-v2-AES", "scsihw: virtio-scsi-single", "firewall=1", "media=cdrom")
                .containsPattern("scsi0: .*iothread=1.*\nscsi1: .*iothread=1");

        n2.run(
                "printf corrupt | dd of=$(pvesm path local-dir:100/vm-100-disk-1.raw) bs=1 conv=notrunc,fsync seek=$(((48 << 20) + 7 * 4096 + 99))");
        var corrupted = new Guest(site, 100).awaitProgress();
        assertThat(corrupted.errors()).isOne();
        assertThat(corrupted.messages()).singleElement().asString().contains("block 7 ", "is corrupt");
        n2.run("rm /etc/pve/ha/{rules,fence}.cfg; ha-manager remove vm:100; pvesr delete 100-0 --force");
        n2.await("qm shutdown 100; qm status 100", "stopped");
    }
}
