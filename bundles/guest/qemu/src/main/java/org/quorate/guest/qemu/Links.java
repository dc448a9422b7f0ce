package org.quorate.guest.qemu;

import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import jakarta.json.spi.JsonProvider;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.guest.qemu.config.Host.Tap;
import org.quorate.guest.qemu.config.Nic;

/** The network interfaces of this machine at one moment. Plans the commands that connect a tap, without running them. */
record Links(List<Link> all) {
    private static final int MAX_NAME = 15;

    /**
     * One interface.
     *
     * @param kind empty for a physical interface
     * @param defaultVlan the VLAN of a VLAN-aware bridge's new ports, or 0
     */
    record Link(
            int index,
            String name,
            String kind,
            String master,
            int mtu,
            boolean ipv6,
            boolean vlanAware,
            int defaultVlan) {
        boolean leadsToGuest() {
            return kind.equals("tun") || (kind.equals("veth") && name.matches("(veth|fwpr|fwln).*"));
        }
    }

    /** A call of {@code ip} or {@code bridge}. */
    record Command(Program program, List<String> arguments) {
        Command(Program program, Object... words) {
            this(program, List.of(words).stream().map(Object::toString).toList());
        }
    }

    /** Parses the output of {@code ip -json -details link show}. */
    static Links parse(String json) throws IOException {
        try (var reader = JsonProvider.provider().createReader(new StringReader(json))) {
            return new Links(reader.readArray().getValuesAs(JsonObject.class).stream()
                    .map(Links::link)
                    .toList());
        } catch (JsonException e) {
            throw new IOException("ip printed an invalid list of interfaces: " + e.getMessage(), e);
        }
    }

    private static Link link(JsonObject link) {
        var info = link.getOrDefault("linkinfo", JsonValue.EMPTY_JSON_OBJECT).asJsonObject();
        var data = info.getOrDefault("info_data", JsonValue.EMPTY_JSON_OBJECT).asJsonObject();
        return new Link(
                link.getInt("ifindex", 0),
                link.getString("ifname", ""),
                info.getString("info_kind", ""),
                link.getString("master", ""),
                link.getInt("mtu", 1500),
                link.containsKey("inet6_addr_gen_mode"),
                data.getInt("vlan_filtering", 0) == 1,
                data.getInt("vlan_default_pvid", 1));
    }

    Optional<Link> find(String name) {
        return all.stream().filter(link -> link.name().equals(name)).findFirst();
    }

    /**
     * Chooses the tap of a NIC: {@code tap100i0}, unless that is too long or another node on this machine uses it.
     *
     * @param node distinguishes the nodes of one machine
     */
    Tap tap(long guest, Nic nic, int node) throws IOException {
        int mtu = bridge(nic).mtu();
        if (nic.mtu() > mtu) {
            throw new IOException(nic.key() + ": mtu=" + nic.mtu() + " exceeds the MTU of " + nic.bridge()
                    + ", which is " + mtu + "; lower it");
        }
        var name = "tap" + guest + "i" + nic.index();
        if (name.length() > MAX_NAME || find(name).isPresent()) {
            name = "tap%08xi%d".formatted(31 * node + Long.hashCode(guest), nic.index());
        }
        return new Tap(name, mtu);
    }

    /** Returns the commands that connect a tap. The tap goes up last, when it is in its VLAN. */
    List<Command> connect(Nic nic, Tap tap) throws IOException {
        var bridge = bridge(nic);
        var commands = new ArrayList<Command>();
        var master = nic.tag() == 0 || bridge.vlanAware() ? bridge.name() : vlanBridge(nic, bridge, commands);
        // A bridge adopts the lowest address of its ports, which would interrupt the host's connections.
        var address = (nic.mac().startsWith("fe") ? "fa" : "fe") + nic.mac().substring(2);
        commands.add(set(tap.name(), "address", address, "mtu", tap.mtu(), "master", master));
        if (bridge.vlanAware() && nic.tag() > 0) {
            if (bridge.defaultVlan() > 0) {
                commands.add(
                        new Command(Program.BRIDGE, "vlan", "del", "dev", tap.name(), "vid", bridge.defaultVlan()));
            }
            commands.add(new Command(
                    Program.BRIDGE, "vlan", "add", "dev", tap.name(), "vid", nic.tag(), "pvid", "untagged"));
        } else if (bridge.vlanAware() && bridge.defaultVlan() <= 1) {
            commands.add(new Command(Program.BRIDGE, "vlan", "add", "dev", tap.name(), "vid", "2-4094"));
        }
        commands.add(set(tap.name(), "up"));
        return commands;
    }

    /** Plans the bridge {@code vmbr0v5} with the VLAN interface {@code eth0.5} for each uplink, and returns its name. */
    private String vlanBridge(Nic nic, Link bridge, List<Command> commands) throws IOException {
        var name = bridge.name() + "v" + nic.tag();
        if (name.length() > MAX_NAME) {
            throw new IOException(nic.key() + ": the name " + name + " is too long for the VLAN's bridge; make "
                    + bridge.name() + " VLAN-aware, or shorten its name");
        }
        if (find(name).isEmpty()) {
            commands.add(new Command(Program.IP, "link", "add", "name", name, "mtu", bridge.mtu(), "type", "bridge"));
            if (bridge.ipv6()) {
                // Without a link-local address, guests cannot reach the host through this bridge.
                commands.add(set(name, "addrgenmode", "none"));
            }
        }
        for (var uplink : uplinks(name).isEmpty() ? uplinks(bridge.name()) : List.<Link>of()) {
            var vlan = uplink.name() + "." + nic.tag();
            vlan = vlan.length() > MAX_NAME ? "if" + uplink.index() + "." + nic.tag() : vlan;
            if (find(vlan).isPresent()) {
                throw new IOException(nic.key() + ": " + vlan + " exists and is not a port of " + name
                        + "; add it to that bridge, or make " + bridge.name() + " VLAN-aware");
            }
            commands.add(new Command(
                    Program.IP,
                    "link",
                    "add",
                    "link",
                    uplink.name(),
                    "name",
                    vlan,
                    "up",
                    "master",
                    name,
                    "type",
                    "vlan",
                    "id",
                    nic.tag()));
        }
        commands.add(set(name, "up"));
        return name;
    }

    private List<Link> uplinks(String bridge) {
        return all.stream()
                .filter(link -> link.master().equals(bridge) && !link.leadsToGuest())
                .toList();
    }

    private Link bridge(Nic nic) throws IOException {
        return find(nic.bridge())
                .filter(link -> link.kind().equals("bridge"))
                .orElseThrow(() -> new IOException(nic.key() + ": this node has no Linux bridge " + nic.bridge()
                        + "; create it, or choose another bridge"));
    }

    private static Command set(String name, Object... attributes) {
        var words = new ArrayList<Object>(List.of("link", "set", "dev", name));
        words.addAll(List.of(attributes));
        return new Command(Program.IP, words.toArray());
    }
}
