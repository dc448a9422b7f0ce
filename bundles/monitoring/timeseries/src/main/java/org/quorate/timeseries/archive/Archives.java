package org.quorate.timeseries.archive;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.quorate.support.DurableFiles;
import org.quorate.support.SteadyClock;
import org.quorate.timeseries.TimeSeries.Consolidation;
import org.quorate.timeseries.TimeSeries.Row;
import org.quorate.timeseries.TimeSeries.Timeframe;
import org.quorate.timeseries.measurement.Kind;
import org.quorate.timeseries.measurement.Measurement;
import org.rrd4j.ConsolFun;
import org.rrd4j.DsType;
import org.rrd4j.core.RrdBackendFactory;
import org.rrd4j.core.RrdDb;
import org.rrd4j.core.RrdDef;
import org.rrd4j.core.RrdRandomAccessFileBackendFactory;

/** One round-robin file for each object. Thread safe. */
final class Archives {
    static final int STEP_SECONDS = 60;

    private static final System.Logger LOG = System.getLogger(Archives.class.getName());
    private static final int HALF_HOUR = 30 * STEP_SECONDS;
    private static final int SIX_HOURS = 360 * STEP_SECONDS;
    private static final int LEAP_SECONDS = 60 * STEP_SECONDS;
    private static final String BEFORE_LEAP = ".before-leap";
    private static final int ROWS = 1440;
    private static final int HEARTBEAT_SECONDS = 2 * STEP_SECONDS;
    private static final double MAX_UNKNOWN_SHARE = 0.5;
    private static final Duration RETENTION = Duration.ofSeconds((long) SIX_HOURS * ROWS);

    private final RrdBackendFactory backend = new RrdRandomAccessFileBackendFactory();
    private final Path directory;
    private final SteadyClock clock;

    Archives(Path directory, SteadyClock clock) {
        this.directory = directory;
        this.clock = clock;
    }

    /**
     * Records the minute that ends at {@code time}. A file that cannot be read is replaced. So is one that is more than a day ahead of a
     * steady clock.
     */
    synchronized void write(Measurement measurement, long time) throws IOException {
        var file = file(measurement.kind(), measurement.name());
        if (Files.notExists(file)) {
            create(file, measurement.kind(), time - STEP_SECONDS);
        }
        boolean steady = clock.now().isPresent();
        try {
            long last = guardAgainstLeap(file, time);
            if (steady && last > time + Duration.ofDays(1).toSeconds()) {
                throw new IOException("its last entry is in the future, at " + Instant.ofEpochSecond(last));
            }
            if (last < time) {
                update(file, measurement, time);
            }
        } catch (CopyException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            var kept = file.resolveSibling(file.getFileName() + ".old");
            DurableFiles.move(file, kept);
            LOG.log(Level.WARNING, "cannot update {0}: {1}; moved it to {2} and started a new history", file, e, kept);
        }
    }

    /** The file is intact, but the disk has no room for its copy. */
    private static final class CopyException extends IOException {
        private static final long serialVersionUID = 1L;

        CopyException(Path copy, IOException cause) {
            super(copy + " cannot be written: " + cause, cause);
        }
    }

    /**
     * An entry far ahead erases the rows before it, and the clock may be wrong. The file is therefore copied before such a leap, and restored
     * if the clock returns. Returns the time of its last entry.
     */
    private long guardAgainstLeap(Path file, long time) throws IOException {
        var copy = file.resolveSibling(file.getFileName() + BEFORE_LEAP);
        long last = lastEntry(file);
        if (time > last + LEAP_SECONDS && Files.notExists(copy)) {
            try {
                DurableFiles.write(copy, out -> Files.copy(file, out));
            } catch (IOException e) {
                throw new CopyException(copy, e);
            }
        } else if (last > time + LEAP_SECONDS && Files.exists(copy) && lastEntry(copy) <= time) {
            DurableFiles.move(copy, file);
            return guardAgainstLeap(file, time);
        }
        return last;
    }

    private long lastEntry(Path file) throws IOException {
        try (var archive = open(file).readOnly().build()) {
            return archive.getLastUpdateTime();
        }
    }

    private void update(Path file, Measurement measurement, long time) throws IOException {
        try (var archive = open(file).build()) {
            var sample = archive.createSample(time);
            for (var column : measurement.kind().archived()) {
                sample.setValue(column, measurement.values().getOrDefault(column, Double.NaN));
            }
            sample.update();
        }
    }

