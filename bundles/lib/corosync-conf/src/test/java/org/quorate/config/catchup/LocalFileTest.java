package org.quorate.config.catchup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.quorate.config.catchup.Configurations.node;
import static org.quorate.config.catchup.Configurations.offer;
import static org.quorate.config.catchup.Configurations.text;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.config.AuthKey;
import org.quorate.config.ConfigurationException;
import org.quorate.config.DeclaredTransports;

class LocalFileTest {
    private static final String OTHER = node("n1", 1, "192.0.2.1");
    private static final String BOTH = OTHER + node("n3", 3, "127.0.0.3");

    @TempDir
    Path etc;

    private Path path() {
        return etc.resolve("corosync.conf");
    }

    @BeforeEach
    void createHome() throws IOException {
        Files.writeString(path(), text(5, BOTH));
        AuthKey.generate(etc.resolve("authkey"), AuthKey.USUAL_BYTES, false);
    }

    private void install(Optional<String> name, Offer offer) throws ConfigurationException {
        new LocalFile(path(), name).install(Configurations.parse(5, BOTH), offer, DeclaredTransports.NONE);
    }

    private void assertRefused(Optional<String> name, Offer offer, String reason) {
        assertThatThrownBy(() -> install(name, offer)).hasMessageContaining(reason);
        assertThat(path()).hasContent(text(5, BOTH));
    }

    @Test
    void installsAFileThatGivesTheNodeAnotherOfItsAddresses() throws Exception {
        var moved = offer(true, 9, OTHER + node("n3", 3, "127.0.1.3"));
        install(Optional.empty(), moved);
        assertThat(path()).hasContent(moved.text());
    }

    @Test
    void keepsAStillNewerFile() throws Exception {
        Files.writeString(path(), text(7, BOTH));
        install(Optional.of("n3"), offer(true, 6, BOTH));
        assertThat(path()).hasContent(text(7, BOTH));
    }

    @Test
    void refusesAFileWithWhichTheNodeCouldNotStart() {
        var n3 = Optional.of("n3");
        assertRefused(n3, new Offer("n1", true, 6, "totem {"), "corosync.conf of node n1");
        assertRefused(n3, new Offer("n1", true, 6, text(4, BOTH)), "announced config_version");
        assertRefused(n3, offer(true, 6, OTHER), "the nodelist has n1");
        assertRefused(n3, offer(true, 6, OTHER + node("n3", 3, "192.0.2.3")), "no address of this machine");
        assertRefused(
                n3,
                new Offer("n1", true, 6, text(6, BOTH).replace("secauth", "keyfile: next\nsecauth")),
                "next is missing");
    }

    @Test
    void doesNotAssumeTheIdentityOfANewNode() {
        assertRefused(Optional.empty(), offer(true, 6, OTHER + node("n4", 4, "127.0.0.3")), "as a new node n4");
    }
}
