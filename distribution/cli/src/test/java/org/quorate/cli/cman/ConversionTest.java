package org.quorate.cli.cman;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.ClusterConfig;
import org.quorate.config.HeuristicsOptions;
import org.quorate.config.QuorumDiskOptions;

class ConversionTest {
    private static final String QUORUM_DISK = """
            <?xml version="1.0"?>
            <cluster name="shop" config_version="7">
              <cman expected_votes="3"/>
              <quorumd votes="1" label="shopdisk" interval="1" tko="10"/>
              <totem token="54000"/>
              <clusternodes>
                <clusternode name="a.example.org" votes="1" nodeid="1"><altname name="a-alt"/></clusternode>
                <clusternode name="b.example.org" votes="1" nodeid="2"><altname name="b-alt"/></clusternode>
              </clusternodes>
              <rm><service name="frontip" autostart="1"><ip address="192.0.2.10"/></service></rm>
            </cluster>
            """;

    private static final String DEVICES = """
            <fencedevices>
              <fencedevice name="ilo" agent="fence_ilo" hostname="ilo.example.org:8443" login="the &quot;boss&quot;" passwd="p 1"/>
              <fencedevice name="left" agent="fence_apc" ipaddr="192.0.2.1" passwd="p2"/>
              <fencedevice name="right" agent="fence_apc_snmp" ipaddr="192.0.2.2" passwd="p3" community="p4"/>
              <fencedevice name="human" agent="fence_manual"/>
            </fencedevices>
            """;

    @TempDir
    Path directory;

    private Conversion convert(String text) throws Exception {
        return Conversion.of("import", Files.writeString(directory.resolve("cluster.conf"), text));
    }

    private Conversion cluster(String inA, String inB, String rest) throws Exception {
        return convert("<cluster name='c'><clusternodes><clusternode name='a.example.org'>" + inA
                + "</clusternode><clusternode name='b'>" + inB + "</clusternode></clusternodes>\n" + rest
                + "</cluster>");
    }

    @Test
    void aClusterWithAQuorumDiskKeepsItsLinksTokenAndService() throws Exception {
        var conversion = convert(QUORUM_DISK);
        assertThat(conversion.cluster().text())
                .contains("ring1_addr: a-alt", "ring1_addr: b-alt", "token: 54000", "token_coefficient: 0")
                .doesNotContain("expected_votes", "two_node");
        assertThat(conversion.files())
                .containsOnly(entry(
                        "ha/resources.cfg",
                        "ocf: frontip\n\tagent heartbeat:IPaddr2\n\tip 192.0.2.10\n\tstate started\n"));
        assertThat(conversion.omissions()).isEmpty();
        assertThat(conversion.warnings())
                .satisfiesExactly(
                        text -> assertThat(text)
                                .startsWith("line 4: <quorumd>: ")
                                .contains("pvecm qdisk setup"),
                        text -> assertThat(text)
                                .contains("two-node cluster without fencing for a, b")
                                .doesNotContain("two_node"));
        var disk = QuorumDiskOptions.of(parsed(conversion)).orElseThrow();
        assertThat(disk.votes()).isTrue();
        assertThat(disk.label()).contains("shopdisk");
        assertThat(disk.timeoutMillis()).isEqualTo(10_000);
    }

    private static ClusterConfig parsed(Conversion conversion) throws Exception {
        return ClusterConfig.parse(conversion.cluster().text(), "corosync.conf");
    }

    @Test
    void aHeuristicRunsInAShellAndTheDiskReplacesTwoNode() throws Exception {
        var conversion = cluster("", "", """
                <cman two_node="1"/><quorumd device="/dev/sdq" votes="3" interval="2" tko="4">
                <heuristic program='ping -c1 "$GW" | grep \\\\. # x' interval="5"/></quorumd>""");
        assertThat(conversion.cluster().text())
                .contains("device: /dev/sdq", "timeout: 8000", "interval: 5000")
                .doesNotContain("two_node");
        assertThat(HeuristicsOptions.of(parsed(conversion))
                        .commands()
                        .getFirst()
                        .arguments())
                .containsExactly("/bin/sh", "-c", "ping -c1 \"$GW\" | grep \\\\. # x");
        assertThat(conversion.omissions())
                .satisfiesExactly(
                        text -> assertThat(text).contains("votes of <quorumd>"),
                        text -> assertThat(text).contains("two_node of <cman>"));
    }

    @Test
    void heuristicsOfWhichOneSufficesAreReported() throws Exception {
        var conversion =
                cluster("", "", "<quorumd label='q'><heuristic program='a'/>\n<heuristic program='b'/></quorumd>");
        assertThat(conversion.cluster().text()).contains("label: q").doesNotContain("heuristics");
        assertThat(conversion.omissions()).hasSize(2).allMatch(text -> text.contains("scores are not supported"));
    }

