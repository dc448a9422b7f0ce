package org.quorate.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.management.OperatingSystemMXBean;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.osgi.framework.FrameworkUtil;
import org.quorate.spi.operation.JsonName;
import org.quorate.spi.operation.Reply;

/** Measures this machine. Fields have the names that Proxmox VE uses. */
public final class Machine {
    private static final long KIB = 1024;

    private final OperatingSystemMXBean system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    private final Path proc;

    /** The state of a machine; {@code uptime} is in seconds, and {@code cpu} ranges from 0 to 1. */
    public record Status(
            long uptime,
            List<String> loadavg,
            double cpu,
            CpuInfo cpuinfo,
            Space memory,
            Space swap,
            Space rootfs,
            String kversion,
            String pveversion,
            @JsonName("current-kernel") Kernel kernel,
            @JsonName("boot-info") Boot boot)
            implements Reply {}

    /** The running kernel, as {@code uname} reports it. */
    public record Kernel(String sysname, String release, String version, String machine) implements Reply {}

    /** The firmware that has booted the machine: {@code efi} or {@code legacy-bios}. */
    public record Boot(String mode) implements Reply {}

    /** The processors: {@code cpus} counts threads, and {@code cores} the cores of all sockets. */
    public record CpuInfo(int cpus, int cores, int sockets, String model, Optional<String> mhz, Optional<String> flags)
            implements Reply {}

    /** Capacity and usage in bytes. {@code avail} and {@code available} both give the space that programs can obtain. */
    public record Space(long total, long free, long avail, long available, long used) implements Reply {}

    Machine(Path proc) {
        this.proc = proc;
    }

    Status status() throws IOException {
        var root = new File("/");
        var memory = fields(read("meminfo"));
        long swap = bytes(memory, "SwapTotal");
        long freeSwap = bytes(memory, "SwapFree");
        long disk = root.getTotalSpace();
        long freeDisk = root.getFreeSpace();
        long usableDisk = root.getUsableSpace();
        return new Status(
                (long) Double.parseDouble(words("uptime").getFirst()),
                words("loadavg").subList(0, 3),
                Math.max(0, system.getCpuLoad()), // negative until the first measurement
                processors(),
                memory(memory),
                new Space(swap, freeSwap, freeSwap, freeSwap, swap - freeSwap),
                new Space(disk, freeDisk, usableDisk, usableDisk, disk - freeDisk),
                system.getName() + " " + system.getVersion(),
                "quorate/" + release(),
                kernel(),
                new Boot(Files.exists(proc.resolveSibling("sys/firmware/efi")) ? "efi" : "legacy-bios"));
    }

    private Kernel kernel() throws IOException {
        var machine = system.getArch().replace("amd64", "x86_64");
        return new Kernel(
                system.getName(),
                system.getVersion(),
                read("sys/kernel/version").strip(),
                machine);
    }

    /** Caches that the kernel can reclaim do not count as used. */
    static Space memory(Map<String, String> meminfo) {
        long total = bytes(meminfo, "MemTotal");
        long available = bytes(meminfo, "MemAvailable");
        return new Space(total, bytes(meminfo, "MemFree"), available, available, total - available);
    }

    /** Without topology fields, as on ARM, each processor counts as a core of one socket. */
    CpuInfo processors() throws IOException {
        var threads = Stream.of(read("cpuinfo").split("\n\\s*\n"))
                .map(Machine::fields)
                .filter(fields -> fields.containsKey("processor"))
                .toList();
        var sockets = new HashSet<String>();
        var cores = new HashSet<String>();
        for (var thread : threads) {
            var socket = thread.getOrDefault("physical id", "0");
            sockets.add(socket);
            cores.add(socket + "/" + thread.getOrDefault("core id", thread.get("processor")));
        }
        var first = threads.isEmpty() ? Map.<String, String>of() : threads.getFirst();
        int cpus = threads.isEmpty() ? system.getAvailableProcessors() : threads.size();
        return new CpuInfo(
                cpus,
                threads.isEmpty() ? cpus : cores.size(),
                Math.max(1, sockets.size()),
                first.getOrDefault("model name", system.getArch()),
                Optional.ofNullable(first.get("cpu MHz")),
                Optional.ofNullable(first.get("flags")));
    }

    private String read(String file) throws IOException {
        return new String(Files.readAllBytes(proc.resolve(file)), UTF_8);
    }

    private List<String> words(String file) throws IOException {
        return List.of(read(file).strip().split(" "));
    }

    private static Map<String, String> fields(String text) {
        var fields = new HashMap<String, String>();
        text.lines()
                .map(line -> line.split(":", 2))
                .filter(parts -> parts.length == 2)
                .forEach(parts -> fields.put(parts[0].strip(), parts[1].strip()));
        return fields;
    }

    private static long bytes(Map<String, String> memory, String key) {
        return Long.parseLong(memory.getOrDefault(key, "0").replace(" kB", "")) * KIB;
    }

    private static String release() {
        var version = FrameworkUtil.getBundle(Machine.class).getVersion();
        return version.getMajor() + "." + version.getMinor() + "." + version.getMicro();
    }
}
