package org.quorate.guest.lxc;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.quorate.guest.GuestSpec;
import org.quorate.pve.formats.PropertyString;

/** The validated settings of a container. Parsing does no I/O, and collects a problem for each key that it cannot use. */
final class ContainerSettings {
    /** Keys that the runtime does not need. */
    private static final Pattern INERT = Pattern.compile(
            "description|digest|hookscript|lock|onboot|parent|protection|snapstate|snaptime|startup|tags|template|unused[0-9]+");

    /** Raw keys that would hide the container's volumes or control groups from the runtime. */
    private static final Pattern RESERVED =
            Pattern.compile("lxc\\.(rootfs.*|cgroup\\.dir.*|cgroup\\.relative|ephemeral|monitor\\.signal\\.pdeath)");

    private static final PropertyString FEATURES =
            new PropertyString("", Set.of(), Set.of("nesting", "keyctl", "fuse", "mknod", "mount", "force_rw_sys"));
    private static final long MAXIMUM_MIB = 1L << 32;

    private final GuestSpec guest;
    private final Map<String, String> problems = new TreeMap<>();
    private final List<MountPoint> mounts = new ArrayList<>();
    private final List<NetworkDevice> networks = new ArrayList<>();
    private final List<String> fileSystems = new ArrayList<>();
    private final Set<String> flags = new HashSet<>(Set.of("console"));
    private final List<IdMap.Range> ranges = new ArrayList<>();

    ContainerSettings(GuestSpec guest) {
        this.guest = guest;
        guest.settings().forEach((key, value) -> {
            try {
                parse(key, value);
            } catch (SettingException e) {
                problems.put(key, String.valueOf(e.getMessage()));
            }
        });
        for (var raw : guest.raw()) {
            try {
                parseRaw(raw.getKey(), raw.getValue());
            } catch (SettingException e) {
                problems.put(raw.getKey(), String.valueOf(e.getMessage()));
            }
        }
        mounts.sort(Comparator.comparing(MountPoint::path));
        networks.sort(Comparator.comparingInt(NetworkDevice::index));
        checkCombinations();
    }

    private void parse(String key, String value) throws SettingException {
        switch (key) {
            case "hostname" -> Syntax.dnsName(key, value);
            case "arch" -> Syntax.oneOf(key, value, "amd64", "i386", "arm64", "armhf", "riscv32", "riscv64");
            case "ostype" ->
                Syntax.oneOf(
                        key,
                        value,
                        "alpine",
                        "archlinux",
                        "centos",
                        "debian",
                        "devuan",
                        "fedora",
                        "gentoo",
                        "nixos",
                        "opensuse",
                        "ubuntu",
                        "unmanaged");
            case "entrypoint" ->
                Syntax.matching(key, value, "/sbin/init", "/sbin/init; other programs are not supported");
            case "cmode" -> Syntax.oneOf(key, value, "tty", "console", "shell");
            case "cores" -> Syntax.number(key, value, 1, 8192);
            case "cpulimit" ->
                Syntax.matching(key, value, "[0-9]{1,4}(\\.[0-9]{1,18})?", "a number of CPUs, such as 1.5");
            case "cpuunits" -> Syntax.number(key, value, 0, 500_000);
            case "memory" -> Syntax.number(key, value, 16, MAXIMUM_MIB);
            case "swap" -> Syntax.number(key, value, 0, MAXIMUM_MIB);
            case "tty" -> Syntax.number(key, value, 0, 6);
            case "timezone" ->
                Syntax.matching(
                        key, value, "[\\w+-]{1,40}(/[\\w+-]{1,40}){0,3}", "host or a zone, such as Europe/Vienna");
            case "console", "debug", "unprivileged" -> setFlag(key, Syntax.flag(key, value));
            case "nameserver" -> {
                for (var server : Syntax.list(value)) {
                    Syntax.address(key, server, server.contains(":") ? 6 : 4);
                }
            }
            case "searchdomain" -> {
                for (var domain : Syntax.list(value)) {
                    Syntax.dnsName(key, domain);
                }
            }
            case "features" -> {
                var features = Syntax.properties(FEATURES, value);
                Syntax.refuse(features, "force_rw_sys");
                for (var type : Syntax.list(features.getOrDefault("mount", ""))) {
                    fileSystems.add(Syntax.matching(
                            "mount", type, "[\\w.]{1,40}", "a list of file system types, such as nfs;cifs"));
                }
                for (var name : List.of("nesting", "keyctl", "fuse", "mknod")) {
                    setFlag(name, Syntax.flag(features, name));
                }
            }
            default -> {
                if (key.matches("rootfs|mp(0|[1-9][0-9]{0,2})")) {
                    mounts.add(MountPoint.parse(key, value));
                } else if (key.matches("net(0|[1-9][0-9]?)")) {
                    networks.add(NetworkDevice.parse(Integer.parseInt(key.substring(3)), value));
                } else if (key.matches("dev[0-9]+")) {
                    throw new SettingException(
                            key + " is not supported, because Quorate does not pass devices through; remove it");
                } else if (!INERT.matcher(key).matches()) {
                    throw Syntax.unsupported(key);
                }
            }
        }
    }

