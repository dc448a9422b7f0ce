package org.quorate.guest.service;

import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.guest.order.Startup;
import org.quorate.pve.formats.DatacenterConfig;
import org.quorate.pve.formats.FormatException;
import org.quorate.pve.formats.GuestDisk;
import org.quorate.pve.formats.GuestEditor;
import org.quorate.pve.formats.Values;

/** Validates the settings of a request, and completes them with generated values. */
final class Settings {
    /** The parameters of a new container that are written into it, and not into its configuration. */
    static final List<String> CREDENTIALS = List.of("password", "ssh-public-keys");

    private static final String LABEL = "[A-Za-z0-9](?:[A-Za-z0-9-]{0,61}[A-Za-z0-9])?";
    private static final Pattern DNS_NAME = Pattern.compile("(?=.{1,255}$)" + LABEL + "(?:\\." + LABEL + ")*");
    private static final Pattern TAG = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_+.-]*");
    private static final Pattern MAC = Pattern.compile("\\p{XDigit}{2}(:\\p{XDigit}{2}){5}");
    private static final Pattern MAC_PREFIX = Pattern.compile("\\p{XDigit}[02468aAcCeE](:\\p{XDigit}{2}){0,2}:?");
    private static final String DEFAULT_MAC_PREFIX = "BC:24:11";
    private static final int MAX_DESCRIPTION_CHARS = 8192;
    private static final int MAX_KEY_CHARS = 100;
    private static final int MAX_VALUE_CHARS = 65_536;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final GuestId guest;
    private final DatacenterConfig datacenter;

    Settings(GuestId guest, DatacenterConfig datacenter) {
        this.guest = guest;
        this.datacenter = datacenter;
    }

    static Settings of(GuestHost host, GuestId guest) throws GuestException {
        return new Settings(guest, host.files().datacenter());
    }

    /** Throws if there are problems, and names the key of each. */
    static void refuse(GuestId guest, Kind kind, Map<String, String> problems) throws GuestException {
        if (!problems.isEmpty()) {
            var texts = problems.entrySet().stream()
                    .map(problem -> problem.getValue().startsWith(problem.getKey())
                            ? problem.getValue()
                            : problem.getKey() + ": " + problem.getValue());
            throw guest.error(kind, texts.collect(Collectors.joining("; ")));
        }
    }

    /** Splits a property string into its stripped parts. */
    static List<String> parts(String value) {
        return Stream.of(value.split(",", -1))
                .map(part -> Stream.of(part.split("=", 2)).map(String::strip).collect(Collectors.joining("=")))
                .filter(part -> !part.isEmpty())
                .toList();
    }

    /** Returns every value of one part of a property string. */
    static List<String> values(String value, String name) {
        return parts(value).stream()
                .filter(part -> part.startsWith(name + "="))
                .map(part -> part.substring(name.length() + 1))
                .toList();
    }

    static boolean isNetwork(String key) {
        return key.matches("net[0-9]+");
    }

    /** Returns the values as the file will state them. */
    Map<String, String> normalize(Map<String, String> requested) throws GuestException {
        var settings = new TreeMap<String, String>();
        require(
                requested.values().stream().mapToLong(String::length).sum() <= 2 * MAX_VALUE_CHARS,
                "the values of one request must have at most " + 2 * MAX_VALUE_CHARS + " characters in total");
        for (var setting : requested.entrySet()) {
            var key = setting.getKey();
            require(key.length() <= MAX_KEY_CHARS, "a key must have at most " + MAX_KEY_CHARS + " characters");
            require(
                    setting.getValue().length() <= MAX_VALUE_CHARS,
                    key + " must have at most " + MAX_VALUE_CHARS + " characters; shorten it");
            if (key.startsWith("lxc.") && !guest.isVm()) {
                throw guest.error(
                        Kind.DENIED, key + " is a raw LXC key, which only root@pam may set, by editing the file");
            }
            if (!guest.isVm() && CREDENTIALS.contains(key)) {
                throw guest.error(
                        Kind.INVALID,
                        key
                                + " applies only to a creation from ostemplate; set up the login in the running container with "
                                + guest.command("enter"));
            }
            String value;
            try {
                value = GuestEditor.normalize(guest.type(), key, setting.getValue());
            } catch (FormatException e) {
                throw guest.error(Kind.INVALID, e);
            }
            if (key.equals("cdrom")) {
                require(!requested.containsKey("ide2"), "cdrom is another name for ide2; use only one of them");
                settings.put(
                        "ide2",
                        Disks.parse(guest, key, value)
                                .withOption("media", "cdrom")
                                .format());
            } else {
                settings.put(key, complete(key, value));
            }
        }
        return settings;
    }

    private String complete(String key, String value) throws GuestException {
        if (GuestDisk.isDisk(guest.type(), key)) {
            var disk = Disks.parse(guest, key, value);
            var medium = disk.withOption("media", "cdrom");
            return (medium.isCloudInit() && !disk.isUnused() ? medium : disk).format();
        }
        if (isNetwork(key)) {
            return guest.isVm() ? vmNetwork(value) : containerNetwork(value);
        }
        switch (key) {
            case "name", "hostname" ->
                require(DNS_NAME.matcher(value).matches(), key + " must be a DNS name of letters, digits, '-' and '.'");
            case "description" ->
                require(
                        value.length() <= MAX_DESCRIPTION_CHARS,
                        "description must have at most " + MAX_DESCRIPTION_CHARS + " characters");
            case "cipassword" -> require(value.length() <= 1024, "cipassword must have at most 1024 characters");
            case "startup" ->
                require(Startup.parse(value).isPresent(), "startup must have the form order=N,up=SECONDS,down=SECONDS");
            case "tags" -> {
                var tags = Values.list(value);
                require(
                        !tags.isEmpty() && tags.stream().allMatch(TAG.asMatchPredicate()),
                        "tags must be a list of words of letters, digits and '_+.-'");
                return String.join(";", tags.stream().distinct().toList());
            }
            default -> {}
        }
        return key.equals("vmgenid") && value.equals("1") ? UUID.randomUUID().toString() : value;
    }

    /** Rewrites {@code virtio}, {@code model=virtio} and {@code macaddr=MAC} as {@code virtio=MAC}. The runtime reports other errors. */
    private String vmNetwork(String value) throws GuestException {
        var parts = new ArrayList<>(parts(value));
        var models = parts.stream()
                .filter(part -> !part.contains("=") || part.startsWith("model="))
                .toList();
        var addresses = values(value, "macaddr");
        boolean hasAddress = parts.stream()
                .anyMatch(part -> !part.startsWith("macaddr=")
                        && MAC.matcher(part.substring(part.indexOf('=') + 1)).matches());
        if (models.size() != 1 || addresses.size() > 1 || hasAddress) {
            return value;
        }
        parts.removeIf(part -> part.equals(models.getFirst()) || part.startsWith("macaddr="));
        parts.addFirst(models.getFirst().replace("model=", "") + "="
                + (addresses.isEmpty() ? newMac() : addresses.getFirst()));
        return String.join(",", parts);
    }

    private String containerNetwork(String value) throws GuestException {
        return values(value, "hwaddr").isEmpty() ? value + ",hwaddr=" + newMac() : value;
    }

    /** Replaces the MAC address of a network device. */
    String withNewMac(String value) throws GuestException {
        return value.replaceFirst("(?<==)\\s*" + MAC + "\\s*(?=,|$)", newMac());
    }

    private String newMac() throws GuestException {
        var prefix = datacenter.options().getOrDefault("mac_prefix", DEFAULT_MAC_PREFIX);
        require(
                MAC_PREFIX.matcher(prefix).matches(),
                "mac_prefix in datacenter.cfg must be one to three bytes of a unicast address, such as "
                        + DEFAULT_MAC_PREFIX);
        var address = new byte[6];
        RANDOM.nextBytes(address);
        var start = HexFormat.of().parseHex(prefix.replace(":", ""));
        System.arraycopy(start, 0, address, 0, start.length);
        return HexFormat.ofDelimiter(":").withUpperCase().formatHex(address);
    }

    private void require(boolean condition, String problem) throws GuestException {
        if (!condition) {
            throw guest.error(Kind.INVALID, problem);
        }
    }
}
