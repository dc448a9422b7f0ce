package org.quorate.host;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.pve.formats.Values;
import org.quorate.spi.operation.Inline;
import org.quorate.spi.operation.JsonName;
import org.quorate.spi.operation.Reply;

/** Merges the configured interfaces with those of the kernel. The configuration takes precedence. */
public final class NetworkDevices {
    /** The devices that connect guests to a bridge. */
    private static final Pattern OF_GUEST = Pattern.compile("(tap|veth|fwbr|fwln|fwpr).*");

    /** The options that are returned, with their names in the API. Others may hold secrets, such as a Wi-Fi key. */
    private static final Map<String, String> OPTIONS = Map.ofEntries(
            Map.entry("mtu", "mtu"),
            Map.entry("vlan-id", "vlan-id"),
            Map.entry("vlan-raw-device", "vlan-raw-device"),
            Map.entry("bridge-ports", "bridge_ports"),
            Map.entry("bridge-stp", "bridge_stp"),
            Map.entry("bridge-fd", "bridge_fd"),
            Map.entry("bridge-vids", "bridge_vids"),
            Map.entry("slaves", "slaves"),
            Map.entry("bond-slaves", "slaves"),
            Map.entry("bond-mode", "bond_mode"),
            Map.entry("bond-miimon", "bond_miimon"),
            Map.entry("bond-primary", "bond-primary"),
            Map.entry("bond-xmit-hash-policy", "bond_xmit_hash_policy"),
            Map.entry("ovs-bridge", "ovs_bridge"),
            Map.entry("ovs-ports", "ovs_ports"),
            Map.entry("ovs-bonds", "ovs_bonds"));

    private static final Pattern VLAN = Pattern.compile("(.+)\\.([0-9]+)|vlan([0-9]+)");

    /** A network interface. {@code priority} is its position in the configuration; {@code netmask} is a prefix length. */
    public record Device(
            String iface,
            String type,
            List<String> families,
            boolean active,
            boolean exists,
            boolean autostart,
            int priority,
            @JsonName("bridge_vlan_aware") Optional<Boolean> vlanAware,

            @Inline({"method", "method6", "address", "netmask", "cidr", "gateway", "bridge_ports", "mtu", "vlan-id"})
            Map<String, String> settings)
            implements Reply {
        boolean isBridge() {
            return type.equals("bridge") || type.equals("OVSBridge");
        }
    }

    private NetworkDevices() {}

    /** Lists the interfaces except the loopback device and the unconfigured devices of guests. */
    static List<Device> merge(InterfacesFile file, List<KernelInterface> kernel) {
        var running = new LinkedHashMap<String, KernelInterface>();
        kernel.forEach(device -> running.put(device.name(), device));
        var names = new LinkedHashSet<String>();
        file.stanzas().forEach(stanza -> names.add(stanza.name()));
        running.keySet().stream()
                .filter(name -> !OF_GUEST.matcher(name).matches())
                .forEach(names::add);
        names.remove("lo");
        var devices = new ArrayList<Device>();
        for (var name : names) {
            devices.add(device(name, devices.size() + 1, file, Optional.ofNullable(running.get(name))));
        }
        return devices;
    }

