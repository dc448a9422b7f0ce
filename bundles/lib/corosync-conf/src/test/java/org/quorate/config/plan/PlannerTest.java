package org.quorate.config.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ClusterMembers;
import org.quorate.config.ConfigurationException;
import org.quorate.config.LocalAddresses;

class PlannerTest {
    /** Has all addresses. */
    private static final class AnyMachine implements LocalAddresses {
        @Override
        public boolean contains(InetAddress address) {
            return true;
        }

        @Override
        public List<InterfaceAddress> interfaces() {
            return List.of();
        }
    }

    private static final String TWO_LINKS = """
            totem {
              version: 2
              config_version: 4
              token: 3000
              crypto_cipher: aes256
              crypto_hash: sha256
            }
            nodelist {
              node {
                name: n1
                nodeid: 1
                ring0_addr: 10.0.0.1
                ring1_addr: 10.1.0.1
              }
              node {
                name: n2
                nodeid: 2
                ring0_addr: 10.0.0.2
                ring1_addr: 10.1.0.2
              }
            }
            """;

    private static final String ONE_LINK = TWO_LINKS.replaceAll(" *ring1_addr.*\n", "");

    private static Configured configured(String text, String key) throws ConfigurationException {
        var cluster = ClusterConfig.parse(text, "c");
        var members = ClusterMembers.resolve(
                cluster, Optional.of("n1"), name -> List.of(InetAddress.ofLiteral(name)), new AnyMachine());
        return new Configured(cluster, members, Optional.of(key));
    }

    private static List<String> plan(String before, String after) throws ConfigurationException {
        return Planner.plan(configured(before, "a"), configured(after, "a")).steps().stream()
                .map(Step::toString)
                .toList();
    }

    private static List<String> plan(String before, UnaryOperator<String> change) throws ConfigurationException {
        return plan(before, change.apply(before));
    }

    @Test
    void whatIsTheSameNeedsNothing() throws Exception {
        assertThat(plan(TWO_LINKS, TWO_LINKS)).isEmpty();
        var next = Planner.plan(
                configured(TWO_LINKS, "a"),
                configured(TWO_LINKS.replace("config_version: 4", "config_version: 5"), "a"));
        assertThat(next).isEqualTo(new Plan(4, 5, List.of()));
    }

    @Test
    void anExplicitTokenDisablesHeartbeatsEvenAtItsDefault() throws Exception {
        var unset = TWO_LINKS.replace("  token: 3000\n", "");

        assertThat(plan(unset, TWO_LINKS))
                .containsExactly("at once: set failure detection: heartbeats -> token timeout");
        assertThat(plan(TWO_LINKS, unset)).contains("all together: set failure detection: token timeout -> heartbeats");
    }

    @Test
    void changesOfTheQuorumDiskAreListed() throws Exception {
        var disk = TWO_LINKS
                + "quorum {\nprovider: corosync_votequorum\ndevice {\nmodel: disk\nvotes: 1\ndisk {\ndevice: /dev/a\n}\n}\n}\n";
        assertThat(String.join("\n", plan(disk, disk.replace("/dev/a", "/dev/b\nstart_alone: yes\nslot_2: 7"))))
                .containsPattern("at once: set quorum.device.disk.start_alone: no.*yes")
                .containsPattern("at once: set quorum.device.disk.slot_2: 2.*7")
                .containsPattern("at once: set quorum.device.disk.device: /dev/a.*/dev/b");
    }

    @Test
    void aSecondLinkIsAddedAtOnce() throws Exception {
        assertThat(plan(ONE_LINK, TWO_LINKS)).containsExactly("at once: add link 1: 10.1.0.1,5406 10.1.0.2,5406");
    }

    @Test
    void aLinkIsExchangedByAddingWaitingAndRemoving() throws Exception {
        var other = ONE_LINK.replace("ring0_addr: 10.0", "ring1_addr: 10.1");
        assertThat(plan(ONE_LINK, other))
                .containsExactly(
                        "at once: add link 1: 10.1.0.1,5406 10.1.0.2,5406",
                        "then wait until: each member has one of the links [1] to each other",
                        "then wait until: all members have loaded the new configuration",
                        "all together: remove link 0: was 10.0.0.1,5405 10.0.0.2,5405");
    }

