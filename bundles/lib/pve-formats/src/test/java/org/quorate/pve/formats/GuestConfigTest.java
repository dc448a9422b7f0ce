package org.quorate.pve.formats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class GuestConfigTest {
    private static final String VM = """
            #first%3A line
            #Gr%C3%BC%C3%9Fe
            agent: 1
            boot: order=ide2;scsi0;net0
            cores: 2
            cpulimit: 1.5
            ide2: local:iso/a.iso,media=cdrom,size=600M
            memory: current=2048
            name: web
            onboot: 1
            parent: before
            scsi0: local-lvm:vm-100-disk-0,iothread=1,size=32G
            sockets: 2

            [PENDING]
            cores: 4
            delete: agent,!unused0

            [special:cloudinit]
            added: net0

            [before]
            #old
            name: shop
            snaptime: 1767225600
            """;

    private static GuestConfig parse(GuestType type, String text) {
        return GuestConfig.parse("100.conf", type, text.getBytes(UTF_8));
    }

    @Test
    void sectionsAndTypesSurviveEachWayOfSavingTheFile() {
        for (var text : List.of(
                VM,
                "\uFEFF" + VM,
                VM.replace("\n", "\r\n"),
                VM.strip(),
                VM.replaceAll("(?m)^(\\w+): ", "$1:\t"),
                VM.replace("PENDING", "pending"))) {
            var config = parse(GuestType.QEMU, text);
            assertThat(config.problems()).isEmpty();
            assertThat(config.digest()).isEqualTo(Digest.of(text.getBytes(UTF_8)));
            assertThat(config.name()).contains("web");
            assertThat(config.current().description()).isEqualTo("first: line\nGrüße");
            assertThat(config.current().values())
                    .containsAllEntriesOf(Map.of("cores", 2L, "cpulimit", 1.5, "onboot", true, "agent", "1"));
            assertThat(config.pending()).isEqualTo(Map.of("cores", 4L));
            assertThat(config.pendingDeletions()).isEqualTo(Map.of("agent", false, "unused0", true));
            assertThat(config.next().values()).containsEntry("cores", 4L).doesNotContainKey("agent");
            assertThat(config.special("cloudinit").orElseThrow().text("added")).contains("net0");
            assertThat(config.snapshots())
                    .isEqualTo(Map.of(
                            "before",
                            new GuestSettings("old", Map.of("name", "shop", "snaptime", 1767225600L), List.of())));
            assertThat(GuestSize.of(config))
                    .isEqualTo(new GuestSize(OptionalLong.of(4), 2L << 30, OptionalLong.of(32L << 30)));
        }
    }

    @Test
    void aContainerKeepsRawKeysInOrderAndInvalidValuesAsText() {
        var config = parse(GuestType.LXC, """
                memory: 256
                swap: lots
                rootfs: local:101/vm-101-disk-0.raw,size=0.5G
                lxc.cgroup2.devices.allow: c 10:200 rwm
                lxc.cgroup2.devices.allow = c 1:3 r
                lxc.cap.drop:
                [pve:pending]
                memory: 512
                """);
        assertThat(config.current().lxc())
                .extracting(Map.Entry::getValue)
                .containsExactly("c 10:200 rwm", "c 1:3 r", "");
        assertThat(config.next().values()).containsEntry("memory", 512L).containsEntry("swap", "lots");
        assertThat(config.problems()).extracting(FormatProblem::line).containsExactly(2);
        assertThat(GuestSize.of(config))
                .isEqualTo(new GuestSize(OptionalLong.empty(), 256L << 20, OptionalLong.of(512L << 20)));
    }

    @Test
    void eachIgnoredLineIsReported() {
        var config = parse(
                GuestType.QEMU,
                "Memory: 1\ncores:\u00A02\nname: a\nname: b\nonboot\u00A0: 1\nscsi31: x\n[a b]\nname: c\n");
        assertThat(config.current().values()).isEqualTo(Map.of("name", "b"));
        assertThat(config.snapshots()).isEmpty();
        assertThat(config.problems()).extracting(FormatProblem::line).containsExactly(1, 2, 4, 5, 6, 7);
        assertThat(config.problems().get(0).message()).contains("did you mean memory?");
        assertThat(config.problems().get(1).message()).contains("no-break space");
        assertThat(config.problems().get(3).message()).contains("no-break space");
    }
}
