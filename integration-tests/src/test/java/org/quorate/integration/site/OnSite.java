package org.quorate.integration.site;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Starts a reference site for a test class, and heals it after each test. */
abstract class OnSite {
    @AutoClose
    @SuppressWarnings("NullAway.Init")
    static Site site;

    final Node n1 = site.node(1);
    final Node n2 = site.node(2);
    final Node n3 = site.node(3);

    @RegisterExtension
    final AfterTestExecutionCallback journals =
            context -> context.getExecutionException().ifPresent(_ -> site.printJournals());

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        site = Site.start(directory);
    }

    public Site site() {
        return site;
    }

    @AfterEach
    void recover() {
        site.recover();
    }
}
