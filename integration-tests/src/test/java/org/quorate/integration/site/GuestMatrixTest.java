package org.quorate.integration.site;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.integration.packages.Debian;

/** Takes the rows of {@link Hardware#MATRIX} through an {@link Ordeal}, on one site for each release. */
@Tag("system")
@Tag("safety")
@Tag("soak")
@Tag("alone")
class GuestMatrixTest {
    @Test
    void withQemu7(@TempDir Path directory) throws IOException {
        run(directory, Debian.BOOKWORM);
    }

    @Test
    void withQemu10(@TempDir Path directory) throws IOException {
        run(directory, Debian.TRIXIE);
    }

    private static void run(Path directory, Debian release) throws IOException {
        try (var site = Site.start(directory, release)) {
            try {
                new Ordeal(
                                site,
                                Hardware.MATRIX.stream()
                                        .filter(row -> row.release() == release)
                                        .toList())
                        .run(true);
            } catch (AssertionError | RuntimeException e) {
                site.printJournals();
                throw e;
            }
        }
    }
}
