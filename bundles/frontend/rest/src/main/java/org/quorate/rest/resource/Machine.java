package org.quorate.rest.resource;

import com.sun.management.OperatingSystemMXBean;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** What this machine says of itself, with the names that Proxmox VE gives it. */
final class Machine {
    private static final Path LOAD = Path.of("/proc/loadavg");
    private static final Path UPTIME = Path.of("/proc/uptime");
    private static final Path PROCESSOR = Path.of("/proc/cpuinfo");
    private static final Pattern MODEL = Pattern.compile("(?m)^model name\\s*: (.*)$");

    private final OperatingSystemMXBean system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();

    Map<String, Object> status() throws IOException {
        var root = new File("/");
        return Map.of(
                "uptime",
                (long) Double.parseDouble(words(UPTIME).getFirst()),
                "loadavg",
                words(LOAD).subList(0, 3),
                "cpu",
                Math.max(0, system.getCpuLoad()), // negative before it was measured
                "cpuinfo",
                Map.of("cpus", system.getAvailableProcessors(), "model", model()),
                "memory",
                space(system.getTotalMemorySize(), system.getFreeMemorySize()),
                "swap",
                space(system.getTotalSwapSpaceSize(), system.getFreeSwapSpaceSize()),
                "rootfs",
                space(root.getTotalSpace(), root.getFreeSpace()),
                "kversion",
                system.getName() + " " + system.getVersion(),
                "pveversion",
                "quorate/" + VersionResource.ofThisSoftware().get("version"));
    }

    private static List<String> words(Path file) throws IOException {
        return List.of(Files.readString(file).strip().split(" "));
    }

    private static String model() throws IOException {
        var found = MODEL.matcher(Files.readString(PROCESSOR));
        return found.find() ? found.group(1) : System.getProperty("os.arch");
    }

    private static Map<String, Long> space(long total, long free) {
        return Map.of("total", total, "free", free, "avail", free, "available", free, "used", total - free);
    }
}
