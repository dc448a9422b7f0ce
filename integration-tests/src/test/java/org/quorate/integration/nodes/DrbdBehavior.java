package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.regex.Pattern;

/** What Quorate relies on in DRBD's programs. Leaves the pair as it was. */
record DrbdBehavior(DrbdPair drbd) {
    private static final String STATUS = "drbdsetup status --verbose";
    private static final String DISCARD = "drbdadm -- --discard-my-data connect r0";
    private static final String WAITING = """
              peer connection:Connecting role:Unknown congested:no
                volume:0 replication:Off peer-disk:DUnknown resync-suspended:no
            """;

    private record Generation(long current, long bitmap) {}

    void verify() throws Exception {
        awaitConnected("Primary", "Primary");
        assertThat(succeed(1, "drbdadm sh-resources")).isEqualTo("r0\n");
        assertThat(succeed(1, "drbdadm --dry-run up r0")).containsPattern("connect r0 .* --allow-two-primaries=yes\\s");
        fail(1, "drbdadm connect r0", 10, "r0: Failure: (102) Local address(port) already in use.");
        aSecondaryFollowsWithoutASplitBrain();
        twoPrimariesDiverge();
        anOpenDevicePreventsTheDemotion();
        theDiscardingNodeTakesThePeersGeneration();
    }

    private void aSecondaryFollowsWithoutASplitBrain() {
        var common = generation(1).current();
        succeed(2, "drbdadm secondary r0");
        succeed(1, "drbdadm disconnect r0");
        awaitStatus(1, "Primary", "");
        awaitStatus(2, "Secondary", WAITING);
        fail(
                1,
                "drbdadm disconnect r0",
                10,
                "??: Failure: (162) Invalid configuration request\nadditional info from kernel:\nunknown connection");
        fail(1, DISCARD, 10, "r0: Failure: (123) --discard-my-data not allowed when primary.");
        awaitNewGeneration(1, common);
        assertThat(generation(2)).isEqualTo(new Generation(common, 0));
        succeed(1, "drbdadm connect r0");
        awaitConnected("Primary", "Secondary");
        succeed(2, "drbdadm primary r0");
        awaitConnected("Primary", "Primary");
    }

    private void twoPrimariesDiverge() {
        var common = generation(1).current();
        drbd.link(false);
        for (int node = 1; node <= 2; node++) {
            awaitStatus(node, "Primary", WAITING);
            awaitNewGeneration(node, common);
        }
        assertThat(generation(1)).isNotEqualTo(generation(2));
        drbd.link(true);
        // The node that loses the connection before it has compared the generations waits again.
        Await.until(
                "a node is StandAlone",
                () -> !succeed(1, STATUS).contains("peer")
                        || !succeed(2, STATUS).contains("peer"));
        for (int node = 1; node <= 2; node++) {
            drbd.run(node, "drbdadm disconnect r0");
            awaitStatus(node, "Primary", "");
        }
    }

    private void anOpenDevicePreventsTheDemotion() throws Exception {
        drbd.startGuest(2, 100);
        fail(2, "drbdadm secondary r0", 11, "0: State change failed: (-12) Device is held open by someone");
        drbd.stopGuest(2);
        succeed(2, "drbdadm secondary r0");
        awaitStatus(2, "Secondary", "");
    }

    private void theDiscardingNodeTakesThePeersGeneration() {
        var kept = generation(1).current();
        succeed(2, DISCARD);
        awaitStatus(2, "Secondary", WAITING);
        succeed(1, "drbdadm connect r0");
        awaitConnected("Primary", "Secondary");
        assertThat(generation(1)).isEqualTo(new Generation(kept, 0)).isEqualTo(generation(2));
        succeed(2, "drbdadm primary r0");
        awaitConnected("Primary", "Primary");
    }

    private void awaitConnected(String first, String second) {
        var peer = """
                  peer connection:Connected role:%s congested:no
                    volume:0 replication:Established peer-disk:UpToDate resync-suspended:no
                """;
        awaitStatus(1, first, peer.formatted(second));
        awaitStatus(2, second, peer.formatted(first));
    }

    private void awaitStatus(int node, String role, String peer) {
        var expected = "r0 role:" + role + " suspended:no\n  volume:0 minor:0 disk:UpToDate blocked:no\n" + peer + "\n";
        Await.match("\\A" + Pattern.quote(expected) + "\\z", () -> succeed(node, STATUS));
    }

    private void awaitNewGeneration(int node, long base) {
        Await.until("n" + node + " starts a generation", () -> generation(node).bitmap() == base);
        assertThat(generation(node).current()).isNotEqualTo(base);
    }

    /** Omits the lowest bits, which record the role. */
    private Generation generation(int node) {
        var line = succeed(node, "drbdadm get-gi r0/0");
        assertThat(line).matches("([0-9A-F]{16}:){4}([01]:){6}[01]\n");
        return new Generation(
                Long.parseUnsignedLong(line, 0, 16, 16) & ~1L, Long.parseUnsignedLong(line, 17, 33, 16) & ~1L);
    }

    private String succeed(int node, String command) {
        var answer = drbd.run(node, command);
        assertThat(answer.exitCode()).as("%s on n%d: %s", command, node, answer).isZero();
        return answer.output();
    }

    private void fail(int node, String command, int exitCode, String message) {
        var answer = drbd.run(node, command);
        assertThat(answer.output())
                .startsWith(message + "\nCommand 'drbdsetup-84 ")
                .endsWith("' terminated with exit code " + exitCode + "\n");
        assertThat(answer.exitCode()).isEqualTo(exitCode);
    }
}