    @Test
    void anAddressMovesWhileTheOtherLinkCarries() throws Exception {
        assertThat(plan(TWO_LINKS, text -> text.replace("10.0.0.2", "10.0.0.9")))
                .containsExactly(
                        "then wait until: each member has one of the links [1] to each other",
                        "then wait until: all members have loaded the new configuration",
                        "all together: move node n2 (2) on link 0: 10.0.0.2,5405 -> 10.0.0.9,5405");
    }

    @Test
    void aClusterWhoseAddressesAreAllOthersMovesAsAWhole() throws Exception {
        var heard =
                "then wait until: all members reach each other there; with corosync members: until all are restarted";
        var loaded = "then wait until: all members have loaded the new configuration";
        assertThat(plan(ONE_LINK, text -> text.replace("10.0.0", "10.7.0")))
                .containsExactly(
                        heard,
                        loaded,
                        "all together: move node n1 (1) on link 0: 10.0.0.1,5405 -> 10.7.0.1,5405",
                        "all together: move node n2 (2) on link 0: 10.0.0.2,5405 -> 10.7.0.2,5405");
        assertThat(plan(ONE_LINK, text -> text.replace("version: 2", """
                        version: 2
                          interface {
                            mcastport: 6000
                          }
                        """)))
                .contains(heard, "all together: move node n1 (1) on link 0: 10.0.0.1,5405 -> 10.0.0.1,6000");
        assertThat(plan(TWO_LINKS, text -> text.replace("10.0.0.2", "10.0.0.9").replace("10.1.0.1", "10.1.0.9")))
                .contains("at the next start: move node n2 (2) on link 0: 10.0.0.2,5405 -> 10.0.0.9,5405");
    }

    @Test
    void whereSomeKeepTheirAddressAndOthersHaveNoLinkAllWaitsForARestart() throws Exception {
        var third = "  node {\n    name: n3\n    nodeid: 3\n    ring0_addr: 10.0.0.3\n  }\n}\n";
        var three = ONE_LINK.replaceFirst("}\n$", third);
        assertThat(plan(
                        three,
                        text -> text.replace("10.0.0.3", "10.0.0.9")
                                .replace("token: 3000", "token: 3000\n  window_size: 40")
                                .replace("nodeid: 2", "nodeid: 2\n    quorum_votes: 3")))
                .containsExactly(
                        "at once: set votes of node n2 (2): 1 -> 3",
                        "at the next start: move node n3 (3) on link 0: 10.0.0.3,5405 -> 10.0.0.9,5405",
                        "at the next start: set window_size: 50 -> 40");
    }

    @Test
    void nodesComeBeforeOthersGo() throws Exception {
        assertThat(plan(
                        ONE_LINK,
                        text -> text.replace("n2", "n3")
                                .replace("nodeid: 2", "nodeid: 3")
                                .replace("10.0.0.2", "10.0.0.3")))
                .containsExactly(
                        "at once: add node n3 (3): 10.0.0.3,5405",
                        "then wait until: all members have loaded the new configuration",
                        "all together: remove node n2 (2): was 10.0.0.2,5405");
    }

    @Test
    void anAddressCannotGoFromNodeToNodeInOneStep() {
        assertThatThrownBy(() -> plan(ONE_LINK, text -> text.replace("nodeid: 2", "nodeid: 3")))
                .hasMessageContaining("c:17: nodelist.node.ring0_addr: found \"10.0.0.2\", is the address of node n2")
                .hasMessageContaining("take it from that node with one version");
    }

    @Test
    void thisNodeKeepsItsId() {
        assertThatThrownBy(() -> plan(ONE_LINK, text -> text.replace("nodeid: 1", "nodeid: 7")))
                .hasMessageContaining("but it runs as node 1");
    }

