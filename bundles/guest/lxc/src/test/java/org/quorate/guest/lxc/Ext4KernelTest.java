package org.quorate.guest.lxc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.support.Programs;

/** Grows mounted file systems. Boots Debian's kernel, because a build machine may withhold {@code CAP_SYS_RESOURCE}. */
@Tag("system")
@Tag("soak")
class Ext4KernelTest {
    private static final String JOB = """
            set -e
            mount -t sysfs sysfs /sys
            ln -s /proc/self/mounts /etc/mtab
            mkdir -p /var/cache/lxc /image /device
            for name in image device; do
                truncate -s 16M /$name.raw
                mkfs.ext4 -q -O mmp /$name.raw
                mount -o loop /$name.raw /$name
                echo kept >/$name/file
                truncate -s 64M /$name.raw
            done
            losetup --set-capacity /dev/loop1
            %s/bin/java -Xint -cp 0:1:2 '%s' /image.raw /dev/loop1
            for name in image device; do fallocate -l 40M /$name/large; cat /$name/file; done
            """;

    /** Runs in the virtual machine. */
    static final class Grow {
        private Grow() {}

        public static void main(String[] volumes) throws Exception {
            for (var volume : volumes) {
                new Ext4Growth(Path.of(volume), new HostTools(List.of())).whileMounted();
            }
        }
    }

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void anImageAndABlockDeviceGrowWhileTheyAreMounted(@TempDir Path directory) throws Exception {
        var jdk = System.getProperty("java.home");
        assumeTrue(
                jdk.startsWith("/usr/")
                        && Stream.of("apt-get", "busybox", "depmod", "qemu-system-x86_64")
                                .allMatch(name -> HostTools.find(name).isPresent()),
                "needs a JDK below /usr, apt, busybox-static, kmod and qemu-system-x86");
        int index = 0;
        for (var type : List.of(Grow.class, Ext4Growth.class, Programs.class)) {
            var classes = Path.of(
                    type.getProtectionDomain().getCodeSource().getLocation().toURI());
            new HostTools(List.of())
                    .run(Duration.ofMinutes(1), "cp", "-r", classes.toString(), directory + "/" + index++);
        }
        Files.writeString(directory.resolve("job"), JOB.formatted(jdk, Grow.class.getName()));

        var process = new ProcessBuilder(
                        "../../security/firewall/src/test/kernel/run",
                        "target/kernel",
                        directory.toString(),
                        "loop",
                        "ext4")
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();

        assertThat(process.inputReader().lines()).containsExactly("kept", "kept");
        assertThat(process.waitFor()).isZero();
    }
}