    private void create(Path file, Kind kind, long start) throws IOException {
        Files.createDirectories(file.getParent());
        var temporary = file.resolveSibling(file.getFileName() + ".new");
        var definition = new RrdDef(temporary.toUri(), start, STEP_SECONDS, 2);
        for (var column : kind.archived()) {
            definition.addDatasource(
                    column, Kind.isCounter(column) ? DsType.DERIVE : DsType.GAUGE, HEARTBEAT_SECONDS, 0, Double.NaN);
        }
        definition.addArchive(ConsolFun.AVERAGE, MAX_UNKNOWN_SHARE, 1, ROWS);
        for (var function : List.of(ConsolFun.AVERAGE, ConsolFun.MAX)) {
            definition.addArchive(function, MAX_UNKNOWN_SHARE, HALF_HOUR / STEP_SECONDS, ROWS);
            definition.addArchive(function, MAX_UNKNOWN_SHARE, SIX_HOURS / STEP_SECONDS, ROWS);
        }
        RrdDb.getBuilder()
                .setBackendFactory(backend)
                .setRrdDef(definition)
                .build()
                .close();
        DurableFiles.publish(temporary, file);
    }

    /** Returns the rows of the time frame that ends with the last complete interval before {@code now}. */
    synchronized List<Row> read(Kind kind, String name, Timeframe timeframe, Consolidation consolidation, long now)
            throws IOException {
        int step = switch (timeframe) {
            case HOUR, DAY -> STEP_SECONDS;
            case WEEK, MONTH -> HALF_HOUR;
            case YEAR -> SIX_HOURS;
        };
        int count = switch (timeframe) {
            case HOUR -> 60;
            case WEEK -> 336;
            case DAY, MONTH, YEAR -> ROWS;
        };
        var stored = kind.isName(name) && Files.exists(file(kind, name))
                ? stored(file(kind, name), step, consolidation)
                : Map.<Long, Map<String, Double>>of();
        var rows = new ArrayList<Row>();
        for (long time = now - now % step - (count - 1L) * step; time <= now; time += step) {
            rows.add(new Row(time, stored.getOrDefault(time, Map.of())));
        }
        return rows;
    }

    private Map<Long, Map<String, Double>> stored(Path file, int step, Consolidation consolidation) throws IOException {
        // The maximum of a single minute is its mean.
        var function = consolidation == Consolidation.MAX && step > STEP_SECONDS ? ConsolFun.MAX : ConsolFun.AVERAGE;
        var rows = new HashMap<Long, Map<String, Double>>();
        try (var database = open(file).readOnly().build()) {
            var archive = database.getArchive(function, step / STEP_SECONDS);
            long start = archive.getStartTime();
            for (int column = 0; column < database.getDsCount(); column++) {
                var name = database.getDatasource(column).getName();
                var values = archive.getRobin(column).getValues();
                for (int row = 0; row < values.length; row++) {
                    if (Double.isFinite(values[row])) {
                        rows.computeIfAbsent(start + (long) row * step, _ -> new HashMap<>())
                                .put(name, values[row]);
                    }
                }
            }
        } catch (RuntimeException e) {
            throw new IOException(file + " is corrupt; it is replaced with the next measurement", e);
        }
        return rows;
    }

    /** Deletes the files whose last entry is older than the longest time frame, and the copies. Does nothing while the clock is in doubt. */
    synchronized void prune() throws IOException {
        var now = clock.now().orElse(null);
        if (now == null || Files.notExists(directory)) {
            return;
        }
        try (var files = Files.find(
                directory,
                3,
                (path, file) -> file.isRegularFile()
                        && (path.toString().endsWith(BEFORE_LEAP)
                                || file.lastModifiedTime().toInstant().isBefore(now.minus(RETENTION))))) {
            for (var file : files.toList()) {
                Files.delete(file);
            }
        }
    }

    private RrdDb.Builder open(Path file) {
        return RrdDb.getBuilder().setBackendFactory(backend).setPath(file.toUri());
    }

    private Path file(Kind kind, String name) {
        return directory.resolve(kind.directory()).resolve(name + ".rrd").toAbsolutePath();
    }
}
