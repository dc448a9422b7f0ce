package org.quorate.integration.corosync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.integration.nodes.Await;

/** Links that fail, and those of all kinds. */
@Tag("system")
class KnetLinksTest extends KnetCheckpoints {
    private static final String QUICK = "\n    knet_ping_interval: 200\n    knet_ping_timeout: 800";

    /** After ten seconds of them, corosync is no more slow to believe that a link is down. */
    private static final int KNOWN_PINGS = 60;

    @Test
    void checkpoint12APreferredLinkThatIsCutGivesWayAndIsUsedAgainWithoutAChangeOfMembership() throws IOException {
        var links = KNET + section(0, QUICK) + section(1, QUICK + "\n    knet_link_priority: 10");
        try (var cluster = cluster(links, 2)) {
            cluster.whole();
            Await.until("both links are up everywhere", () -> allConnected(cluster));
            for (var real : cluster.real()) {
                Await.until(
                        "corosync knows its links",
                        () -> statistic(real, 0, "rx_pong_packets") > KNOWN_PINGS
                                && statistic(real, 1, "rx_pong_packets") > KNOWN_PINGS);
            }
            long rings = cluster.ours().counter("operational_entered");
            try (var tour = new Tour(cluster.joinAll("links"))) {
                tour.mark(tour.all().getFirst());
                awaitUse(cluster, tour, 1);
                tour.allSend(2000, 500);
                cluster.network().cutLink(1);
                tour.assertSame(6000);
                Await.until("the loss is noticed", () -> !allConnected(cluster));
                awaitUse(cluster, tour, 0);
                tour.allSend(100, 500);
                tour.assertSame(300);
                cluster.network().heal();
                Await.until("it is back", () -> allConnected(cluster));
                awaitUse(cluster, tour, 1);
            }
            assertThat(cluster.ours().counter("operational_entered")).isEqualTo(rings);
        }
    }

    /** Until marks of our node and answers of a real one take this link. */
    private static void awaitUse(MixedCluster cluster, Tour tour, int link) {
        var real = cluster.real(0);
        long sent = statistic(real, link, "tx_data_packets");
        long received = statistic(real, link, "rx_data_packets");
        Await.until("link " + link + " is used", () -> {
            tour.mark(tour.of(cluster.ours()));
            return link(cluster, link, real).endsWith("connected, used")
                    && statistic(real, link, "tx_data_packets") > sent
                    && statistic(real, link, "rx_data_packets") > received;
        });
    }

    @Test
    void checkpoint13CorosyncHearsFromTheSystemThatOurProcessIsGone() throws IOException {
        try (var cluster = cluster(KNET + patient(), 1)) {
            cluster.whole();
            cluster.ours().kill();
            for (var real : cluster.real()) {
                Await.until("the link is down", () -> statistic(real, 0, "connected") == 0);
            }
            cluster.whole();
        }
    }

    @Test
    void checkpoint13WeHearFromTheSystemThatItsProcessIsGoneAndOfNobodyElse() throws Exception {
        try (var cluster = cluster(ENCRYPTED + patient(), 1)) {
            cluster.whole();
            var victim = cluster.real(0);
            var other = cluster.real(1);
            victim.kill();
            Await.until("the link is down", () -> link(cluster, 0, victim).endsWith("disconnected"));
            assertThat(cluster.ours().log())
                    .contains("link 0 to node " + victim.id() + " is down: the peer is unreachable");
            assertThat(link(cluster, 0, other)).endsWith("connected, used");
            cluster.whole();
        }
    }

    @Test
    void checkpoint13ANodeThatIsKilledIsMissedAndTakenInAgain() throws IOException {
        try (var cluster = cluster(ENCRYPTED, 1)) {
            cluster.whole();
            var victim = cluster.real(0);
            victim.kill();
            cluster.awaitRing(2);
            Await.until("its link is down", () -> link(cluster, 0, victim).endsWith("disconnected"));
            cluster.whole();
            cluster.ours().kill();
            cluster.awaitRing(2);
            cluster.whole();
        }
    }

