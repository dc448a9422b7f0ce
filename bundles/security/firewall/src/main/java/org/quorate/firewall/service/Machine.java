package org.quorate.firewall.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.firewall.rules.Addresses;
import org.quorate.firewall.rules.Login;
import org.quorate.firewall.rules.Site;

/** Reads the interfaces, connections and service names of this machine. */
final class Machine {
    private static final Path NET = Path.of("/proc/self/net");
    private static final String ESTABLISHED = "01";

    private Machine() {}

    /** Returns the network of each local address. */
    static Map<InetAddress, Addresses> networks() throws IOException {
        var networks = new HashMap<InetAddress, Addresses>();
        NetworkInterface.networkInterfaces()
                .flatMap(device -> device.getInterfaceAddresses().stream())
                .filter(own -> !own.getAddress().isLinkLocalAddress())
                .forEach(own -> networks.put(
                        own.getAddress(), Addresses.network(own.getAddress(), own.getNetworkPrefixLength())));
        return networks;
    }

    /** Returns the names of all interfaces. Java lists only those that have an address. */
    static Set<String> devices() throws IOException {
        return read(NET.resolve("dev"))
                .map(line -> line.split(":", 2)[0].strip())
                .collect(Collectors.toSet());
    }

    /** Returns the numbers in {@code /etc/services} or {@code /etc/protocols}, by each name and alias in lower case. */
    static Map<String, Integer> numbers(Path file) throws IOException {
        var numbers = new HashMap<String, Integer>();
        read(file)
                .map(line ->
                        line.split("#", 2)[0].strip().toLowerCase(Locale.ROOT).split("\\s+"))
                .filter(fields -> fields.length > 1 && fields[1].matches("[0-9]{1,5}(/.*)?"))
                .forEach(fields -> IntStream.range(0, fields.length)
                        .filter(i -> i != 1)
                        .forEach(i -> numbers.putIfAbsent(
                                fields[i], Integer.valueOf(fields[1].split("/", 2)[0]))));
        return Map.copyOf(numbers);
    }

    /** Returns the connections to the login ports, except those from this machine and other nodes. */
    static List<Login> logins(Site site) throws IOException {
        var logins = new ArrayList<Login>();
        var nodes = site.nodes();
        for (var line : Stream.concat(read(NET.resolve("tcp")), read(NET.resolve("tcp6")))
                .toList()) {
            var fields = line.strip().split("[\\s:]+", 7);
            if (fields.length < 7
                    || !fields[5].equals(ESTABLISHED)
                    || !site.loginPorts().contains(Integer.parseInt(fields[2], 16))) {
                continue;
            }
            var local = address(fields[1]);
            var client = address(fields[3]);
            if (!client.isLoopbackAddress()
                    && !nodes.contains(client)
                    && NetworkInterface.getByInetAddress(client) == null) {
                var device = NetworkInterface.getByInetAddress(local);
                logins.add(new Login(
                        client,
                        local,
                        Integer.parseInt(fields[2], 16),
                        device == null ? "" : device.getName().split(":", 2)[0]));
            }
        }
        return logins;
    }

    /** Decodes 32-bit words in the machine's byte order. */
    private static InetAddress address(String hex) throws IOException {
        var bytes = ByteBuffer.allocate(hex.length() / 2).order(ByteOrder.nativeOrder());
        for (int i = 0; i < hex.length(); i += 8) {
            bytes.putInt(HexFormat.fromHexDigits(hex, i, i + 8));
        }
        return InetAddress.getByAddress(bytes.array());
    }

    private static Stream<String> read(Path file) throws IOException {
        return Files.exists(file) ? new String(Files.readAllBytes(file), UTF_8).lines() : Stream.empty();
    }
}
