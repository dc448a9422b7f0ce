package org.quorate.integration.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The programs that administrators use, on the mount of a node. */
@Timeout(120)
@Tag("system")
class EverydayToolsTest {
    @TempDir
    static Path folder;

    private static LocalNode node;
    private static Path source;

    @BeforeAll
    static void start() throws IOException {
        source = folder.resolve("source");
        Files.createDirectories(source.resolve("sub"));
        Files.writeString(source.resolve("a.conf"), "one\n");
        Files.writeString(source.resolve("sub/b c.txt"), "two\n");
        node = LocalNode.start(folder, "n1");
    }

    @AfterAll
    static void stop() {
        if (node != null) {
            node.close();
        }
    }

    @Test
    void cpAndTarCopyTreesWithTheirTimesBothWays() throws Exception {
        node.sh("touch -d @1600000000 " + source + "/a.conf");
        node.sh("cp -a " + source + " cp && diff -r " + source + " cp && stat -c %Y cp/a.conf | grep -qx 1600000000");
        node.sh("mkdir tar && tar -C " + source + " -cf - . | tar -C tar -xpf - && diff -r " + source + " tar");
        node.sh("tar -cf " + folder + "/back.tar cp && tar -df " + folder + "/back.tar");
        assertThat(node.sh("find cp tar -name '*.txt' -newermt @0 | sort"))
                .isEqualTo("cp/sub/b c.txt\ntar/sub/b c.txt");
        node.sh("rm -r cp tar");
    }

    @Test
    void rsyncCopiesWhatChangedAndNothingTwice() throws Exception {
        Requires.programs("rsync");
        node.sh("rsync -a --inplace " + source + "/ rsync && diff -r " + source + " rsync");
        // A rename sets the time, and the place decides on mode and group: else all would differ each time.
        var again = "rsync -ai --inplace --no-perms --no-group --delete " + source + "/ rsync";
        assertThat(node.sh(again)).isEmpty();
        node.sh("echo more > rsync/surplus");
        assertThat(node.sh(again)).isEqualTo("*deleting   surplus");
        assertThat(node.sh("ls -A rsync")).isEqualTo("a.conf\nsub");
    }

    @Test
    void editorsChangeAFileInPlaceOrByAnother() throws Exception {
        Requires.programs("vim");
        node.sh("printf 'one\\ntwo\\n' > edited && sed -i s/one/1/ edited");
        node.sh("vim -u NONE -es -c '%s/two/2/' -c wq edited");
        node.sh("vim -u NONE -es -c 'set backup backupcopy=no backupskip=' -c '%s/1/3/' -c wq edited");
        assertThat(node.sh("cat edited edited~; ls -A | grep -c '[.]sw' || true"))
                .isEqualTo("3\n2\n1\n2\n0");
    }

    @Test
    void nanoSavesAFile() throws Exception {
        Requires.programs("nano", "script");
        node.sh("printf '3\\n2\\n' > typed");
        nano("typed", "zero ");
        assertThat(node.sh("cat typed")).isEqualTo("zero 3\n2");
    }

    /** Types at the beginning of the file, saves and leaves: each once nano has shown that it listens. */
    private static void nano(String file, String text) throws IOException, InterruptedException {
        var builder = new ProcessBuilder("script", "-qfec", "nano --ignorercfiles " + file, "/dev/null")
                .directory(node.mount().toFile())
                .redirectErrorStream(true);
        builder.environment().put("TERM", "xterm");
        var running = builder.start();
        var screen = running.getInputStream();
        var seen = new StringBuilder();
        var keys = running.getOutputStream();
        until(screen, seen, "Exit");
        keys.write((text + "\u0018").getBytes(UTF_8));
        keys.flush();
        until(screen, seen, "Save modified buffer");
        keys.write("y".getBytes(UTF_8));
        keys.flush();
        until(screen, seen, "File Name to Write");
        keys.write("\r".getBytes(UTF_8));
        keys.flush();
        screen.readAllBytes();
        assertThat(running.waitFor()).isZero();
    }

    private static void until(InputStream screen, StringBuilder seen, String words) throws IOException {
        while (seen.indexOf(words) < 0) {
            int next = screen.read();
            assertThat(next).as("the end of what is shown, after %s", seen).isNotNegative();
            seen.append((char) next);
        }
    }

    @Test
    void aRepositoryOfGitWorksAsLongAsItsPacksAreSmall() throws Exception {
        Requires.programs("git");
        node.sh("mkdir git && cd git && git init -q && git config user.name n && git config user.email n@example.org"
                + " && cp -r " + source + "/* . && git add . && git commit -qm one && echo 2 >> a.conf"
                + " && git commit -qam two && git gc -q && git fsck --strict");
        assertThat(node.sh("cd git && git status --porcelain && git log --format=%s && git config core.symlinks"))
                .isEqualTo("two\none\nfalse");
        node.sh("git clone -q git " + folder + "/clone && diff git/a.conf " + folder + "/clone/a.conf");
        node.sh("head -c 1000000 /dev/urandom > git/one && head -c 1000000 /dev/urandom > git/two");
        assertThat(node.run("cd git && git add . && git commit -qm large && git gc -q")
                        .output())
                .contains("File too large");
        assertThat(node.sh("cd git && git fsck --strict 2>&1 | grep -c missing || true"))
                .isEqualTo("0");
    }

    @Test
    void dfShowsTheLimitsOfTheTree() throws Exception {
        assertThat(node.sh("df --output=fstype,size,itotal . | tail -1 | tr -s ' '"))
                .isEqualTo("fuse.quorate 131072 262144");
    }
}
