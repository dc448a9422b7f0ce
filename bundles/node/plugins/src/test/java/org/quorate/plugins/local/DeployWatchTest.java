package org.quorate.plugins.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class DeployWatchTest {
    @TempDir
    Path home;

    private final Semaphore changes = new Semaphore(0);
    private Path deploy;
    private DeployWatch watch;

    @BeforeEach
    void open() throws IOException {
        deploy = Files.createDirectory(home.resolve("deploy"));
        watch = new DeployWatch(deploy, changes::release);
        assumeTrue(watch.renew(), "inotify and a local file system");
    }

    @AfterEach
    void close() {
        watch.close();
    }

    @Test
    void aReplacedDirectoryIsWatchedAgain(@TempDir Path elsewhere) throws Exception {
        Files.move(deploy, elsewhere.resolve("old"));
        changes.acquire();
        assertThat(watch.renew()).isFalse();
        Files.createDirectory(deploy);
        changes.acquire();
        assertThat(watch.renew()).isTrue();
        var jar = Files.createFile(deploy.resolve("a.jar"));
        changes.acquire();
        Files.writeString(jar, "content");
        changes.acquire();
        assertThat(watch.renew()).isTrue();
    }

    @Test
    void subdirectoriesAndLinksNeedPolling() throws IOException {
        var target = Files.createFile(home.resolve("a.jar"));
        var entry = Files.createDirectory(deploy.resolve("a.jar"));
        assertThat(watch.renew()).isFalse();
        Files.delete(entry);
        Files.createSymbolicLink(entry, target);
        assertThat(watch.renew()).isFalse();
        Files.delete(entry);
        Files.createLink(entry, target);
        assertThat(watch.renew()).isFalse();
        Files.delete(target);
        assertThat(watch.renew()).isTrue();
    }

    @Test
    void aFailedRegistrationNeedsPolling() throws IOException {
        Files.delete(deploy);
        Files.createFile(deploy);
        assertThat(watch.renew()).isFalse();
    }
}
