package org.quorate.guest.qemu;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A tmpfs of 16 MiB. */
record SmallFileSystem(Path path) implements AutoCloseable {
    static SmallFileSystem mount(Path path) throws IOException, InterruptedException {
        assumeTrue(System.getProperty("user.name").equals("root"), "root");
        Debian13.output(List.of(
                "mount",
                "-t",
                "tmpfs",
                "-o",
                "size=16m",
                "tmpfs",
                Files.createDirectory(path).toString()));
        return new SmallFileSystem(path);
    }

    void fill() {
        assertThatThrownBy(() -> Files.write(path.resolve("ballast"), new byte[16 << 20]))
                .hasMessageContaining("No space");
    }

    @Override
    public void close() throws IOException {
        new ProcessBuilder("umount", "--lazy", path.toString()).start().onExit().join();
    }
}
