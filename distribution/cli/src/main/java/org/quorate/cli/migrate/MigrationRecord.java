package org.quorate.cli.migrate;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.quorate.support.DurableFiles;

/**
 * What a takeover changed, in the file {@code migration} of the home. It is written before the first change, so that an interrupted
 * takeover can be handed back too.
 *
 * @param masked the units that the takeover masked
 * @param enabled those of them that were enabled
 * @param active those of them that were running
 * @param copied whether Quorate has the data, and may have changed it
 */
record MigrationRecord(List<String> masked, List<String> enabled, List<String> active, boolean copied) {
    static MigrationRecord of(List<Unit> units) {
        return new MigrationRecord(
                units.stream().map(Unit::name).toList(),
                units.stream().filter(Unit::enabled).map(Unit::name).toList(),
                units.stream().filter(Unit::active).map(Unit::name).toList(),
                false);
    }

    static Path file(Path home) {
        return home.resolve("migration");
    }

    static Optional<MigrationRecord> read(Path home) throws IOException {
        if (Files.notExists(file(home))) {
            return Optional.empty();
        }
        var values = new Properties();
        try (var in = Files.newInputStream(file(home))) {
            values.load(in);
        }
        return Optional.of(new MigrationRecord(
                units(values, "masked"),
                units(values, "enabled"),
                units(values, "active"),
                !"false".equals(values.getProperty("copied"))));
    }

    private static List<String> units(Properties values, String key) {
        var units = new ArrayList<>(Unit.ORIGINALS);
        units.retainAll(List.of(values.getProperty(key, "").split(" ")));
        return units;
    }

    MigrationRecord afterCopy() {
        return new MigrationRecord(masked, enabled, active, true);
    }

    void write(Path home) throws IOException {
        DurableFiles.writeLines(
                file(home),
                List.of(
                        "# Written by 'quorate migrate' for 'quorate migrate --back'.",
                        "masked=" + String.join(" ", masked),
                        "enabled=" + String.join(" ", enabled),
                        "active=" + String.join(" ", active),
                        "copied=" + copied));
    }
}
