package org.quorate.guest.qemu.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.quorate.pve.formats.Values;

/**
 * The settings for cloud-init. They have an effect only if the VM has a cloud-init drive.
 *
 * @param configDrive whether the drive has the format {@code configdrive2} instead of {@code nocloud}
 * @param custom the files that {@code cicustom} replaces: {@code user}, {@code network}, {@code meta} or {@code vendor}
 */
public record CloudConfig(
        String name,
        boolean configDrive,
        boolean windows,
        Optional<String> user,
        Optional<String> password,
        List<String> keys,
        boolean upgrade,
        List<Interface> interfaces,
        List<String> nameservers,
        List<String> domains,
        List<String> custom) {
    /** Matches the keys that only cloud-init uses. */
    public static final String KEYS =
            "ci(custom|password|type|upgrade|user)|ipconfig[0-9]+|nameserver|searchdomain|sshkeys";

    /** A NIC that has an {@code ipconfigN}. */
    public record Interface(String name, String mac, List<IpConfig> families) {}

    static CloudConfig read(Settings settings, String name, boolean windows, List<Nic> nics) {
        var addresses = IntStream.range(0, 32)
                .mapToObj(index -> settings.read("ipconfig" + index, IpConfig::parse))
                .toList();
        return new CloudConfig(
                name,
                settings.choice("citype", "nocloud", "configdrive2")
                        .map("configdrive2"::equals)
                        .orElse(windows),
                windows,
                settings.read("ciuser", text -> text),
                settings.read("cipassword", text -> text),
                settings.read("sshkeys", CloudConfig::parseKeys).orElse(List.of()),
                settings.flag("ciupgrade", true),
                nics.stream()
                        .flatMap(nic -> addresses.get(nic.index()).stream()
                                .map(families -> new Interface("eth" + nic.index(), nic.mac(), families)))
                        .toList(),
                settings.read("nameserver", CloudConfig::parseNameservers).orElse(List.of()),
                settings.read("searchdomain", Values::list).orElse(List.of()),
                settings.read("cicustom", CloudConfig::parseCustom).orElse(List.of()));
    }

    private static List<String> parseKeys(String text) throws InvalidSetting {
        String decoded;
        try {
            decoded = URLDecoder.decode(text.replace("+", "%2B"), UTF_8).replace("\uFEFF", "");
        } catch (IllegalArgumentException _) {
            throw new InvalidSetting("the keys must be percent-encoded; write a percent sign as %25");
        }
        if (decoded.matches("[/~.]\\S*|\\S*\\.pub") || decoded.contains("PRIVATE KEY-----")) {
            throw new InvalidSetting("this is a file name or a private key; give the text of the public keys");
        }
        return decoded.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .toList();
    }

    private static List<String> parseNameservers(String text) throws InvalidSetting {
        var addresses = Values.list(text);
        for (var address : addresses) {
            IpConfig.requireAddress("each entry", address, address.contains(":"));
        }
        return addresses;
    }

    private static List<String> parseCustom(String text) throws InvalidSetting {
        var fields = new Fields(text, "");
        var files = new ArrayList<String>();
        for (var file : List.of("user", "network", "meta", "vendor")) {
            fields.matching(file, "[^/:]+:snippets/[^/]+", "STORAGE:snippets/FILE")
                    .ifPresent(_ -> files.add(file));
        }
        fields.finish();
        return files;
    }

    /** Returns the VM's name up to its first dot. */
    public String hostname() {
        return name.split("\\.", 2)[0];
    }

    /** Returns a dotted name, or else the name in the first search domain, if there is one. */
    public String fqdn() {
        return name.contains(".") || domains.isEmpty() ? name : name + "." + domains.getFirst();
    }
}
