package org.quorate.guest.migration;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.quorate.access.Caller;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.input.Excerpt;
import org.quorate.pve.formats.DatacenterConfig;
import org.quorate.pve.formats.GuestType;
import org.quorate.pve.formats.StorageConfig;
import org.quorate.pve.formats.Values;

/**
 * A validated request, completed with the defaults of {@code datacenter.cfg}.
 *
 * @param stop whether a running guest is shut down and stays stopped
 * @param timeout how long a guest may take to shut down
 * @param storages the target's storage for each storage of the source; the empty key stands for all others
 * @param bytesPerSecond 0 for no limit
 */
record Request(
        GuestType type,
        long guest,
        String target,
        boolean online,
        boolean restart,
        boolean stop,
        boolean withLocalDisks,
        Duration timeout,
        Map<String, String> storages,
        long bytesPerSecond,
        boolean secure,
        Optional<String> network) {

    /** The parameters that choose how the data travels. A request to HA cannot carry them. */
    static final List<String> TRANSFER =
            List.of("targetstorage", "target-storage", "bwlimit", "migration_type", "migration_network");

    private static final List<String> MODE = List.of("online", "restart", "with-local-disks", "timeout");
    private static final String NETWORK = "[0-9A-Fa-f:.]+/[0-9]{1,3}";
    private static final String KIBIBYTES = "[0-9]{1,12}(\\.[0-9]+)?";

    static Request parse(String type, long guest, String target, Map<String, String> given, DatacenterConfig defaults)
            throws GuestException {
        if (!Set.of("qemu", "lxc").contains(type)) {
            throw invalid("type", type, "qemu or lxc");
        }
        for (var key : new TreeSet<>(given.keySet())) {
            if (!MODE.contains(key) && !TRANSFER.contains(key)) {
                throw invalid("parameter", key, String.join(", ", MODE) + ", " + String.join(", ", TRANSFER));
            }
        }
        var mode = value(given, "migration_type", "(in)?secure", "secure or insecure");
        var network = value(given, "migration_network", NETWORK, "a network, such as 192.0.2.0/24");
        var limit = value(given, "bwlimit", KIBIBYTES, "KiB per second");
        return new Request(
                GuestType.of(type),
                guest,
                target,
                flag(given, "online"),
                flag(given, "restart"),
                false,
                flag(given, "with-local-disks"),
                Duration.ofSeconds(Long.parseLong(
                        value(given, "timeout", "[0-9]{1,9}", "seconds").orElse("180"))),
                storages(given),
                limit.isPresent() ? bytes(limit.get()) : defaults.bandwidthLimit("migration"),
                mode.map("secure"::equals).orElseGet(() -> isSecure(defaults)),
                network.or(defaults::migrationNetwork));
    }

    /** Returns this request for a guest that is shut down if it runs, and that neither node starts again. */
    Request stopping() {
        return new Request(
                type,
                guest,
                target,
                false,
                false,
                true,
                withLocalDisks,
                timeout,
                storages,
                bytesPerSecond,
                secure,
                network);
    }

    /** Checks the privileges for this request, which was parsed from the given parameters. */
    void authorize(Caller caller, Map<String, String> given, DatacenterConfig defaults) throws GuestException {
        require(caller, "VM.Migrate", "/vms/" + guest);
        for (var key : List.of("migration_type", "migration_network")) {
            if (given.containsKey(key) && !caller.isRoot()) {
                throw new GuestException(
                        Kind.DENIED, "only root@pam may set " + key + "; omit it to use datacenter.cfg");
            }
        }
        for (var storage : storages.values()) {
            require(caller, "Datastore.AllocateSpace", "/storage/" + storage);
        }
        long configured = given.containsKey("bwlimit") ? defaults.bandwidthLimit("migration") : 0;
        if (configured > 0 && (bytesPerSecond == 0 || bytesPerSecond > configured) && !caller.may("Sys.Modify", "/")) {
            throw new GuestException(
                    Kind.DENIED,
                    "a bwlimit above the " + configured / 1024 + " KiB/s of datacenter.cfg needs Sys.Modify on /");
        }
    }

    String targetStorage(String storage) {
        return storages.getOrDefault(storage, storages.getOrDefault("", storage));
    }

    String label() {
        return (type == GuestType.QEMU ? "VM " : "CT ") + guest;
    }

    private static void require(Caller caller, String privilege, String path) throws GuestException {
        if (!caller.may(privilege, path)) {
            throw new GuestException(Kind.DENIED, "Permission check failed (" + path + ", " + privilege + ")");
        }
    }

    private static Map<String, String> storages(Map<String, String> given) throws GuestException {
        if (given.containsKey("targetstorage") && given.containsKey("target-storage")) {
            throw new GuestException(Kind.INVALID, "targetstorage and target-storage are the same parameter; give one");
        }
        var text = given.getOrDefault("targetstorage", given.getOrDefault("target-storage", "1"));
        var pair = Pattern.compile("(?:(" + StorageConfig.ID + "):)?(" + StorageConfig.ID + ")");
        var map = new HashMap<String, String>();
        for (var part : text.split(",", -1)) {
            var found = pair.matcher(part);
            if (!part.equals("1")
                    && (!found.matches()
                            || map.put(found.group(1) == null ? "" : found.group(1), found.group(2)) != null)) {
                throw invalid("targetstorage", text, "STORAGE or FROM:TO,... with one target for each storage");
            }
        }
        return Map.copyOf(map);
    }

    /** Returns false only if the file clearly asks for it, so that a typo cannot disable the encryption. */
    private static boolean isSecure(DatacenterConfig defaults) {
        var parts = List.of(defaults.options().getOrDefault("migration", "").split("\\s*,\\s*"));
        return !parts.contains("insecure") && !parts.contains("type=insecure");
    }

    private static long bytes(String kibibytes) {
        return (long) Math.ceil(Double.parseDouble(kibibytes) * 1024);
    }

    private static boolean flag(Map<String, String> given, String key) throws GuestException {
        var text = given.getOrDefault(key, "0");
        return Values.bool(text).orElseThrow(() -> invalid(key, text, "0 or 1"));
    }

    private static Optional<String> value(Map<String, String> given, String key, String pattern, String rule)
            throws GuestException {
        var text = given.get(key);
        if (text != null && !text.matches(pattern)) {
            throw invalid(key, text, rule);
        }
        return Optional.ofNullable(text);
    }

    private static GuestException invalid(String key, String text, String rule) {
        return new GuestException(Kind.INVALID, "invalid " + key + " '" + Excerpt.of(text, 80) + "'; use " + rule);
    }
}
