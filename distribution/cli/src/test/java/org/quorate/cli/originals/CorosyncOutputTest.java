package org.quorate.cli.originals;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.quorum.QuorumStatus;

/** Covers what {@code OriginalsDoctorTest} does not get from the real tools. */
class CorosyncOutputTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            A,V,NMW  | 1            Qdevice           | true
            A,NV,NMW | 0            Qdevice (votes 1) | false
            """)
    void aQDeviceIsNotAMember(String flags, String device, boolean cast) {
        var output = """
                Quorum provider:  corosync_votequorum
                Node ID:          4000000000
                Quorate:          Yes
                Quorum:           2
                Flags:            Quorate Qdevice

                    Nodeid      Votes    Qdevice Name
                         1          2         NR 192.0.2.1
                4000000000          1    %s 192.0.2.2 (local)
                         0          %s
                """.formatted(flags, device);

        var status = CorosyncOutput.quorum(output, Integer::toUnsignedString).orElseThrow();

        assertThat(status.nodes())
                .extracting(node -> node.name() + " " + node.votes())
                .containsExactly("1 2", "4000000000 1");
        assertThat(status.device())
                .contains(new QuorumStatus.Device(1, cast, Map.of(1, "NR", status.localNodeId(), flags)));
        assertThat(status.flags()).containsExactlyInAnyOrder(QuorumStatus.Flag.QUORATE, QuorumStatus.Flag.QDEVICE);
    }

    @Test
    void anErrorIsNotAStatus() {
        assertThat(CorosyncOutput.quorum("Cannot initialize CMAP service\n", Integer::toString))
                .isEmpty();
    }
}
