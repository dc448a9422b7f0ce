package org.quorate.inventory.service;

import static org.quorate.pve.formats.ValueType.BOOLEAN;
import static org.quorate.pve.formats.ValueType.INTEGER;
import static org.quorate.pve.formats.ValueType.LIST;
import static org.quorate.pve.formats.ValueType.STRING;

import java.util.List;
import java.util.Map;
import org.osgi.service.component.annotations.Component;
import org.quorate.pve.formats.FormatProblem;
import org.quorate.pve.formats.KeySchema;
import org.quorate.pve.formats.SectionFile;
import org.quorate.pve.formats.SectionSchema;
import org.quorate.pve.formats.SectionSyntax;
import org.quorate.spi.files.FileCheck;
import org.quorate.spi.files.FileProblem;

/** Checks {@code sdn/zones.cfg}. The inventory only lists the zones, so a key of any zone type is accepted in all of them. */
@Component
public final class ZonesCheck implements FileCheck {
    private static final KeySchema KEYS = KeySchema.EMPTY
            .optional(LIST, "nodes", "peers", "exitnodes", "rt-import", "secondary-controllers")
            .optional(INTEGER, "mtu", "tag", "vrf-vxlan", "vxlan-port", "dp-id")
            .optional(BOOLEAN, "disable", "advertise-subnets", "bridge-disable-mac-learning")
            .optional(BOOLEAN, "disable-arp-nd-suppression", "exitnodes-local-routing")
            .optional(STRING, "bridge", "controller", "dhcp", "dns", "dnszone", "reversedns", "ipam")
            .optional(STRING, "exitnodes-primary", "fabric", "mac", "vlan-protocol");

    private static final SectionSchema SCHEMA = new SectionSchema(
            Map.of("simple", KEYS, "vlan", KEYS, "qinq", KEYS, "vxlan", KEYS, "evpn", KEYS, "faucet", KEYS));

    @Override
    public List<String> files() {
        return List.of("sdn/zones.cfg");
    }

    @Override
    public List<FileProblem> check(String path, byte[] content) {
        return SCHEMA.problems(SectionFile.parse(path, SectionSyntax.STANDARD, content)).stream()
                .map(FormatProblem::asWarning)
                .toList();
    }
}
