package org.quorate.guest.lxc;

import java.net.Inet4Address;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.quorate.filter.GuestPort;

/** Translates valid settings to the text of an LXC configuration, without I/O. */
final class LxcConfig {
    /** The directory of the distribution's default configuration. */
    static final Path DEFAULTS = Path.of("/usr/share/lxc/config");

    private static final long CPU_PERIOD_MICROS = 100_000;

    /**
     * What the translation needs to know about the machine.
     *
     * @param unified whether the controllers are those of cgroup v2
     * @param limitsSwap whether the kernel accounts for swap space
     * @param cpus the CPUs that containers may use
     */
    record Host(boolean unified, boolean limitsSwap, List<Integer> cpus) {}

    /**
     * Where a container is on the machine.
     *
     * @param cgroup the name of its control group
     * @param seccomp the file of its system call filter
     * @param ports the interfaces that the firewall filters
     */
    record Placement(String cgroup, Path root, Path seccomp, List<GuestPort> ports) {}

    private final ContainerSettings settings;
    private final StringBuilder text = new StringBuilder();

    private LxcConfig(ContainerSettings settings) {
        this.settings = settings;
    }

    /**
     * Returns the configuration.
     *
     * @param assignAddresses whether LXC assigns the static addresses, because the container's own files do not
     */
    static String translate(ContainerSettings settings, Host host, Placement placement, boolean assignAddresses) {
        var config = new LxcConfig(settings);
        config.isolation(placement);
        config.system(placement);
        config.processors(host);
        config.memory(host);
        config.networks(placement.ports(), assignAddresses);
        settings.guest().raw().stream()
                .filter(raw -> !raw.getKey().equals("lxc.idmap"))
                .forEach(raw -> config.add(raw.getKey(), raw.getValue()));
        return config.text.toString();
    }

    /** Returns the system call filter, given the distribution's default. */
    static String seccomp(ContainerSettings settings, String defaults) {
        // Key quotas are per host user, which unprivileged containers share. systemd tolerates ENOSYS.
        return settings.idMap().isPrivileged() || settings.has("keyctl")
                ? defaults
                : defaults + "\n[all]\nkeyctl errno 38\n";
    }

    private void isolation(Placement placement) {
        add("lxc.include", DEFAULTS.resolve("common.conf"));
        if (!settings.idMap().isPrivileged()) {
            add("lxc.include", DEFAULTS.resolve("userns.conf"));
            settings.idMap().ranges().forEach(range -> add("lxc.idmap", range.format(" ")));
            add("lxc.mount.auto", "sys:mixed");
        }
        add("lxc.seccomp.profile", placement.seccomp());
        add("lxc.apparmor.profile", "generated");
        if (settings.has("nesting")) {
            add("lxc.apparmor.allow_nesting", 1);
            if (!settings.idMap().isPrivileged()) {
                // A user namespace can mount proc and sysfs only while it sees an uncovered instance.
                add("lxc.mount.entry", "proc dev/.lxc/proc proc create=dir,optional 0 0");
                add("lxc.mount.entry", "sys dev/.lxc/sys sysfs create=dir,optional 0 0");
            }
        }
        settings.fileSystems().forEach(type -> add("lxc.apparmor.raw", "mount fstype=" + type + ","));
        if (settings.has("fuse")) {
            add("lxc.mount.entry", "/dev/fuse dev/fuse none bind,create=file 0 0");
        }
        add("lxc.cgroup.dir.monitor", placement.cgroup() + Cgroups.MONITOR);
        add("lxc.cgroup.dir.container", placement.cgroup());
        // The container sees only the inner group, so it cannot raise its limits.
        add("lxc.cgroup.dir.container.inner", Cgroups.INNER);
    }

    private void system(Placement placement) {
        add("lxc.rootfs.path", "dir:" + placement.root());
        var hostname = settings.hostname();
        add("lxc.uts.name", hostname.split("\\.", -1)[0]);
        var arch = settings.text("arch", "");
        if (!arch.isEmpty()) {
            add("lxc.arch", arch);
        }
        add("lxc.tty.max", settings.number("tty", 2));
        if (!settings.has("console")) {
            add("lxc.console.path", "none");
        }
        add("lxc.environment", "TERM=linux");
    }

