package org.quorate.status.machine;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Reads {@code /proc}, as {@code proc(5)} describes it. Not thread safe. */
final class Machine {
    private static final long KIB = 1024;
    private static final Pattern PROCESSOR = Pattern.compile("cpu[0-9]+ .*");

    /** Of the first line of {@code stat}: what a processor can do but work. */
    private static final int IDLE = 3;

    private static final int WAITING = 4;

    /** Time that guests take is in that of the programs that run them, too. */
    private static final int KINDS = 8;

    /** Omits bridges, bonds, VLANs and guests' devices, whose traffic would count twice. */
    private static final Pattern PHYSICAL_DEVICE = Pattern.compile("\\s*(?:eth|en|ib|nic|wl)[^.:]*:(.*)");

    /** The column of {@code net/dev} with the sent bytes. */
    private static final int SENT = 8;

    private final Path proc;
    private final Path root;
    private long[] before = new long[KINDS];

    /** Without a reading yet: the first tells of the time since the machine was started. */
    Machine(Path proc, Path root) {
        this.proc = proc;
        this.root = root;
    }

    private List<String> lines(String file) throws IOException {
        return Files.readAllLines(proc.resolve(file));
    }

    private static String[] words(String line) {
        return line.strip().split("\\s+");
    }

    /** Since the last reading. */
    Reading read() throws IOException {
        var stat = lines("stat");
        var times = words(stat.getFirst().substring("cpu".length()));
        long[] passed = new long[KINDS];
        long all = 0;
        for (int kind = 0; kind < KINDS; kind++) {
            long time = Long.parseLong(times[kind]);
            passed[kind] = Math.max(0, time - before[kind]); // that of waiting may go back
            before[kind] = time;
            all += passed[kind];
        }
        double ticks = Math.max(1, all);
        var memory = lines("meminfo");
        long total = bytes(memory, "MemTotal");
        long swap = bytes(memory, "SwapTotal");
        FileStore disk = Files.getFileStore(root);
        return new Reading(
                (long) Double.parseDouble(words(lines("uptime").getFirst())[0]),
                Double.parseDouble(words(lines("loadavg").getFirst())[0]),
                (int) stat.stream()
                        .filter(line -> PROCESSOR.matcher(line).matches())
                        .count(),
                (all - passed[IDLE] - passed[WAITING]) / ticks,
                passed[WAITING] / ticks,
                new Space(total, total - bytes(memory, "MemAvailable")),
                new Space(swap, swap - bytes(memory, "SwapFree")),
                new Space(disk.getTotalSpace(), disk.getTotalSpace() - disk.getUnallocatedSpace()),
                traffic());
    }

    private Traffic traffic() throws IOException {
        long received = 0;
        long sent = 0;
        for (var line : lines("net/dev")) {
            var device = PHYSICAL_DEVICE.matcher(line);
            if (device.matches()) {
                var counters = words(device.group(1));
                received += Long.parseLong(counters[0]);
                sent += Long.parseLong(counters[SENT]);
            }
        }
        return new Traffic(received, sent);
    }

    /** The bytes since the machine started. */
    record Traffic(long received, long sent) {}

    private static long bytes(List<String> memory, String name) {
        return memory.stream()
                .filter(line -> line.startsWith(name + ":"))
                .mapToLong(line -> KIB * Long.parseLong(words(line)[1]))
                .findFirst()
                .orElse(0);
    }

    /** In bytes. */
    record Space(long total, long used) {}

    /**
     * What was read.
     *
     * @param load mean of a minute
     * @param busy share of the processors, from 0 to 1
     * @param waiting share that waited for devices
     */
    record Reading(
            long uptimeSeconds,
            double load,
            int processors,
            double busy,
            double waiting,
            Space memory,
            Space swap,
            Space disk,
            Traffic traffic) {}
}
