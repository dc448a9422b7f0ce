package org.quorate.integration.corosync;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.integration.nodes.Await;

/** What is on the wire between corosync nodes and ours. */
@Tag("system")
class KnetConformanceTest extends KnetCheckpoints {
    /** So that each message is a packet. */
    private static final String ONE_BY_ONE = KNET + "\n  netmtu: 1500";

    private static final int ONE_PACKET_BYTES = 1300;

    @Test
    void checkpoint02To04EachAnswersThePingsAndTheProbesOfTheOther() throws IOException {
        try (var cluster = cluster(KNET, 1)) {
            cluster.whole();
            int pings = LONG ? 200 : 5; // a node that answers no probes is given up after 45 s
            for (var real : cluster.real()) {
                Await.within(
                        Duration.ofMinutes(3),
                        real + " got answers and knows how large a packet may be",
                        () -> statistic(real, 0, "rx_pong_packets") >= pings && statistic(real, 0, "mtu") == 1446);
                assertThat(real.log()).contains("host: " + OURS + " link: 0 is up");
                assertThat(statistic(real, 0, "tx_pong_packets")).isPositive();
                assertThat(statistic(real, 0, "up_count")).isOne();
                Await.until("so do we", () -> link(cluster, 0, real).matches(".* 1500 +connected, used"));
            }
        }
    }

    @Test
    void checkpoint05WhatNobodyMayHaveSentIsCountedAndChangesNothing() throws IOException {
        try (var cluster = cluster(KNET, 1)) {
            cluster.whole();
            long gathers = cluster.ours().counter("gather_entered");
            assertCounted(cluster, 1, "malformed", KnetPackets.internal(2, KnetPackets.PING, 1, 0));
            assertCounted(cluster, 1, "malformed", new byte[] {1});
            assertCounted(cluster, 1, "unlisted", KnetPackets.internal(KnetPackets.PING, 9));
            assertCounted(cluster, 1, "unlisted", KnetPackets.internal(1, KnetPackets.PING, 1, 5));
            assertCounted(cluster, 3, "forged", KnetPackets.internal(KnetPackets.PING, 1));
            assertCounted(cluster, OURS, "unlisted", KnetPackets.internal(KnetPackets.PING, 1));
            assertCounted(cluster, 1, "reflected", KnetPackets.internal(KnetPackets.PING, OURS));
            assertCounted(cluster, 1, "repeated", KnetPackets.internal(KnetPackets.PONG, 1));
            assertThat(cluster.ours().counter("gather_entered")).isEqualTo(gathers);
        }
    }

    @Test
    void checkpoint06DataBeginsWithOneWrapsOverZeroAndItsNumberIsAnnounced() throws IOException {
        try (var cluster = cluster(ONE_BY_ONE, 1)) {
            cluster.whole();
            cluster.ours().kill();
            cluster.awaitRing(2);
            cluster.network().separate(OURS);
            for (var real : cluster.real()) {
                for (int sequence : new int[] {0, 1, 0xFFFF}) {
                    watch(cluster, real, OURS, "data" + sequence, KnetPackets.data(sequence));
                }
                watch(cluster, real, OURS, "announced", KnetPackets.untimedPing());
            }
            cluster.ours().start();
            cluster.awaitRing(3);
            long begun = watched(cluster, "data1");
            assertThat(begun).isPositive();
            int count = LONG ? 70_000 : 10_000;
            try (var tour = new Tour(cluster.joinAll("numbers"))) {
                tour.mark(tour.all().getFirst());
                tour.of(cluster.ours()).tell("send " + count + " " + ONE_PACKET_BYTES);
                tour.assertSame(count);
            }
            long wraps = count / 0xFFFF;
            assertThat(watched(cluster, "data0")).isZero();
            assertThat(watched(cluster, "data65535")).isGreaterThanOrEqualTo(wraps);
            assertThat(watched(cluster, "data1")).isGreaterThanOrEqualTo(begun + wraps);
            assertThat(watched(cluster, "announced"))
                    .isGreaterThanOrEqualTo(cluster.real().size() * (count / 8191L));
        }
    }

    @Test
    void checkpoint07And08LargeFramesInPiecesOfAnySizeComeTogetherOnBothSides() throws IOException {
        try (var cluster = cluster(KNET, 1)) {
            var small = cluster.real(0);
            var large = cluster.real(1);
            cluster.configuration()
                    .withTotem(KNET + "\n  knet_mtu: 536", 1)
                    .write(small.folder()); // pieces of 482 bytes, as all have before the size is known
            cluster.whole();
            Await.until("the other knows what a packet takes", () -> statistic(large, 0, "mtu") == 1446);
            watch(cluster, cluster.ours(), small.id(), "small", "udp length " + (482 + 14 + 8));
            watch(cluster, cluster.ours(), large.id(), "large", "udp length " + (1446 + 14 + 8));
            try (var tour = new Tour(cluster.joinAll("frames"))) {
                tour.mark(tour.all().getFirst());
                tour.allSend(50, 60_000);
                tour.assertSame(150);
            }
            assertThat(cluster.network().watched(OURS, "small")).isGreaterThan(5000);
            assertThat(cluster.network().watched(OURS, "large")).isGreaterThan(1500);
        }
    }

