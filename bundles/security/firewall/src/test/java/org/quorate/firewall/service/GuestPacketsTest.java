package org.quorate.firewall.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.quorate.firewall.rules.Sites.ENABLED;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.filter.GuestPort;
import org.quorate.firewall.rules.Compiler;
import org.quorate.firewall.rules.Sites;

/** Sends real packets through the rules of guests. Boots Debian's kernel, because that of a build machine may lack bridge connection tracking. */
@Tag("system")
@Tag("soak")
class GuestPacketsTest {
    private static final Path KERNEL = Path.of("src/test/kernel");

    private static final String CLUSTER = ENABLED + """
            [IPSET blacklist]
            10.0.0.51
            [group web]
            IN HTTP(ACCEPT) -log info
            [RULES]
            IN HTTPS(ACCEPT)
            """;

    private static final String WEB = ENABLED + """
            [IPSET ipfilter-net0]
            10.0.1.110
            fd00:1::10
            fd00:2::110
            [RULES]
            GROUP web
            IN DNS(ACCEPT)
            IN SSH(ACCEPT) -source 10.0.0.1,10.0.1.150
            OUT SSH(REJECT)
            OUT DNS(DROP) -dest 10.0.0.1
            """;

    private static final String DB = ENABLED + """
            policy_out: DROP
            ipfilter: 1
            [RULES]
            IN HTTPS(ACCEPT) -source 10.0.0.10
            OUT Web(ACCEPT) -dest 10.0.0.10
            OUT HTTP(ACCEPT) -dest 10.0.0.50
            """;

    /** The addresses end in 1 for the host, 1x and 110 for web, 2x for db, 30 for a guest with a wrong MAC address, and 5x and 150 outside. */
    private static final String PROBES = """
            tcp 10.0.0.50 10.0.0.10 80 open
            tcp fd00:1::50 fd00:1::10 80 open
            udp 10.0.0.50 10.0.0.10 53 open
            udp fd00:1::50 fd00:1::10 53 open
            tcp 10.0.0.50 10.0.0.10 443 dropped
            tcp fd00:1::50 fd00:1::10 443 dropped
            udp 10.0.0.50 10.0.0.10 80 dropped
            tcp 10.0.0.50 10.0.0.10 22 dropped
            tcp 10.0.0.51 10.0.0.10 80 dropped
            tcp 10.0.0.10 10.0.0.50 443 open
            udp fd00:1::10 fd00:1::50 53 open
            tcp 10.0.0.10 10.0.0.50 22 dropped
            tcp fd00:1::10 fd00:1::50 22 dropped
            tcp 10.0.0.11 10.0.0.50 443 dropped
            tcp fd00:1::11 fd00:1::50 443 dropped
            tcp 10.0.0.1 10.0.0.10 22 open
            tcp 10.0.0.1 10.0.0.10 443 dropped
            tcp 10.0.0.10 10.0.0.1 443 open
            tcp 10.0.0.10 10.0.0.1 80 dropped
            udp 10.0.0.10 10.0.0.1 53 dropped
            tcp 10.0.0.10 10.0.0.20 443 open
            tcp 10.0.0.10 10.0.0.20 80 dropped
            tcp 10.0.0.20 10.0.0.10 80 open
            tcp 10.0.0.20 10.0.0.10 443 dropped
            tcp 10.0.0.20 10.0.0.50 80 open
            tcp 10.0.0.21 10.0.0.50 80 dropped
            tcp 10.0.0.20 10.0.0.50 443 dropped
            tcp 10.0.0.30 10.0.0.50 80 dropped
            tcp 10.0.1.150 10.0.1.110 22 open
            tcp fd00:2::150 fd00:2::110 80 open
            tcp 10.0.1.150 10.0.1.110 443 dropped
            tcp fd00:2::150 fd00:2::110 443 dropped
            tcp 10.0.1.110 10.0.1.150 443 open
            frame 10.0.0.10 10.0.0.50 8035 open
            frame 10.0.0.10 10.0.0.50 88b5 dropped
            tcp 10.0.0.50 10.0.0.1 443 open
            """;

    private static List<GuestPort> port(String device, int number, String... addresses) {
        return List.of(new GuestPort(0, device, "02:00:00:00:00:" + number, List.of(addresses)));
    }

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void filtersBetweenGuestsTheHostAndTheOutside(@TempDir Path directory) throws Exception {
        assumeTrue(
                new ProcessBuilder(
                                        "sh",
                                        "-c",
                                        "for p in apt-get busybox depmod nft python3 qemu-system-x86_64; do command -v $p || exit; done")
                                .start()
                                .waitFor()
                        == 0,
                "needs apt, busybox-static, kmod, nftables, python3 and qemu-system-x86");
        var compiler = new Compiler(Sites.site(), CLUSTER);
        var guests = compiler.guests(
                Map.of(100L, WEB, 101L, DB, 102L, ENABLED),
                Map.of(
                        100L,
                        port("web0", 10, "10.0.0.10"),
                        101L,
                        port("db0", 20, "10.0.0.20"),
                        102L,
                        port("forger0", 99)));
        assertThat(compiler.problems()).singleElement().asString().contains("REJECT acts as DROP");
        Files.writeString(directory.resolve("rules.nft"), compiler.host("").table() + guests.table());
        Files.writeString(directory.resolve("probe.nft"), Nft.BRIDGE_PROBE);
        Files.writeString(directory.resolve("probes"), PROBES);
        Files.copy(KERNEL.resolve("guests.py"), directory.resolve("guests.py"));
        Files.writeString(directory.resolve("job"), "nft --check -f probe.nft && python3 guests.py\n");

        var process = new ProcessBuilder(KERNEL.resolve("run").toString(), "target/kernel", directory.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();

        assertThat(new String(process.getInputStream().readAllBytes(), UTF_8).lines())
                .containsExactlyElementsOf(PROBES.lines().toList());
        assertThat(process.waitFor()).isZero();
    }
}
