package org.quorate.guest.lxc;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads and removes the control groups of containers, with cgroup v2 or v1. LXC creates them alongside that of process 1. */
final class Cgroups {
    /** The suffix of the group of LXC's monitor process. */
    static final String MONITOR = ".monitor";

    /** The subgroup that the container sees as its root. */
    static final String INNER = "ns";

    private final Path mount;
    private final boolean unified;

    /** The parent of the containers' groups, by controller; the key of cgroup v2 is empty. */
    private final Map<String, Path> bases = new HashMap<>();

    /** Takes the mount point of the hierarchies, and the content of {@code /proc/1/cgroup}. */
    Cgroups(Path mount, String initGroups) {
        this.mount = mount;
        unified = Files.exists(mount.resolve("cgroup.controllers"));
        initGroups.lines().map(line -> line.split(":", 3)).forEach(fields -> {
            var hierarchy = fields[1].isEmpty() && !unified ? "unified" : fields[1].replace("name=", "");
            var base = Path.of(mount.toString(), hierarchy, fields[2].replaceFirst("/init\\.scope$", ""));
            Stream.of(fields[1].split(",", -1)).forEach(controller -> bases.put(controller, base));
        });
    }

    static Cgroups ofMachine() {
        return new Cgroups(Path.of("/sys/fs/cgroup"), KernelFiles.read(1, "cgroup"));
    }

    LxcConfig.Host host() {
        var cpus = new ArrayList<Integer>();
        for (var range : Syntax.list(read("cpuset", "", unified ? "cpuset.cpus.effective" : "cpuset.effective_cpus"))) {
            var ends = range.split("-", -1);
            IntStream.rangeClosed(Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1]))
                    .forEach(cpus::add);
        }
        // The root of cgroup v2 has no limits, so only its children show the file.
        boolean swap = unified
                ? KernelFiles.directories(base("memory")).stream()
                        .anyMatch(group -> Files.exists(group.resolve("memory.swap.max")))
                : Files.exists(base("memory").resolve("memory.memsw.limit_in_bytes"));
        return new LxcConfig.Host(unified, swap, cpus);
    }

    /** Returns whether Proxmox VE's own programs run the container on this machine. */
    boolean isRunByProxmox(long id) {
        return KernelFiles.read(mount.resolve("lxc/" + id + "/cgroup.events")).contains("populated 1");
    }

    /** Returns the processes of a group and its subgroups. */
    List<Long> processes(String group) {
        return tree(base("freezer").resolve(group)).stream()
                .flatMap(directory ->
                        KernelFiles.read(directory.resolve("cgroup.procs")).lines())
                .map(Long::valueOf)
                .filter(pid -> pid > 0)
                .toList();
    }

    boolean isFrozen(String group) {
        var inner = group + "/" + INNER;
        return unified
                ? read("freezer", inner, "cgroup.events").contains("frozen 1")
                : read("freezer", inner, "freezer.state").equals("FROZEN");
    }

    /** Thaws a group and its subgroups, because with cgroup v1 a frozen process cannot be killed. */
    void thaw(String group) {
        for (var directory : unified ? List.<Path>of() : tree(base("freezer").resolve(group))) {
            try {
                Files.writeString(directory.resolve("freezer.state"), "THAWED", StandardOpenOption.WRITE);
            } catch (IOException _) {
                // LXC has removed the group.
            }
        }
    }

    /** Returns {@code cputime}, {@code mem}, {@code diskread} and {@code diskwrite}, as far as the kernel reports them. */
    Map<String, Long> counters(String group) {
        var counters = new HashMap<String, Long>();
        var cpu = unified
                ? KernelFiles.sum(read("cpu", group, "cpu.stat"), "^usage_usec (\\d+)")
                        .map(micros -> micros * 1000)
                : KernelFiles.sum(read("cpuacct", group, "cpuacct.usage"), "(\\d+)");
        cpu.ifPresent(nanos -> counters.put("cputime", nanos));
        long cache = KernelFiles.sum(
                        read("memory", group, "memory.stat"), "^" + (unified ? "" : "total_") + "inactive_file (\\d+)")
                .orElse(0L);
        KernelFiles.sum(read("memory", group, unified ? "memory.current" : "memory.usage_in_bytes"), "(\\d+)")
                .ifPresent(bytes -> counters.put("mem", Math.max(0, bytes - cache)));
        var io = read("blkio", group, unified ? "io.stat" : "blkio.throttle.io_service_bytes_recursive");
        KernelFiles.sum(io, "(?:rbytes=| Read )(\\d+)").ifPresent(bytes -> counters.put("diskread", bytes));
        KernelFiles.sum(io, "(?:wbytes=| Write )(\\d+)").ifPresent(bytes -> counters.put("diskwrite", bytes));
        return counters;
    }

    /** Removes the empty groups that a killed monitor leaves behind. */
    void remove(String group) throws IOException {
        for (var base : new HashSet<>(bases.values())) {
            for (var name : List.of(group, group + MONITOR)) {
                for (var directory : tree(base.resolve(name)).reversed()) {
                    Files.deleteIfExists(directory);
                }
            }
        }
    }

    /** Lists a directory and all below it, parents first. */
    private static List<Path> tree(Path top) {
        var all = new ArrayList<>(List.of(top));
        for (int next = 0; next < all.size(); next++) {
            all.addAll(KernelFiles.directories(all.get(next)));
        }
        return Files.isDirectory(top) ? all : List.of();
    }

    private Path base(String controller) {
        return bases.getOrDefault(unified ? "" : controller, mount.resolve(controller));
    }

    private String read(String controller, String group, String file) {
        return KernelFiles.read(base(controller).resolve(group).resolve(file));
    }
}
