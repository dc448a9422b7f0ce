package org.quorate.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Distinguishes the data of releases up to 0.2.0, whose API tokens needed no grant for root access, from new and imported data. A home without
 * this mark has been used by such a release.
 *
 * @param state the directory {@code state} of the home
 */
public record UpgradeMark(Path state) {
    private Path file() {
        return state.resolve("tokens-upgraded");
    }

    /** Returns whether the home is new, or has been upgraded. */
    public boolean isSet() {
        return Files.exists(file());
    }

    /** Sets the mark durably. */
    public void set() throws IOException {
        if (!isSet()) {
            DurableFiles.write(file(), new byte[0]);
        }
    }
}
