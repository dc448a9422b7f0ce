package org.quorate.guest.qemu.cloudinit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.quorate.guest.qemu.config.CloudConfig;
import org.quorate.storage.Volume;

/**
 * The content of a cloud-init drive.
 *
 * @param snippets the files of {@code cicustom}, by its sub-keys
 */
public record Seed(CloudConfig config, Map<String, byte[]> snippets) {
    private static final int MAX_SNIPPET_BYTES = 3 << 20;

    /** Reads the snippets from the volumes {@code cicustom.user} and so on. */
    public static Seed read(CloudConfig config, Map<String, Volume> volumes) throws IOException {
        var snippets = new HashMap<String, byte[]>();
        int remaining = MAX_SNIPPET_BYTES;
        for (var name : config.custom()) {
            var volume = volumes.get("cicustom." + name);
            if (volume == null || !Files.isRegularFile(volume.path())) {
                throw new IOException(
                        "cicustom: the snippet for " + name + " is not a file on this node; copy it here");
            }
            try (var input = Files.newInputStream(volume.path())) {
                var bytes = input.readNBytes(remaining + 1);
                snippets.put(name, bytes);
                remaining -= bytes.length;
            }
            if (remaining < 0) {
                throw new IOException("cicustom: the snippets exceed 3 MiB in all; shorten " + volume.id());
            }
        }
        return new Seed(config, snippets);
    }

    /** Returns the label of the file system. */
    public String label() {
        return config.configDrive() ? "config-2" : "cidata";
    }

    /** Returns the files by their paths. */
    public Map<String, byte[]> files(String instanceId, Resolver host) {
        boolean openstack = config.configDrive();
        return Map.of(
                openstack ? "openstack/latest/user_data" : "user-data", file("user", Documents.user(config)),
                openstack ? "openstack/content/0000" : "network-config",
                        file("network", Documents.network(config, host)),
                openstack ? "openstack/latest/meta_data.json" : "meta-data",
                        file("meta", Documents.meta(config, instanceId)),
                openstack ? "openstack/latest/vendor_data.json" : "vendor-data", file("vendor", openstack ? "{}" : ""));
    }

    /** Returns the SHA-1 of the user data and the network configuration. It omits the host's resolver, and so is the same on each node. */
    String digest() {
        try {
            var sha1 = MessageDigest.getInstance("SHA-1");
            sha1.update(file("user", Documents.user(config)));
            return HexFormat.of().formatHex(sha1.digest(file("network", Documents.network(config, Resolver.NONE))));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java runtime has SHA-1", e);
        }
    }

    /** Returns the configured values that any drive with these settings contains, however its files are formatted. */
    String values() {
        var user = new ArrayList<>(config.keys());
        user.add(config.hostname());
        config.user().ifPresent(user::add);
        config.password().ifPresent(user::add);
        var network = new ArrayList<>(config.nameservers());
        network.addAll(config.domains());
        for (var nic : config.interfaces()) {
            for (var ip : nic.families()) {
                ip.gateway().ifPresent(network::add);
                if (ip.isStatic()) {
                    network.addAll(List.of(ip.host(), ip.netmask()));
                } else {
                    network.add(config.configDrive() ? ip.address() : Documents.subnetType(ip));
                }
            }
            network.add(config.configDrive() ? nic.name() : nic.mac());
        }
        return new String(file("user", String.join(" ", user)), UTF_8) + " "
                + new String(file("network", String.join(" ", network)), UTF_8);
    }

    private byte[] file(String name, String generated) {
        return snippets.getOrDefault(name, generated.getBytes(UTF_8));
    }
}