    private static Device device(String name, int priority, InterfacesFile file, Optional<KernelInterface> kernel) {
        var stanzas = file.stanzas().stream()
                .filter(stanza -> stanza.name().equals(name))
                .toList();
        var settings = new TreeMap<String, String>();
        var families = new TreeSet<String>();
        var options = new TreeMap<String, String>();
        for (var stanza : stanzas) {
            stanza.options()
                    .forEach(
                            (option, values) -> options.merge(option, String.join(" ", values), (a, b) -> a + " " + b));
            addAddresses(stanza, settings, families);
            stanza.comments().forEach(comment -> settings.merge("comments", comment + "\n", String::concat));
        }
        options.forEach(
                (option, value) -> Optional.ofNullable(OPTIONS.get(option)).ifPresent(key -> settings.put(key, value)));
        var type = type(name, options, kernel);
        if (stanzas.isEmpty()) {
            kernel.ifPresent(device -> addRunning(device, settings, families));
        }
        var vlan = VLAN.matcher(name);
        if (type.equals("vlan") && vlan.matches()) {
            settings.putIfAbsent("vlan-id", vlan.group(2) == null ? vlan.group(3) : vlan.group(2));
            Optional.ofNullable(vlan.group(1)).ifPresent(parent -> settings.putIfAbsent("vlan-raw-device", parent));
        }
        settings.replace("bridge_ports", "none", "");
        settings.putIfAbsent("method", "manual");
        settings.putIfAbsent("method6", "manual");
        return new Device(
                name,
                type,
                families.isEmpty() ? List.of("inet") : List.copyOf(families),
                kernel.filter(KernelInterface::up).isPresent(),
                kernel.isPresent(),
                file.isAutomatic(name),
                priority,
                Optional.ofNullable(options.get("bridge-vlan-aware")).flatMap(Values::bool),
                settings);
    }

    private static String type(String name, Map<String, String> options, Optional<KernelInterface> kernel) {
        if (options.containsKey("ovs-type")) {
            return options.get("ovs-type");
        }
        if (options.containsKey("bridge-ports")) {
            return "bridge";
        }
        if (options.containsKey("bond-slaves") || options.containsKey("slaves")) {
            return "bond";
        }
        if (name.contains(":")) {
            return "alias";
        }
        if (options.containsKey("vlan-raw-device") || VLAN.matcher(name).matches()) {
            return "vlan";
        }
        return kernel.map(KernelInterface::type).orElse(name.matches("(eth|en|nic).+") ? "eth" : "unknown");
    }

    private static void addAddresses(InterfacesFile.Stanza stanza, Map<String, String> settings, Set<String> families) {
        if (!stanza.method().isEmpty()) {
            families.add(stanza.family());
            settings.putIfAbsent(stanza.family().equals("inet6") ? "method6" : "method", stanza.method());
        }
        var netmask =
                stanza.options().getOrDefault("netmask", List.of()).stream().findFirst();
        for (var address : stanza.options().getOrDefault("address", List.of())) {
            var prefix =
                    address.contains("/") ? "" : netmask.map(mask -> "/" + mask).orElse("");
            addAddress(address + prefix, settings, families);
            settings.putIfAbsent("method" + suffix(address), "static");
        }
        stanza.options()
                .getOrDefault("gateway", List.of())
                .forEach(gateway -> settings.putIfAbsent("gateway" + suffix(gateway), gateway));
    }

    private static void addRunning(KernelInterface device, Map<String, String> settings, Set<String> families) {
        device.addresses().forEach(address -> addAddress(address, settings, families));
        var members = device.members().stream()
                .filter(member -> !OF_GUEST.matcher(member).matches())
                .collect(Collectors.joining(" "));
        Optional.ofNullable(Map.of("bridge", "bridge_ports", "bond", "slaves", "vlan", "vlan-raw-device")
                        .get(device.type()))
                .ifPresent(key -> settings.put(key, members));
    }

    /** The API has room for the first address of each family. */
    private static void addAddress(String address, Map<String, String> settings, Set<String> families) {
        var suffix = suffix(address);
        var parts = address.split("/", 2);
        families.add("inet" + suffix);
        if (settings.putIfAbsent("address" + suffix, parts[0]) == null && parts.length == 2) {
            var prefix = prefixLength(parts[1]);
            settings.put("netmask" + suffix, prefix);
            settings.put("cidr" + suffix, parts[0] + "/" + prefix);
        }
    }

    private static String suffix(String address) {
        return address.contains(":") ? "6" : "";
    }

    private static String prefixLength(String netmask) {
        if (!netmask.matches("[0-9]{1,3}(\\.[0-9]{1,3}){3}")) {
            return netmask;
        }
        return Integer.toString(Stream.of(netmask.split("\\."))
                .mapToInt(part -> Integer.bitCount(Integer.parseInt(part)))
                .sum());
    }
}
