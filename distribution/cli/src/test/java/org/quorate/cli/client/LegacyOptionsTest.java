package org.quorate.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.LocalAddresses;
import org.quorate.launcher.StartException;
import org.quorate.provisioning.operation.LinkAddresses;

class LegacyOptionsTest {
    private final List<String> warnings = new ArrayList<>();

    @ParameterizedTest
    @CsvSource({
        "create c -bindnet0_addr 10.10.1.151 -ring0_addr one-corosync, create c --link0 one-corosync",
        "create c --bindnet1_addr=10.10.1.0 --ring1_addr=10.10.1.1 -rrp_mode passive, --link0=10.20.3.4 create c --link1=10.10.1.1",
        "create c -ring1_addr b -rrp_mode active, --link_mode=active --link0=10.20.3.4 create c --link1 b",
        "add h -ring1_addr b, --link0=10.20.3.4 add h --link1 b",
        "create c --link1 b, create c --link1 b",
        "add 10.0.0.1 -ring0_addr 10.0.0.2 -nodeid 3, add 10.0.0.1 --link0 10.0.0.2 --nodeid 3",
        "keygen -s 256 -f key, keygen -s 256 -f key",
        "status --home /x, status --home /x"
    })
    void theyMeanWhatTheyMeant(String old, String normalized) throws StartException {
        assertThat(normalized(old)).containsExactly(normalized.split(" "));
    }

    @ParameterizedTest
    @CsvSource({
        "add h --force 1 -use_ssh 0, add h --force",
        "add --force 1 h --fingerprint F, add --force h --fingerprint F",
        "add --force 10.0.0.1, add --force 10.0.0.1",
        "updatecerts --force=0 --silent=yes -unmerge-known-hosts, updatecerts --silent --unmerge-known-hosts",
        "expected --json 1, expected --json 1",
        "add h --token -ring0_addr -force, add h --token -ring0_addr --force"
    })
    void aSwitchMayHaveAValue(String given, String plain) throws StartException {
        assertThat(normalized(given)).containsExactly(plain.split(" "));
    }

    @ParameterizedTest
    @CsvSource({
        "mtunnel --run-command pvesm import -format raw+size --force 1,"
                + " mtunnel --run-command -- pvesm import -format raw+size --force 1",
        "mtunnel -run-command 1 -migration_network 10.0.0.0/24 ls -ring0_addr,"
                + " mtunnel --run-command --migration_network 10.0.0.0/24 -- ls -ring0_addr",
        "mtunnel --run-command -- ls -la, mtunnel --run-command -- ls -la"
    })
    void aCommandKeepsItsOwnOptions(String given, String normalized) throws StartException {
        assertThat(normalized(given)).containsExactly(normalized.split(" "));
    }

    @Test
    void ringOneAloneIsAcceptedIfRingZeroHasNoDefault() throws StartException {
        var addresses = new LinkAddresses("one", _ -> List.of(InetAddress.ofLiteral("127.0.1.1")), new Machine());
        assertThat(new LegacyOptions(addresses, warnings::add).normalized(List.of("create", "c", "-ring1_addr", "b")))
                .containsExactly("create", "c", "--link1", "b");
        assertThat(warnings).singleElement().asString().contains("127.0.1.1", "without link 0");
    }

    @Test
    void aSwitchIsOnOrOff() {
        assertThatThrownBy(() -> normalized("add h --force=maybe"))
                .hasMessageContaining("--force: found maybe, must be 0 or 1");
    }

    @Test
    void aRingThatWasBoundToANetworkHasTheAddressOfThisMachineThere() throws StartException {
        assertThat(normalized("create c -bindnet0_addr 10.10.1.0 -bindnet1_addr 10.20.0.0/16"))
                .containsExactly("--link1=10.20.3.4", "--link0=10.10.1.151", "create", "c");
        assertThat(warnings)
                .first()
                .asString()
                .contains("--bindnet0_addr 10.10.1.0 is interpreted as --link0 10.10.1.151");
        assertThatThrownBy(() -> normalized("create c -bindnet0_addr 10.11.0.0"))
                .hasMessageContaining("no address in that network; give --link0 ADDRESS");
        assertThatThrownBy(() -> normalized("create c -bindnet0_addr 10.11.0.0/99"))
                .hasMessageContaining("10.0.0.0/24");
    }

    @Test
    void whoeverGivesTheAddressIsToldThatTheNetworkIsNotNeeded() throws StartException {
        normalized("create c -bindnet0_addr 10.10.1.0 -ring0_addr a");
        assertThat(warnings)
                .containsExactly(
                        "pvecm: --bindnet0_addr 10.10.1.0 is obsolete:" + " --link0 is the address of the node");
    }

    @ParameterizedTest
    @CsvSource({
        "create c -rrp_mode active -ring0_addr a -ring1_addr b, --link_mode=active create c --link0 a --link1 b",
        "create c -rrp_mode passive -ring0_addr a -ring1_addr b, create c --link0 a --link1 b",
        "create c -rrp_mode none -ring0_addr a, create c --link0 a",
        "create c -rrp_mode active, create c"
    })
    void theModeOfTwoRingsIsThatOfTheLinks(String old, String normalized) throws StartException {
        assertThat(normalized(old)).containsExactly(normalized.split(" "));
    }

    @Test
    void whatCannotBeHadIsRefused() {
        assertThatThrownBy(() -> normalized("create c -rrp_mode none -ring0_addr a -ring1_addr b"))
                .hasMessageContaining("only one link, but found --link0 and --link1");
        assertThatThrownBy(() -> normalized("create c -rrp_mode both")).hasMessageContaining("none, passive or active");
        assertThatThrownBy(() -> normalized("create c -bindnet0_addr")).hasMessageContaining("needs a value");
    }

    private List<String> normalized(String words) throws StartException {
        var addresses = new LinkAddresses("one", _ -> List.of(InetAddress.ofLiteral("10.20.3.4")), new Machine());
        return new LegacyOptions(addresses, warnings::add).normalized(List.of(words.split(" ")));
    }

    private record Machine() implements LocalAddresses {
        @Override
        public boolean contains(InetAddress address) {
            return interfaces().stream().anyMatch(own -> own.address().equals(address));
        }

        @Override
        public List<InterfaceAddress> interfaces() {
            return List.of(
                    new InterfaceAddress(InetAddress.ofLiteral("fe80::1"), 64),
                    new InterfaceAddress(InetAddress.ofLiteral("10.10.1.151"), 24),
                    new InterfaceAddress(InetAddress.ofLiteral("10.20.3.4"), 24));
        }
    }
}
