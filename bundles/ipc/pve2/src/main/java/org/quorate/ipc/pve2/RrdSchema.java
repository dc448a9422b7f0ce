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
            12,
            "loadavg maxcpu cpu iowait memtotal memused swaptotal swapused roottotal rootused netin netout memavailable arcsize"
                    + " pressurecpusome pressureiosome pressureiofull pressurememorysome pressurememoryfull"),
    GUEST(
            "vm",
            "pve2[.]3-vm",
            1,
            4,
            10,
            "maxcpu cpu maxmem mem maxdisk disk netin netout diskread diskwrite memhost"
                    + " pressurecpusome pressurecpufull pressureiosome pressureiofull pressurememorysome pressurememoryfull"),
    STORAGE("storage", "pve2-storage", 2, 0, 2, "total used");

    private static final Set<String> COUNTERS = Set.of("netin", "netout", "diskread", "diskwrite");

    /** The format of the archives in a release of Proxmox VE. */
    enum Release {
        V8("pve2-%s", "1:70 30:70 180:70 720:70 10080:70"),
        V9("pve-%s-9.0", "1:1440 30:1440 360:1440 10080:570");

        private final String directory;

        /** Minutes per row, and rows. */
        private final String periods;

        Release(String directory, String periods) {
            this.directory = directory;
            this.periods = periods;
        }
    }

    /** A measurement for one archive, whose path is relative. The values start with the time. */
    record Update(RrdSchema schema, Release release, String path, String values) {}

    private final String type;
    private final Pattern key;
    private final int skipped;
    private final int oldColumnCount;
    private final String columns;

    RrdSchema(String type, String oldPrefix, int depth, int skipped, int oldColumnCount, String columns) {
        this.type = type;
        this.oldColumnCount = oldColumnCount;
        this.key = Pattern.compile(
                "(?:pve-" + type + "-[0-9.]+|" + oldPrefix + ")((?:/[A-Za-z0-9][A-Za-z0-9_.-]{0,127}){" + depth + "})");
        this.skipped = skipped;
        this.columns = columns;
    }

    /** Returns the update for a measurement; empty if it has no archive or no time. Other versions are padded or cut. */
    static Optional<Update> update(String name, String measurement, Release release) {
        for (var schema : values()) {
            var key = schema.key.matcher(name);
            var fields =
                    Stream.of(measurement.split(":", -1)).skip(schema.skipped).toList();
            if (key.matches() && !fields.isEmpty() && fields.getFirst().matches("[0-9]{1,12}")) {
                var values = Stream.concat(fields.stream(), Stream.generate(() -> ""))
                        .limit(1L + schema.columns(release).size())
                        .map(field -> field.matches("[0-9]{1,20}([.][0-9]{1,30})?([eE][-+]?[0-9]{1,3})?") ? field : "U")
                        .collect(Collectors.joining(":"));
                return Optional.of(new Update(schema, release, schema.directory(release) + key.group(1), values));
            }
        }
        return Optional.empty();
    }

    String directory(Release release) {
        return release.directory.formatted(type);
    }

    private List<String> columns(Release release) {
        var all = List.of(columns.split(" "));
        return release == Release.V8 ? all.subList(0, oldColumnCount) : all;
    }

    /** Returns the arguments of {@code rrdcreate(1)} that define an archive. */
    String definition(Release release) {
        var sources = columns(release).stream()
                .map(name -> "DS:" + name + (COUNTERS.contains(name) ? ":DERIVE" : ":GAUGE") + ":120:0:U");
        var archives = Stream.of("AVERAGE", "MAX")
                .flatMap(function ->
                        Stream.of(release.periods.split(" ")).map(period -> "RRA:" + function + ":0.5:" + period));
        return Stream.concat(sources, archives).collect(Collectors.joining(" ", "-s 60 ", ""));
    }
}
