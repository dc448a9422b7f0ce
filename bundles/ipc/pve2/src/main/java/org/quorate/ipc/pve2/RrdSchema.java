package org.quorate.ipc.pve2;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The archives from which Proxmox VE draws its graphs. The columns have the names of the fields of its {@code rrddata} routes. */
enum RrdSchema {
    NODE(
            "node",
            "pve2-node",
            1,
            2,
            "loadavg maxcpu cpu iowait memtotal memused swaptotal swapused roottotal rootused netin netout memavailable arcsize"
                    + " pressurecpusome pressureiosome pressureiofull pressurememorysome pressurememoryfull"),
    GUEST(
            "vm",
            "pve2[.]3-vm",
            1,
            4,
            "maxcpu cpu maxmem mem maxdisk disk netin netout diskread diskwrite memhost"
                    + " pressurecpusome pressurecpufull pressureiosome pressureiofull pressurememorysome pressurememoryfull"),
    STORAGE("storage", "pve2-storage", 2, 0, "total used");

    private static final Set<String> COUNTERS = Set.of("netin", "netout", "diskread", "diskwrite");

    /** Minutes per row, and rows: a day, a month, a year and a decade. */
    private static final List<String> PERIODS = List.of("1:1440", "30:1440", "360:1440", "10080:570");

    /** A measurement for one archive, whose path is relative. The values start with the time. */
    record Update(RrdSchema schema, String path, String values) {}

    private final String directory;
    private final Pattern key;
    private final int skipped;
    private final String columns;

    RrdSchema(String type, String oldPrefix, int depth, int skipped, String columns) {
        this.directory = "pve-" + type + "-9.0";
        this.key = Pattern.compile(
                "(?:pve-" + type + "-[0-9.]+|" + oldPrefix + ")((?:/[A-Za-z0-9][A-Za-z0-9_.-]{0,127}){" + depth + "})");
        this.skipped = skipped;
        this.columns = columns;
    }

    /** Returns the update for a measurement; empty if it has no archive or no time. Other versions are padded or cut. */
    static Optional<Update> update(String name, String measurement) {
        for (var schema : values()) {
            var key = schema.key.matcher(name);
            var fields =
                    Stream.of(measurement.split(":", -1)).skip(schema.skipped).toList();
            if (key.matches() && !fields.isEmpty() && fields.getFirst().matches("[0-9]{1,12}")) {
                var values = Stream.concat(fields.stream(), Stream.generate(() -> ""))
                        .limit(1L + schema.columns.split(" ").length)
                        .map(field -> field.matches("[0-9]{1,20}([.][0-9]{1,30})?([eE][-+]?[0-9]{1,3})?") ? field : "U")
                        .collect(Collectors.joining(":"));
                return Optional.of(new Update(schema, schema.directory + key.group(1), values));
            }
        }
        return Optional.empty();
    }

    /** Returns the arguments of {@code rrdcreate(1)} that define an archive. */
    String definition() {
        var sources = Stream.of(columns.split(" "))
                .map(name -> "DS:" + name + (COUNTERS.contains(name) ? ":DERIVE" : ":GAUGE") + ":120:0:U");
        var archives = Stream.of("AVERAGE", "MAX")
                .flatMap(function -> PERIODS.stream().map(period -> "RRA:" + function + ":0.5:" + period));
        return Stream.concat(sources, archives).collect(Collectors.joining(" ", "-s 60 ", ""));
    }
}
