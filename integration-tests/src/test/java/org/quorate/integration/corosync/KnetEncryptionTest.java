package org.quorate.integration.corosync;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.integration.nodes.Await;

/** Ciphers, keys, and what changes them while messages flow. */
@Tag("system")
class KnetEncryptionTest extends KnetCheckpoints {
    @ParameterizedTest
    @CsvSource("aes256,sha256,nss,256")
    void checkpoint11MessagesOfAllSizesComeInOneOrderWhateverTheEncryption(
            String cipher, String hash, String model, int keyBytes) throws IOException {
        var crypto = "\n  crypto_cipher: " + cipher + "\n  crypto_hash: " + hash + "\n  crypto_model: " + model;
        try (var cluster = cluster(KNET + crypto, 1, 3, key(keyBytes))) {
            cluster.whole();
            try (var tour = new Tour(cluster.joinAll("sizes"))) {
                for (int size : new int[] {0, 100, 1400, 1500, 60_000, 300_000}) {
                    tour.mark(tour.all().getFirst());
                    tour.allSend(20, size);
                    tour.assertSame(60);
                }
            }
            for (var real : cluster.real()) {
                assertThat(real.ask("corosync-cfgtool", "-s").output()).doesNotContain("disconnected");
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "aes128,sha384,openssl,128",
        "none,none,nss,128",
        "none,sha1,openssl,256",
        "aes256,sha512,openssl,4096",
        "aes192,md5,nss,4096"
    })
    void checkpoint11WithTheOtherCiphersAndHashes(String cipher, String hash, String model, int keyBytes)
            throws IOException {
        checkpoint11MessagesOfAllSizesComeInOneOrderWhateverTheEncryption(cipher, hash, model, keyBytes);
    }

    @Test
    void checkpoint11ClearSpoiledAndForeignPacketsAreRefused() throws Exception {
        try (var cluster = cluster(ENCRYPTED, 1)) {
            cluster.whole();
            long gathers = cluster.ours().counter("gather_entered");
            var clear = KnetPackets.internal(KnetPackets.PONG, 1);
            var sealed = KnetPackets.sealed(clear, key(KEY_BYTES));
            assertCounted(cluster, 1, "repeated", sealed); // was opened: only, nobody has asked
            assertCounted(cluster, 1, "unauthenticated", clear);
            assertCounted(cluster, 1, "unauthenticated", KnetPackets.spoiled(sealed, 0));
            assertCounted(cluster, 1, "unauthenticated", KnetPackets.spoiled(sealed, sealed.length / 2));
            assertCounted(cluster, 1, "unauthenticated", KnetPackets.spoiled(sealed, sealed.length - 1));
            assertCounted(cluster, 1, "unauthenticated", KnetPackets.sealed(clear, key(KEY_BYTES + 1)));
            assertThat(cluster.ours().counter("gather_entered")).isEqualTo(gathers);
            writeKey(key(100));
            cluster.configure(cluster.configuration().withVersion(2));
            var told = cluster.ours().shell("config:reload"); // the key is too short
            assertThat(told.output()).contains("100").contains("128");
            assertNowhere(cluster.ours(), key(KEY_BYTES));
            assertNowhere(cluster.ours(), key(100));
        }
    }

    /** No part of a key is in what the node wrote, in no form, nor in what any process was started with. */
    private static void assertNowhere(Node node, byte[] key) throws IOException {
        var part = Arrays.copyOfRange(key, 3, 15); // as a whole number of letters of base 64
        var hex = HexFormat.of().formatHex(part);
        var decimal = Arrays.toString(part);
        var forms = List.of(
                new String(part, StandardCharsets.ISO_8859_1),
                hex,
                hex.toUpperCase(Locale.ROOT),
                Base64.getEncoder().encodeToString(part),
                decimal.substring(1, decimal.length() - 1));
        var texts = new ArrayList<String>();
        try (var files = Files.walk(node.folder())) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                texts.add(Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
        ProcessHandle.allProcesses()
                .forEach(process -> process.info().commandLine().ifPresent(texts::add));
        assertThat(texts).hasSizeGreaterThan(5);
        for (var form : forms) {
            assertThat(texts.stream().filter(text -> text.contains(form))).isEmpty();
        }
    }

    @Test
    void checkpoint16ALinkIsAddedThenTheOldOneRemovedThenTheKeyChangedByACorosyncNode() throws IOException {
        try (var cluster = cluster(ENCRYPTED, 1)) {
            cluster.whole();
            long rings = cluster.ours().counter("operational_entered");
            try (var tour = new Tour(cluster.joinAll("reload"))) {
                tour.mark(tour.all().getFirst());
                tour.allSend(1000, 1000);
                reload(cluster, cluster.configuration().withLinks(List.of(0, 1)));
                Await.until("both links are up everywhere", () -> allConnected(cluster) && isLinked(cluster, 1));
                for (var real : cluster.real()) {
                    Await.until(
                            "node " + real.id() + " can do without link 0",
                            () -> real.ask("corosync-cfgtool", "-s")
                                    .output()
                                    .matches("(?s)(?!.*disconnected).*LINK ID 1.*"));
                }
                tour.assertSame(3000);

                tour.allSend(1000, 1000);
                reload(cluster, cluster.configuration().withLinks(List.of(1)));
                Await.until("the old link is gone", () -> !isLinked(cluster, 0));
                tour.assertSame(3000);

                tour.allSend(1000, 1000);
                writeKey(key(KEY_BYTES + 1));
                reload(cluster, cluster.configuration());
                awaitInUse(cluster);
                tour.allSend(1000, 1000);
                tour.assertSame(6000);
            }
            assertThat(cluster.ours().counter("operational_entered")).isEqualTo(rings);
            for (var real : cluster.real()) {
                assertThat(real.ask("corosync-cfgtool", "-s").output()).doesNotContain("disconnected");
            }
        }
    }

    @Test
    void checkpoint16EncryptionBeginsAndEndsAndANodeComesAndGoesWhileMessagesFlow() throws IOException {
        try (var cluster = cluster(KNET, 1)) {
            cluster.configure(cluster.configuration().withNodes(2).withGenerousToken());
            var third = cluster.real(1);
            cluster.real(0).start();
            cluster.ours().start();
            cluster.awaitRing(2);
            long rings = cluster.ours().counter("operational_entered");
            reload(cluster, cluster.configuration().withNodes(3));
            awaitInUse(cluster);
            third.start();
            cluster.awaitRing(3);
            assertThat(cluster.ours().counter("operational_entered")).isEqualTo(rings + 1);
            for (var totem : List.of(ENCRYPTED, KNET, ENCRYPTED.replace("aes256", "aes128"))) {
                try (var tour = new Tour(
                        cluster.joinAll("crypto" + cluster.configuration().version()))) {
                    tour.mark(tour.all().getFirst());
                    // corosync logs an error for each clear packet during the change. A flood stalls its main thread.
                    tour.allSend(20, 1000);
                    reload(cluster, withKey(cluster.configuration(), totem, 1));
                    awaitInUse(cluster);
                    tour.allSend(20, 1000);
                    tour.assertSame(120);
                }
                assertThat(cluster.ours().counter("operational_entered")).isEqualTo(rings + 1);
            }
            third.stop();
            cluster.awaitRing(2);
            reload(cluster, cluster.configuration().withNodes(2));
            awaitInUse(cluster);
            Await.until(
                    "it is not known any more", () -> link(cluster, 0, third).isEmpty());
        }
    }

    /** It has the key and the addresses of the members, and does not know what they answer. */
    @Test
    void aCorosyncNodeThatWasRemovedWhileItWasOffIsNamedAndNotHarmed() throws Exception {
        try (var cluster = cluster(ENCRYPTED, 1)) {
            cluster.whole();
            var before = cluster.configuration();
            var removed = cluster.real(1);
            removed.stop();
            cluster.awaitRing(2);
            reload(cluster, before.withNodes(2));
            awaitInUse(cluster);
            before.write(removed.folder());
            removed.start();
            Await.until(
                    "our node names it",
                    () -> cluster.ours()
                            .log()
                            .contains("sends as node 3, which is not a member in configuration version 2"));
            Await.until("it is alone", () -> removed.sees(1));
            var links = removed.statistic("stats.knet.node" + OURS + ".link0.tx_ping_packets");
            Await.until(
                    "it has asked more often",
                    () -> removed.statistic("stats.knet.node" + OURS + ".link0.tx_ping_packets") > links + 5);
            assertThat(removed.quorum("Quorate")).isEqualTo("No");
            assertThat(removed.log()).doesNotContain("error", "crit");
            assertThat(cluster.ours().sees(2)).isTrue();
        }
    }

    /** All have the file; a corosync node says when. */
    private static void reload(MixedCluster cluster, Configuration next) throws IOException {
        cluster.configure(next.withVersion(next.version() + 1));
        assertThat(cluster.real(0).ask("corosync-cfgtool", "-R").exitCode()).isZero();
    }

    private static void awaitInUse(MixedCluster cluster) {
        var line = "ring: configuration version " + cluster.configuration().version() + " is active";
        Await.until(line, () -> cluster.ours().log().contains(line));
    }

    /** Whether our node and a real one have this link to each other. */
    private static boolean isLinked(MixedCluster cluster, int link) throws IOException, InterruptedException {
        var real = cluster.real(0);
        return !link(cluster, link, real).isEmpty()
                || real.ask("corosync-cmapctl", "-m", "stats").output().contains("node" + OURS + ".link" + link + ".");
    }
}