    private void processors(Host host) {
        var prefix = host.unified() ? "lxc.cgroup2." : "lxc.cgroup.";
        int available = host.cpus().size();
        long cores = settings.number("cores", available);
        if (cores < available) {
            // Consecutive IDs get different CPUs.
            long first = settings.guest().id() * cores;
            add(
                    prefix + "cpuset.cpus",
                    IntStream.range(0, (int) cores)
                            .mapToObj(offset -> host.cpus().get((int) ((first + offset) % available)))
                            .sorted()
                            .map(String::valueOf)
                            .collect(Collectors.joining(",")));
        }
        double limit = Double.parseDouble(settings.text("cpulimit", "0"));
        if (limit > 0) {
            long quota = Math.max(1000, Math.round(limit * CPU_PERIOD_MICROS));
            if (host.unified()) {
                add(prefix + "cpu.max", quota + " " + CPU_PERIOD_MICROS);
            } else {
                add(prefix + "cpu.cfs_period_us", CPU_PERIOD_MICROS);
                add(prefix + "cpu.cfs_quota_us", quota);
            }
        }
        long units = Math.min(settings.number("cpuunits", 0), 10_000);
        if (units > 0) {
            add(prefix + (host.unified() ? "cpu.weight" : "cpu.shares"), host.unified() ? units : units * 1024 / 100);
        }
    }

    private void memory(Host host) {
        long memory = settings.number("memory", 512) << 20;
        long swap = settings.number("swap", 512) << 20;
        add(host.unified() ? "lxc.cgroup2.memory.max" : "lxc.cgroup.memory.limit_in_bytes", memory);
        if (host.limitsSwap() && host.unified()) {
            add("lxc.cgroup2.memory.swap.max", swap);
        } else if (host.limitsSwap()) {
            add("lxc.cgroup.memory.memsw.limit_in_bytes", memory + swap);
        }
    }

    private void networks(List<GuestPort> ports, boolean assignAddresses) {
        if (settings.networks().isEmpty()) {
            add("lxc.net.0.type", "empty");
        }
        for (var network : settings.networks()) {
            var prefix = "lxc.net." + network.index() + ".";
            add(prefix + "type", "veth");
            add(prefix + "name", network.name());
            add(prefix + "flags", "up");
            addIfSet(prefix + "link", network.bridge());
            var port = ports.stream()
                    .filter(filtered -> filtered.index() == network.index())
                    .findFirst();
            addIfSet(prefix + "veth.pair", port.map(GuestPort::device).orElse(""));
            addIfSet(prefix + "hwaddr", port.map(GuestPort::mac).orElse(network.hwaddr()));
            if (network.mtu() != 0) {
                add(prefix + "mtu", network.mtu());
            }
            if (network.tag() != 0) {
                add(prefix + "veth.vlan.id", network.tag());
            }
            if (assignAddresses) {
                for (var ip : network.ips()) {
                    addIfSet(prefix + "ipv" + ip.version() + ".address", withBroadcast(ip));
                    addIfSet(prefix + "ipv" + ip.version() + ".gateway", ip.gateway());
                }
            }
        }
    }

    /** Appends the broadcast address to an IPv4 address, because LXC 5.0 derives a wrong one. */
    private static String withBroadcast(NetworkDevice.Ip ip) {
        if (ip.version() != 4 || !ip.isStatic()) {
            return ip.address();
        }
        var parts = ip.address().split("/", -1);
        int prefix = Integer.parseInt(parts[1]);
        int address =
                ByteBuffer.wrap(Inet4Address.ofLiteral(parts[0]).getAddress()).getInt();
        int broadcast = prefix > 30 ? 0 : address | (-1 >>> prefix);
        return ip.address() + " "
                + Inet4Address.ofLiteral(Integer.toUnsignedString(broadcast)).getHostAddress();
    }

    private void addIfSet(String key, String value) {
        if (!value.isEmpty()) {
            add(key, value);
        }
    }

    private void add(String key, Object value) {
        text.append(key).append(" = ").append(value).append('\n');
    }
}
