package org.quorate.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.access.Caller;

class NetworkTest {
    private static final String FILE = """
            auto lo vmbr0
            iface lo inet loopback

            iface eno1 inet manual
            \twpa-psk secret

            # The bridge
            iface vmbr0 inet static
            \taddress 192.0.2.10
            \tnetmask 255.255.255.0
            \tgateway 192.0.2.1
            \tbridge_ports eno1 \\
            \t\teno2
            \tbridge-vlan-aware yes
            \tmtu 9000
            #uplink

            iface vmbr0 inet6 static
            \taddress 2001:db8::10/64
            source interfaces.d/*
            """;

    private static final List<KernelInterface> KERNEL = List.of(
            new KernelInterface("eno1", "eth", true, List.of(), List.of()),
            new KernelInterface("tap100i0", "eth", true, List.of(), List.of()),
            new KernelInterface("bond9", "bond", false, List.of("a", "b"), List.of("198.51.100.2/25")));

    @TempDir
    Path directory;

    private record Holder(String privilege, String path) implements Caller {
        @Override
        public String getName() {
            return "ann@pve";
        }

        @Override
        public boolean isRoot() {
            return false;
        }

        @Override
        public boolean may(String wanted, String where) {
            return privilege.equals(wanted) && path.equals(where);
        }
    }

    private InterfacesFile file(String text) throws IOException {
        Files.writeString(
                Files.createDirectories(directory.resolve("interfaces.d")).resolve("vlan"),
                "iface vmbr0.5\n address 203.0.113.5/28\nsource ../interfaces\n");
        return new InterfacesFile(Files.writeString(directory.resolve("interfaces"), text));
    }

    @Test
    void theConfigurationAndTheKernelAreMerged() throws IOException {
        for (var text : List.of(FILE, "\uFEFF" + FILE, FILE.replace("\n", "\r\n"), FILE.strip())) {
            var file = file(text);
            var devices = NetworkDevices.merge(file, KERNEL);
            assertThat(file.problems()).isEmpty();
            assertThat(devices)
                    .map(device ->
                            device.iface() + " " + device.type() + " " + device.active() + " " + device.autostart())
                    .containsExactly(
                            "eno1 eth true false",
                            "vmbr0 bridge false true",
                            "vmbr0.5 vlan false false",
                            "bond9 bond false false");
            assertThat(devices.getFirst().settings()).containsOnlyKeys("method", "method6");
            assertThat(devices.get(1).families()).containsExactly("inet", "inet6");
            assertThat(devices.get(1).vlanAware()).hasValue(true);
            assertThat(devices.get(1).settings())
                    .containsAllEntriesOf(Map.of(
                            "method",
                            "static",
                            "cidr",
                            "192.0.2.10/24",
                            "netmask",
                            "24",
                            "gateway",
                            "192.0.2.1",
                            "cidr6",
                            "2001:db8::10/64",
                            "bridge_ports",
                            "eno1 eno2",
                            "mtu",
                            "9000",
                            "comments",
                            "uplink\n"));
            assertThat(devices.get(2).settings())
                    .containsAllEntriesOf(Map.of("vlan-id", "5", "method", "static", "address", "203.0.113.5"));
            assertThat(devices.get(3).settings())
                    .containsAllEntriesOf(Map.of("slaves", "a b", "cidr", "198.51.100.2/25"));
        }
    }

    @Test
    void ignoredLinesAreReported() throws IOException {
        assertThat(String.join("\n", file("Iface eno1\nauto\u00a0eno1\n").problems()))
                .contains("line 1: is ignored", "line 2: contains", "U+00A0");
    }

    @Test
    void aBridgeNeedsAPrivilege() throws IOException {
        var devices = NetworkDevices.merge(file(FILE), KERNEL);
        assertThat(NetworkOperations.select(devices, null, new Holder("Sys.Audit", "/")))
                .map(NetworkDevices.Device::iface)
                .containsExactly("eno1", "vmbr0.5", "bond9");
        assertThat(NetworkOperations.select(
                        devices, "any_bridge", new Holder("SDN.Use", "/sdn/zones/localnetwork/vmbr0")))
                .map(NetworkDevices.Device::iface)
                .containsExactly("vmbr0");
    }

    @Test
    void aDeviceIsReadFromSysfs() throws IOException {
        var bridge = Files.createDirectory(directory.resolve("testbr7"));
        Files.writeString(directory.resolve("bonding_masters"), "");
        Files.writeString(bridge.resolve("uevent"), "DEVTYPE=bridge\n");
        Files.writeString(bridge.resolve("flags"), "0x1003\n");
        Files.createDirectory(bridge.resolve("lower_eno1"));
        assertThat(KernelInterface.list(directory))
                .containsExactly(new KernelInterface("testbr7", "bridge", true, List.of("eno1"), List.of()));
    }
}