    private void setFlag(String name, boolean on) {
        if (on) {
            flags.add(name);
        } else {
            flags.remove(name);
        }
    }

    private void parseRaw(String key, String value) throws SettingException {
        Syntax.matching("a raw key", key, "lxc\\.[A-Za-z0-9_.-]+", "lxc. and a name");
        Syntax.matching(key, value, "[\\t\\P{Cntrl}]*", "one line without control characters");
        if (RESERVED.matcher(key).matches()) {
            throw new SettingException(key + " is reserved for the runtime; remove it");
        }
        if (key.equals("lxc.idmap")) {
            ranges.add(IdMap.Range.parse(value.strip()));
        }
    }

    private void checkCombinations() {
        for (var mount : mounts) {
            for (var earlier : mounts.subList(0, mounts.indexOf(mount))) {
                if (mount.path().equals(earlier.path())) {
                    problems.put(mount.key(), earlier.key() + " has the same path; choose another mp");
                } else if (earlier.isBindMount() && mount.path().startsWith(earlier.path())) {
                    // Another container could replace a directory with a link between the check and the mount.
                    problems.put(mount.key(), "mp is inside the bind mount " + earlier.key() + "; choose another path");
                }
            }
        }
        var names = new HashSet<>(Set.of("lo"));
        for (var network : networks) {
            var prefix = "lxc.net." + network.index();
            guest().raw().stream()
                    .map(Map.Entry::getKey)
                    .filter(key -> network.firewall()
                            && List.of(".type", ".link", ".hwaddr", ".veth.pair", ".veth.mode").stream()
                                    .map(prefix::concat)
                                    .anyMatch(key::equals))
                    .forEach(
                            key -> problems.put(key, key + " would bypass the firewall; remove it, or set firewall=0"));
            if (!names.add(network.name())) {
                problems.put(
                        "net" + network.index(), "the interface " + network.name() + " exists; choose another name");
            }
        }
        if (!ranges.isEmpty() && !idMap().mapsRoot()) {
            problems.putIfAbsent("lxc.idmap", "lxc.idmap must map user 0 and group 0; add those ranges");
        }
    }

    /** Returns the problems by key. The other methods require that there are none. */
    Map<String, String> problems() {
        return Collections.unmodifiableMap(problems);
    }

    GuestSpec guest() {
        return guest;
    }

    String text(String key, String fallback) {
        return guest.settings().getOrDefault(key, fallback);
    }

    long number(String key, long fallback) {
        return Long.parseLong(text(key, Long.toString(fallback)));
    }

    /** Returns whether a boolean key or a feature is on. */
    boolean has(String flag) {
        return flags.contains(flag);
    }

    String hostname() {
        return text("hostname", "CT" + guest.id()).replaceFirst("\\.$", "");
    }

    /** Returns what {@code terminal} connects to: {@code tty}, {@code console} or {@code shell}. */
    String consoleMode() {
        var mode = text("cmode", "tty");
        return mode.equals("tty") && number("tty", 2) == 0 ? "console" : mode;
    }

    /** Returns the root and the mount points, each after those that contain it. */
    List<MountPoint> mounts() {
        return Collections.unmodifiableList(mounts);
    }

    List<NetworkDevice> networks() {
        return Collections.unmodifiableList(networks);
    }

    /** Returns the additional types of file systems that the container may mount. */
    List<String> fileSystems() {
        return Collections.unmodifiableList(fileSystems);
    }

    IdMap idMap() {
        return ranges.isEmpty() && has("unprivileged") ? IdMap.UNPRIVILEGED : new IdMap(List.copyOf(ranges));
    }
}
