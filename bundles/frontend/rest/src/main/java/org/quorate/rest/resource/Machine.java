package org.quorate.rest.resource;

import com.sun.management.OperatingSystemMXBean;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.quorate.rest.response.Reply;

/** Measures this machine. Fields have the names that Proxmox VE uses. */
public final class Machine {
    private static final Path LOAD = Path.of("/proc/loadavg");
    private static final Path UPTIME = Path.of("/proc/uptime");
    private static final Path PROCESSOR = Path.of("/proc/cpuinfo");
    private static final Pattern MODEL = Pattern.compile("(?m)^model name\\s*: (.*)$");

    private final OperatingSystemMXBean system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();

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
            String pveversion)
            implements Reply {}

    /** The number and model of the processors. */
    public record CpuInfo(int cpus, String model) implements Reply {}

    /** Capacity and usage in bytes. Clients read the free space under three names. */
    public record Space(long total, long free, long avail, long available, long used) implements Reply {}

    Status status() throws IOException {
        var root = new File("/");
        return new Status(
                (long) Double.parseDouble(words(UPTIME).getFirst()),
                words(LOAD).subList(0, 3),
                Math.max(0, system.getCpuLoad()), // negative until the first measurement
                new CpuInfo(system.getAvailableProcessors(), model()),
                space(system.getTotalMemorySize(), system.getFreeMemorySize()),
                space(system.getTotalSwapSpaceSize(), system.getFreeSwapSpaceSize()),
                space(root.getTotalSpace(), root.getFreeSpace()),
                system.getName() + " " + system.getVersion(),
                "quorate/" + VersionResource.ofThisSoftware().version());
    }

    private static List<String> words(Path file) throws IOException {
        return List.of(Files.readString(file).strip().split(" "));
    }

    private static String model() throws IOException {
        var found = MODEL.matcher(Files.readString(PROCESSOR));
        return found.find() ? found.group(1) : System.getProperty("os.arch");
    }

    private static Space space(long total, long free) {
        return new Space(total, free, free, free, total - free);
    }
}