    @Test
    void aQuorumDiskIsOmittedWithAnOddNumberOfVotes() throws Exception {
        var conversion = convert(QUORUM_DISK.replace("votes=\"1\" nodeid=\"2\"", "votes=\"2\" nodeid=\"2\""));
        assertThat(conversion.cluster().text()).doesNotContain("device");
        assertThat(conversion.omissions()).anyMatch(text -> text.contains("only the nodes vote"));
    }

    @Test
    void highNodeIdsGetSlots() throws Exception {
        var conversion = convert(QUORUM_DISK.replace("nodeid=\"1\"", "nodeid=\"100\""));
        assertThat(QuorumDiskOptions.of(parsed(conversion)).orElseThrow().slots())
                .containsOnly(entry(100, 1), entry(2, 2));
    }

    @Test
    void readsAlikeWithByteOrderMarkCrlfTabsAndNoFinalNewline() throws Exception {
        assertThat(convert("\uFEFF" + QUORUM_DISK.strip().replace("\n", "\r\n").replace("  ", "\t")))
                .isEqualTo(convert(QUORUM_DISK));
    }

    @Test
    void eachNodeKeepsTheOrderOfItsMethodsAndSecretsStayPrivate() throws Exception {
        var conversion = cluster("""
                <fence><method name="1"><device name="ilo" action="off"/></method>
                <method name="2"><device name="left" port="1" option="off"/><device name="right" port="1" action="off"/>
                <device name="left" port="1" option="on"/><device name="right" port="1" action="on"/></method></fence>
                """, """
                <fence><method name="1"><device name="left" port="2"/></method>
                <method name="2"><device name="ilo" ipaddr="192.0.2.9" login="b" action="Reboot"/></method></fence>
                """, DEVICES);
        assertThat(conversion.files())
                .containsOnly(
                        entry("ha/fence.cfg", """
                        device a-ilo fence_ilo action=off ip=ilo.example.org ipport=8443 username="the \\"boss\\""
                        connect a-ilo node=a

                        device a-left:1 fence_apc ip=192.0.2.1 plug=1
                        connect a-left:1 node=a
                        device a-left:2 fence_apc_snmp ip=192.0.2.2 plug=1
                        connect a-left:2 node=a

                        device b-left fence_apc ip=192.0.2.1 plug=2
                        connect b-left node=b

                        device b-ilo fence_ilo ip=192.0.2.9 username=b
                        connect b-ilo node=b
                        """),
                        entry("priv/fence/a-ilo.pw", "p 1\n"),
                        entry("priv/fence/a-left:1/password.pw", "p2\n"),
                        entry("priv/fence/a-left:2/password.pw", "p3\n"),
                        entry("priv/fence/a-left:2/community.pw", "p4\n"),
                        entry("priv/fence/b-left.pw", "p2\n"),
                        entry("priv/fence/b-ilo.pw", "p 1\n"));
        assertThat(conversion.omissions())
                .singleElement()
                .asString()
                .contains("<fencedevice name=\"human\">", "fences no node");
        assertThat(conversion.warnings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "<device name='rigth' port='1'/> | \"rigth\" does not exist",
                "<devise name='right' port='1'/> | and no others",
                "<device name='human'/> | quorate fence ack",
                "<device name='right' port='1' action='on'/> | its actions must be",
                "<device name='right' port='1' action='status'/> | its actions must be"
            })
    void aMethodIsNeverConvertedInPart(String second, String reason) throws Exception {
        var conversion = cluster(
                "<fence><method name='m'><device name='left' port='1'/>" + second + "</method></fence>", "", DEVICES);
        assertThat(conversion.files()).isEmpty();
        assertThat(conversion.omissions().getFirst())
                .contains("line 1: <method name=\"m\">", reason, "does not fence a");
        assertThat(conversion.omissions().toString()).doesNotContain("p2", "p3");
        assertThat(conversion.warnings()).singleElement().asString().contains("without fencing for a, b");
    }

    @Test
    void twoNodeWarnsThatAFencedNodeIsNotRebooted() throws Exception {
        var fence = "<fence><method><device name='ilo' action='reboot'/></method></fence>";
        var conversion = cluster(fence, fence, DEVICES + "<cman two_node='1' expected_votes='1'/>");
        assertThat(conversion.warnings()).singleElement().asString().contains("leaves a fenced node off");
    }

    @Test
    void kdumpGetsTheAddressOfTheNodeAndIsNotEnoughAlone() throws Exception {
        var dump = "<method><device name='dump'/></method>";
        var conversion = cluster(
                "<fence>" + dump + "<method><device name='box'/></method></fence>",
                "<fence>" + dump + "</fence>",
                "<fencedevices><fencedevice name='dump' agent='fence_kdump'/><fencedevice name='box' agent='fence_dummy'/></fencedevices>");
        assertThat(conversion.files().get("ha/fence.cfg"))
                .startsWith("device a-dump fence_kdump nodename=a.example.org\nconnect a-dump node=a\n");
        assertThat(conversion.warnings()).singleElement().asString().contains("without fencing for b:");
    }