    @Test
    void checkpoint09AProcessThatIsRestartedIsTakenInAgainThoughItsLinksSeemedUpAllTheTime() throws IOException {
        try (var cluster = cluster(KNET + patient(), 1)) {
            cluster.whole();
            try (var tour = new Tour(cluster.joinAll("before"))) {
                tour.allSend(1000, 1000);
                tour.assertSame();
            }
            cluster.real().forEach(real -> cluster.network().silenceErrors(real.id()));
            for (int i = 0; i < 2; i++) {
                cluster.ours().kill();
                cluster.ours().start();
                Await.until("it is back", () -> cluster.ours().sees(3));
                cluster.awaitRing(3);
            }
            try (var tour = new Tour(cluster.joinAll("after"))) {
                tour.mark(tour.all().getFirst());
                tour.allSend(100, 1000);
                tour.assertSame(300);
            }
            for (var real : cluster.real()) {
                assertThat(statistic(real, 0, "up_count")).isOne();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"active", "rr"})
    void checkpoint10WithTwoLinksInUseAtOnceNothingComesTwice(String mode) throws IOException {
        try (var cluster = cluster(ONE_BY_ONE + "\n  link_mode: " + mode, 2)) {
            cluster.whole();
            Await.until("both links are up everywhere", () -> allConnected(cluster));
            int count = LONG ? 100_000 : 5000;
            long sent = sentByOthers(cluster);
            long received = cluster.ours().counter("mcast_rx");
            long repeated = cluster.ours().counter("rx_msg_dropped_repeated");
            try (var tour = new Tour(cluster.joinAll("twice"))) {
                tour.mark(tour.all().getFirst());
                tour.allSend(count, ONE_PACKET_BYTES);
                tour.assertSame(3L * count);
            }
            assertThat(cluster.ours().counter("mcast_rx") - received)
                    .isGreaterThanOrEqualTo(2L * count)
                    .isLessThanOrEqualTo(sentByOthers(cluster) - sent);
            if (mode.equals("active")) {
                assertThat(cluster.ours().counter("rx_msg_dropped_repeated") - repeated)
                        .isGreaterThanOrEqualTo(2L * count);
            }
            for (var real : cluster.real()) {
                for (int link = 0; link < 2; link++) {
                    assertThat(statistic(real, link, "rx_data_packets")).isGreaterThan(count / 3);
                }
            }
        }
    }

    private static long sentByOthers(MixedCluster cluster) {
        return cluster.real().stream()
                .mapToLong(real -> real.statistic("stats.srp.mcast_tx") + real.statistic("stats.srp.mcast_retx"))
                .sum();
    }

    @Test
    void checkpoint15WithTheHighCompressionOfLz4() throws IOException {
        checkpoint15WhatIsCompressedIsReadOnBothSides("lz4hc", 9);
    }

    @ParameterizedTest
    @CsvSource({"zstd,3"})
    void checkpoint15WhatIsCompressedIsReadOnBothSides(String model, int level) throws IOException {
        var compression = "\n  knet_compression_model: " + model + "\n  knet_compression_level: " + level;
        try (var cluster = cluster(KNET + compression, 1, 2, key(KEY_BYTES))) {
            cluster.whole();
            try (var tour = new Tour(cluster.joinAll("compressed"))) {
                for (int size : new int[] {2000, 60_000}) {
                    tour.mark(tour.all().getFirst());
                    tour.allSend(50, size);
                    tour.assertSame(100);
                }
            }
            assertThat(cluster.real(0).statistic("stats.knet.handle.rx_compressed_packets"))
                    .isPositive();
            assertThat(cluster.real(0).statistic("stats.knet.handle.tx_compressed_packets"))
                    .isPositive();
        }
    }

    @ParameterizedTest
    @CsvSource({"zlib,6", "lz4,0"})
    void checkpoint15WithTheOtherModels(String model, int level) throws IOException {
        checkpoint15WhatIsCompressedIsReadOnBothSides(model, level);
    }

    private static void watch(MixedCluster cluster, Node at, int from, String name, String match) {
        cluster.network().watch(at.id(), name, "ip saddr " + cluster.network().address(from) + " " + match);
    }

    /** By all real nodes together. */
    private static long watched(MixedCluster cluster, String name) {
        return cluster.real().stream()
                .mapToLong(real -> cluster.network().watched(real.id(), name))
                .sum();
    }
}
