package org.quorate.guest.qemu;

import jakarta.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.quorate.guest.GuestActivity;

/** Measures a VM. */
final class Counters {
    /** For each of four steps, which together must take less than five seconds. */
    private static final Duration TIMEOUT = Duration.ofMillis(1200);

    private static final Pattern TAP = Pattern.compile("^tap,id=tap-net[0-9]+,ifname=([^,]+)");

    private Counters() {}

    static GuestActivity measure(MachineProcess process, MachineFiles files) throws InterruptedException {
        var counters = new HashMap<String, Long>();
        var info = process.handle().info();
        info.startInstant()
                .ifPresent(start -> counters.put(
                        "uptime",
                        Math.max(0, Duration.between(start, Instant.now()).toSeconds())));
        info.totalCpuDuration().ifPresent(time -> counters.put("cputime", time.toNanos()));
        var taps = process.arguments().stream()
                .flatMap(argument -> TAP.matcher(argument).results())
                .map(match -> match.group(1))
                .collect(Collectors.toSet());
        counters.putAll(traffic(process.read("net/dev"), taps));
        var state = "unknown";
        try (var qmp = Qmp.connect(files.monitor(Monitor.CONTROL), TIMEOUT)) {
            state = qmp.status();
            for (var device : qmp.execute("query-blockstats").asJsonArray().getValuesAs(JsonObject.class)) {
                var statistics = device.getJsonObject("stats");
                counters.merge("diskread", statistics.getJsonNumber("rd_bytes").longValue(), Long::sum);
                counters.merge("diskwrite", statistics.getJsonNumber("wr_bytes").longValue(), Long::sum);
            }
            MemoryUse.reported(qmp, process).ifPresent(bytes -> counters.put("mem", bytes));
        } catch (IOException _) {
            // A VM whose storage hangs still has a process, and the state reports that it does not respond.
        }
        counters.computeIfAbsent("mem", _ -> MemoryUse.resident(process));
        return new GuestActivity(process.pid(), state, counters);
    }

    /** Sums the taps' lines of {@code /proc/net/dev}. What a tap transmits, the guest receives. */
    static Map<String, Long> traffic(String table, Set<String> taps) {
        long in = 0;
        long out = 0;
        for (var line : table.lines().toList()) {
            var columns = line.strip().split("[:\\s]+", -1);
            if (taps.contains(columns[0])) {
                out += Long.parseLong(columns[1]);
                in += Long.parseLong(columns[9]);
            }
        }
        return Map.of("netin", in, "netout", out);
    }
}
