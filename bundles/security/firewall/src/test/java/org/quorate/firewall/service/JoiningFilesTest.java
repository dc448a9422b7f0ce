package org.quorate.firewall.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.firewall.service.IntactFiles.Settling;
import org.quorate.support.StagedGuests;

class JoiningFilesTest {
    private static final String CLUSTER = "firewall/cluster.fw";
    private static final String GUEST = "firewall/100.fw";
    private static final String ENABLED = "[OPTIONS]\nenable: 1\n";

    private final Map<String, String> tree = new HashMap<>(Map.of(CLUSTER, ENABLED, GUEST, ENABLED));
    private final StagedGuests staged;
    private final IntactFiles files;

    JoiningFilesTest(@TempDir Path state) {
        staged = new StagedGuests(state);
        files = new IntactFiles(new JoiningFiles(path -> tree.getOrDefault(path, ""), staged), state.resolve("copies"));
    }

    private String enforced(String path) throws IOException {
        return files.text(path, Settling.NONE, new ArrayList<>());
    }

    @Test
    void aGuestStaysFilteredUntilItsImport() throws IOException {
        assertThat(enforced(CLUSTER)).isEqualTo(ENABLED);
        staged.write(Map.of(GUEST, ENABLED.getBytes(UTF_8)));
        tree.clear();
        assertThat(enforced(CLUSTER)).isEqualTo(ENABLED);
        assertThat(enforced(GUEST)).isEqualTo(ENABLED);

        staged.delete();
        assertThat(enforced(CLUSTER)).isEmpty();
        assertThat(enforced(GUEST)).isEmpty();
    }
}