    /** From before the start, on all links alike, and nobody says so: each side has to find out by itself. */
    @Test
    void checkpoint14BothFindOutHowLargePacketsMayBeWhereLargerOnesVanishWithoutAWord() throws IOException {
        try (var cluster = cluster(KNET, 1)) {
            startNarrow(cluster);
            try (var tour = new Tour(cluster.joinAll("narrow"))) {
                long rings = cluster.ours().counter("operational_entered");
                tour.mark(tour.all().getFirst());
                tour.allSend(50, 60_000);
                for (var real : cluster.real()) {
                    Await.until("corosync has found it", () -> statistic(real, 0, "mtu") == 1346);
                    Await.until("so have we", () -> link(cluster, 0, real).matches(".* 1400 +connected, used"));
                }
                tour.allSend(50, 60_000);
                tour.assertSame(300);
                assertThat(cluster.ours().counter("operational_entered")).isEqualTo(rings);
            }
        }
    }

    /**
     * With encryption corosync 3.1.7 waits up to 128 times as long for an answer before it believes that a size does not pass. It took 200 s
     * once, and more than 15 minutes another time; until then it sends small pieces.
     */
    @Test
    void checkpoint14WithEncryptionMessagesPassWhileCorosyncLooksForMinutesHowLargePacketsMayBe() throws IOException {
        try (var cluster = cluster(ENCRYPTED, 1)) {
            startNarrow(cluster);
            try (var tour = new Tour(cluster.joinAll("narrow"))) {
                long rings = cluster.ours().counter("operational_entered");
                for (var real : cluster.real()) {
                    Await.until("we have found it", () -> link(cluster, 0, real).matches(".* 1388 +connected, used"));
                }
                tour.mark(tour.all().getFirst());
                for (int i = 0; i < 10; i++) {
                    tour.allSend(50, 60_000);
                    tour.assertSame(150);
                }
                assertThat(cluster.ours().counter("operational_entered")).isEqualTo(rings);
            }
        }
    }

    /** All in one ring, though {@link MixedCluster#whole} would mend the network. */
    private static void startNarrow(MixedCluster cluster) throws IOException {
        cluster.network().separate(OURS);
        cluster.network().narrow(0, 1400);
        for (var node : cluster.nodes()) {
            node.start();
        }
        cluster.awaitRing(3);
    }

    @Test
    void checkpoint17OfEightLinksEachCarriesWhenThoseBeforeItAreCut() throws IOException {
        assumeTrue(Network.hasIpv6(), "needs IPv6");
        var totem = new StringBuilder(KNET);
        for (int link = 0; link < Network.LINKS; link++) {
            totem.append(section(link, QUICK + "\n    knet_link_priority: " + (Network.LINKS - link)));
        }
        try (var cluster = cluster(totem.toString(), Network.LINKS, 2, key(KEY_BYTES))) {
            cluster.configure(cluster.configuration().withGenerousToken());
            cluster.whole();
            Await.until("all links are up everywhere", () -> allConnected(cluster));
            try (var tour = new Tour(cluster.joinAll("eight"))) {
                awaitUse(cluster, tour, 0);
                for (int link = 1; link < Network.LINKS; link++) {
                    cluster.network().cutLink(link - 1);
                    awaitUse(cluster, tour, link);
                }
            }
        }
    }

    @Test
    void checkpoint17LinksOfBothKindsOfAddressesCarryMessagesAlsoOnAnotherPort() throws IOException {
        assumeTrue(Network.hasIpv6(), "needs IPv6");
        int link = Network.IPV6_LINK;
        var preferred = section(link, "\n    knet_link_priority: 10\n    mcastport: 6000");
        try (var cluster = cluster(KNET + preferred, link + 1)) {
            cluster.whole();
            Await.until("all links are up everywhere", () -> allConnected(cluster));
            cluster.network().watch(OURS, "port6000", "meta nfproto ipv6 udp dport 6000 " + KnetPackets.DATA);
            try (var tour = new Tour(cluster.joinAll("kinds"))) {
                awaitUse(cluster, tour, link);
                tour.allSend(50, 60_000);
                tour.assertSame(150);
            }
            assertThat(cluster.network().watched(OURS, "port6000")).isPositive();
            for (var real : cluster.real()) {
                Await.until("corosync knows the size", () -> statistic(real, link, "mtu") == 1426);
            }
        }
    }
}