    @Test
    void keysAreAcceptedThenUsedThenForgotten() throws Exception {
        var steps = Planner.plan(configured(ONE_LINK, "a"), configured(ONE_LINK, "b"))
                .steps();
        assertThat(steps)
                .extracting(Step::toString)
                .containsExactly(
                        "at once: accept encryption: aes256/sha256 -> aes256/sha256 with another key",
                        "then wait until: all members have loaded the new configuration",
                        "all together: send with encryption: aes256/sha256 -> aes256/sha256 with another key",
                        "at last: forget encryption: was aes256/sha256");
        assertThat(plan(ONE_LINK, text -> text.replaceAll(" *crypto_.*\n", "")))
                .contains("all together: send with encryption: aes256/sha256 -> none");
    }

    @Test
    void timeoutsAreRaisedBeforeAnythingIsDoneMoreSlowlyAndLoweredAfterwards() throws Exception {
        assertThat(plan(ONE_LINK, text -> text.replace("token: 3000", "token: 6000")))
                .containsExactly(
                        "at once: set token: 3000 -> 6000",
                        "at once: set consensus: 3600 -> 7200",
                        "then wait until: all members have loaded the new configuration",
                        "all together: set token_retransmit: 714 -> 1428",
                        "all together: set hold: 561 -> 1132");
        assertThat(plan(ONE_LINK, text -> text.replace("token: 3000", "token: 1000")))
                .containsSubsequence("at once: set hold: 561 -> 180", "all together: set token: 3000 -> 1000");
    }

    @Test
    void whatIsANodesOwnAffairIsDoneAtOnce() throws Exception {
        assertThat(plan(TWO_LINKS, text -> text.replace("token: 3000", """
                        token: 3000
                          link_mode: active
                          knet_mtu: 1400
                          interface {
                            linknumber: 1
                            knet_link_priority: 9
                          }
                        """)))
                .containsExactly(
                        "at once: set link_mode: passive -> active",
                        "at once: set interface.1.knet_link_priority: default -> 9",
                        "at once: set knet_mtu: default -> 1400");
    }

    @Test
    void anotherTransportIsOneStepForAll() throws Exception {
        var clear = ONE_LINK.replaceAll(" *crypto_.*\n", "");
        assertThat(plan(clear, text -> text.replace("version: 2", "version: 2\n  transport: udpu")))
                .contains("all together: exchange the transport: knet -> udpu")
                .contains("all together: set netmtu: 65536 -> 1500");
    }

    @Test
    void votesAreCountedAtOnce() throws Exception {
        assertThat(plan(ONE_LINK, text -> text.replace("nodeid: 2", "nodeid: 2\n    quorum_votes: 3")))
                .containsExactly("at once: set votes of node n2 (2): 1 -> 3");
    }

    private static String withQuorum(String options) {
        return ONE_LINK + "quorum {\nprovider: corosync_votequorum\n" + options + "\n}\n";
    }

    @Test
    void quorumOptionsThatAreReadAtStartNeedARestart() throws Exception {
        assertThat(plan(
                        withQuorum(""),
                        withQuorum("wait_for_all: 1\nlast_man_standing: 1\nlast_man_standing_window: 5000")))
                .containsExactly(
                        "at the next start: set quorum.wait_for_all: default -> 1",
                        "at the next start: set quorum.last_man_standing: 0 -> 1",
                        "at the next start: set quorum.last_man_standing_window: 10000 -> 5000");
        assertThat(plan(withQuorum(""), withQuorum("auto_tie_breaker: 1")))
                .containsExactly("at the next start: set quorum.auto_tie_breaker: off -> lowest");
        assertThat(plan(withQuorum("allow_downscale: 1"), withQuorum("")))
                .contains("at the next start: set quorum.allow_downscale: 1 -> 0")
                .noneMatch(step -> step.startsWith("at once"));
        assertThat(plan(withQuorum(""), withQuorum("two_node: 1\nexpected_votes_tracking: 1")))
                .containsExactly(
                        "at once: count votes by the new quorum section",
                        "at the next start: set quorum.expected_votes_tracking: 0 -> 1");
    }

    @Test
    void sctpIsPlannedAsHavingNoEffect() throws Exception {
        assertThat(plan(
                        ONE_LINK,
                        text -> text.replace("token: 3000", "token: 3000\ninterface {\nknet_transport: sctp\n}")))
                .containsExactly("at once: ignore interface.0.knet_transport (links always use UDP): default -> sctp");
    }
}
