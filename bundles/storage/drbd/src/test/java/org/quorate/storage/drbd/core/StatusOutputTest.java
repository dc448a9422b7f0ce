package org.quorate.storage.drbd.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.storage.drbd.core.Copy.Volume;

class StatusOutputTest {
    private static final List<Volume> DISK = List.of(new Volume(0, 0, "UpToDate", ""));

    @Test
    void readsAConnectedResourceOfVersion8() {
        assertThat(StatusOutput.parse(Recorded.of("resolved.b").status()))
                .containsExactly(new Copy("r0", "Secondary", DISK, List.of("Connected"), List.of("Established")));
    }

    @Test
    void version8ListsNoPeerWhenItIsStandAlone() {
        assertThat(StatusOutput.parse(Recorded.of("disconnected.a").status()))
                .containsExactly(new Copy("r0", "Primary", DISK, List.of("StandAlone"), List.of()));
    }

    /** This text is not recorded, because Debian's kernel has no DRBD 9. */
    @Test
    void readsVersion9WithWrappedLinesSeveralPeersAndAClient() {
        var copies = StatusOutput.parse("""
                guests node-id:0 role:Primary suspended:no force-io-failures:no
                  volume:0 minor:1000 disk:UpToDate backing_dev:/dev/pool/guests quorum:yes
                      blocked:no
                  volume:1 minor:1001 disk:Inconsistent backing_dev:/dev/pool/logs quorum:yes
                      blocked:no
                  a-peer-with-a-name-that-fills-the-line.cluster.example.org node-id:1
                      connection:Connected role:Secondary congested:no ap-in-flight:0
                    volume:0 replication:Established peer-disk:UpToDate resync-suspended:no
                    volume:1 replication:SyncTarget peer-disk:UpToDate done:12.50
                        resync-suspended:no
                  n3 node-id:2 connection:StandAlone role:Unknown congested:no
                    volume:0 replication:Off peer-disk:DUnknown resync-suspended:no

                remote node-id:0 role:Secondary suspended:no
                  volume:0 minor:7 disk:Diskless client:yes backing_dev:none quorum:yes
                  n2 node-id:1 connection:Connecting role:Unknown congested:no

                """);

        assertThat(copies)
                .containsExactly(
                        new Copy(
                                "guests",
                                "Primary",
                                List.of(new Volume(0, 1000, "UpToDate", ""), new Volume(1, 1001, "Inconsistent", "")),
                                List.of("Connected", "StandAlone"),
                                List.of("Established", "SyncTarget", "Off")),
                        new Copy(
                                "remote",
                                "Secondary",
                                List.of(new Volume(0, 7, StatusOutput.CLIENT, "")),
                                List.of("Connecting"),
                                List.of()));
    }

    @Test
    void aNodeMayHaveNoResource() {
        assertThat(StatusOutput.parse("")).isEmpty();
        assertThat(StatusOutput.parse("# No currently configured DRBD found.\n"))
                .isEmpty();
    }

    @Test
    void namesTheLineThatLacksAField() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> StatusOutput.parse("r0 role:Primary\n  volume:0 disk:UpToDate\n"))
                .withMessage("found no minor in 'volume:0 disk:UpToDate'");
    }
}
