package org.quorate.integration.site;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.integration.packages.Debian;

/** Starts two nodes and a QNetd host for a test class, and heals them after each test. */
abstract class OnTwoNodeSite {
    @AutoClose
    @SuppressWarnings("NullAway.Init")
    static Site site;

    final Node n1 = site.node(1);
    final Node n2 = site.node(2);
    final Node qnetd = site.qnetdHost();

    @RegisterExtension
    final AfterTestExecutionCallback journals =
            context -> context.getExecutionException().ifPresent(_ -> site.printJournals());

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        site = Site.start(directory, Debian.selected(), Site.Shape.TWO_NODES_AND_QDEVICE);
    }

    public Site site() {
        return site;
    }

    @AfterEach
    void recover() {
        site.recover();
    }
}