    @Test
    void aDeviceThatUnfencesLeavesTheNodeCutOffUntilItStarts() throws Exception {
        var conversion = cluster(
                "<fence><method name='1'><device name='san'/></method></fence><unfence><device name='san' action='on'/></unfence>",
                "<unfence><device name='san' action='on'/></unfence>",
                "<fencedevices><fencedevice name='san' agent='fence_scsi'/></fencedevices>");
        assertThat(conversion.files())
                .containsOnly(entry(
                        "ha/fence.cfg",
                        "device a-san fence_scsi action=off plug=a.example.org unfence=1\nconnect a-san node=a\n"));
        assertThat(conversion.warnings()).singleElement().asString().contains("without fencing for b:");
        assertThat(conversion.omissions()).singleElement().asString().contains("no fence method of b");
    }

    @Test
    void domainsBecomeGroupsAndServicesBecomeResources() throws Exception {
        var conversion = cluster("", "", """
                <rm>
                  <failoverdomains><failoverdomain name="prefer a" ordered="1" restricted="1" nofailback="1">
                    <failoverdomainnode name="a.example.org" priority="1"/><failoverdomainnode name="b" priority="10"/>
                  </failoverdomain></failoverdomains>
                  <resources><ip address="192.0.2.7/24"/></resources>
                  <pvevm vmid="100" autostart="0" domain="prefer a" recovery="relocate"/>
                  <service name="web" max_restarts="3">
                    <ip ref="192.0.2.7/24"><fs name="data" device="/dev/sdb1" mountpoint="/srv" fstype="ext4"/></ip>
                  </service>
                  <service name="mail"><ip address="192.0.2.8"/><script file="/etc/init.d/exim"/></service>
                </rm>
                """);
        assertThat(conversion.files())
                .containsOnly(
                        entry("ha/groups.cfg", "group: prefer_a\n\tnodes a:100,b:91\n\trestricted 1\n\tnofailback 1\n"),
                        entry(
                                "ha/rules.cfg",
                                "resource-affinity: web\n\tresources ocf:web-1,ocf:web-2\n\taffinity positive\n"),
                        entry("ha/resources.cfg", """
                        vm: 100
                        \tstate stopped
                        \tgroup prefer_a
                        \tmax_restart 0

                        ocf: web-1
                        \tagent heartbeat:IPaddr2
                        \tip 192.0.2.7
                        \tcidr_netmask 24
                        \tstate ignored
                        \tmax_restart 3

                        ocf: web-2
                        \tagent heartbeat:Filesystem
                        \tdevice /dev/sdb1
                        \tdirectory /srv
                        \tfstype ext4
                        \tstate ignored
                        \tmax_restart 3

                        ocf: mail
                        \tagent heartbeat:IPaddr2
                        \tip 192.0.2.8
                        \tstate ignored
                        """));
        assertThat(conversion.omissions()).singleElement().asString().startsWith("line 11: <script>: ");
        assertThat(String.join("\n", conversion.warnings()))
                .contains("in order", "only in part", "plugin for the type vm");
    }

    @Test
    void everythingElseIsListedWithTheLineOnWhichItStarts() throws Exception {
        var conversion = cluster("<altname name='a2'/>", "", """
                <!-- two
                     lines --><totem Token="1" consensus="9000"
                       rrp_mode="active"/>
                <fence_daemon post_fail_delay="5"/>
                stray
                <dlm enable_fencing="1"><lockspace name="x"/></dlm>
                <cman port="6809"><multicast addr="239.1.1.1"/></cman>
                """);
        assertThat(conversion.omissions())
                .map(text -> text.replaceFirst("^(line [0-9]+: [^:]*): .{20,}", "$1"))
                .containsExactly(
                        "line 1: <altname name=\"a2\">",
                        "line 3: Token of <totem>",
                        "line 5: post_fail_delay of <fence_daemon>",
                        "line 6: text between tags",
                        "line 7: <dlm>",
                        "line 8: <multicast>");
        assertThat(conversion.cluster().text())
                .contains("consensus: 9000", "link_mode: active", "mcastport: 6809")
                .doesNotContain("ring1");
    }

    @Test
    void twoNodeWithoutFencingWarnsOfTwoWritableNodes() throws Exception {
        assertThat(cluster("", "", "<cman two_node='1'/>").warnings())
                .singleElement()
                .asString()
                .contains("With two_node, both nodes also stay writable");
    }

    @Test
    void aCorosyncConfIsNotACmanFile() {
        assertThatThrownBy(() -> convert("# comment\ntotem {\n\tversion: 2\n}\n"))
                .hasMessageContainingAll("not a cman cluster.conf", "a corosync.conf needs no conversion");
    }
}
