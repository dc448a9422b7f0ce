package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.integration.corosync.Command;

/** Starts the current build on a home that release 0.1.0 wrote; {@code cnf/release/write-home} describes its content. */
@Tag("system")
class ReleasedHomeTest {
    private static final Path ARCHIVE = Path.of("src/test/homes/0.1.0.tar.gz");
    private static final String ADDRESS = "127.91.90.1";
    private static final Program PROGRAM = Program.ofDistribution();

    /** What a running node rewrites by itself, or on a login. */
    private static final List<String> VOLATILE =
            List.of("authkey.*", "pve-ssl.*", "logins", "claims", "manager_status", "lrm_status", "lock");

    @TempDir
    static Path folder;

    private static Path home;
    private static Path expected;
    private static @Nullable Process node;
    private static long releasedRing;

    @BeforeAll
    static void start() throws Exception {
        Command.of("tar", "-xf", ARCHIVE.toString(), "-C", folder.toString()).output();
        home = folder.resolve("home");
        expected = folder.resolve("expected");
        var settings = home.resolve("etc/quorate.json");
        Files.writeString(settings, Files.readString(settings).replace("@HOME@", home.toString()));
        releasedRing = storedRing();
        export("stopped");
        startNode();
        // The archived certificate may have expired. The new one is signed with the released CA key.
        Await.until("the certificate is renewed", () -> {
            shell("pvecm:updatecerts --force");
            return true;
        });
        stop();
        startNode("--rest", ADDRESS + ":0", "--ssh", ADDRESS + ":0");
    }

    private static void startNode(String... options) throws IOException {
        var words = new ArrayList<>(List.of("node", "--home", home.toString(), "--name", "n1"));
        words.addAll(List.of(options));
        node = PROGRAM.start(folder.resolve("output"), words.toArray(String[]::new));
        Await.until(
                "the node accepts a write", () -> shell("tree:put upgraded yes").isEmpty());
    }

    @AfterAll
    static void stop() {
        var process = node;
        if (process != null) {
            process.destroy();
            process.onExit().join();
        }
    }

    private static String shell(String command) throws IOException, InterruptedException {
        var result = PROGRAM.run("shell", "--home", home.toString(), "-c", command);
        if (result.exitCode() != 0) {
            throw new IOException(command + ": " + result + Files.readString(folder.resolve("output")));
        }
        return result.output();
    }

    private static Path export(String name) throws IOException, InterruptedException {
        var result = PROGRAM.run(
                "export", "--home", home.toString(), folder.resolve(name).toString());
        assertThat(result.exitCode()).as(result.toString()).isZero();
        return folder.resolve(name);
    }

    /** Returns one line for each released file that is missing or different. New files do not count. */
    private static List<String> differences(Path exported, List<String> ignored) {
        var words = new ArrayList<>(List.of("env", "LC_ALL=C", "diff", "-rq"));
        ignored.forEach(pattern -> words.add("--exclude=" + pattern));
        words.addAll(List.of(expected.resolve("files").toString(), exported.toString()));
        return new Command(words)
                .run()
                .output()
                .lines()
                .filter(line -> !line.startsWith("Only in " + exported))
                .toList();
    }

    private static long storedRing() throws IOException {
        return ByteBuffer.wrap(Files.readAllBytes(home.resolve("state/ringid_1")))
                .order(ByteOrder.LITTLE_ENDIAN)
                .getLong();
    }

    private static List<String> versions(String history) {
        return Pattern.compile("(?m)^\\d+")
                .matcher(history)
                .results()
                .map(MatchResult::group)
                .toList();
    }

    @Test
    void everyFileIsUnchanged() throws Exception {
        assertThat(differences(folder.resolve("stopped"), List.of())).isEmpty();
        assertThat(differences(export("running"), VOLATILE)).isEmpty();
        assertThat(shell("tree:cat storage.cfg")).isEqualTo("dir: second\n");
        assertThat(home.resolve("etc/corosync.conf")).hasSameBinaryContentAs(expected.resolve("files/corosync.conf"));
    }

    @Test
    void historyAndSnapshotAreReadable() throws Exception {
        var released = versions(Files.readString(expected.resolve("history")));
        assertThat(released).hasSize(2);
        assertThat(versions(shell("tree:history storage.cfg"))).isEqualTo(released);
        assertThat(shell("tree:diff storage.cfg " + released.getLast())).contains("-dir: first\n+dir: second\n");
        assertThat(shell("tree:snapshots")).contains("lost1");
        shell("tree:restore loser@lost1");
        assertThat(shell("tree:cat loser")).isEqualTo("written on n1 alone\n");
    }

    @Test
    void ringIdAndVersionContinue() throws Exception {
        assertThat(storedRing()).isGreaterThan(releasedRing);
        long released = Long.parseLong(
                versions(Files.readString(expected.resolve("history"))).getFirst());
        assertThat(Long.parseLong(versions(shell("tree:history upgraded")).getFirst()))
                .isGreaterThan(released);
    }

    @Test
    void theSshHostKeyIsKept() throws Exception {
        Requires.programs("ssh-keyscan");
        Await.match("\\d", () -> shell("ssh:port"));
        var offered = Command.of(
                        "ssh-keyscan", "-T", "30", "-p", shell("ssh:port").strip(), ADDRESS)
                .output();
        assertThat(offered)
                .contains(Files.readString(expected.resolve("host-key")).strip());
    }

    @Test
    void passwordsTokensAndAclEntriesApply() throws Exception {
        Await.match("\\d", () -> shell("rest:port"));
        var authority = Files.readString(expected.resolve("files/pve-root-ca.pem"));
        try (var api = new ApiClient(ADDRESS + ":" + shell("rest:port").strip(), authority)) {
            Await.until(
                    "the API responds",
                    () -> api.call("GET", "cluster/status", "").statusCode() == 401);
            assertThat(api.call("POST", "access/ticket", "username=bob@pve&password=bob-password")
                            .statusCode())
                    .as("a disabled user")
                    .isEqualTo(401);
            api.login("root@pam", "root-password");
            assertThat(api.call("GET", "access/users/ann@pve", "").body()).contains("Änn: 100%", "auditors");
            api.login("ann@pve", "ann-password");
            assertThat(api.call("GET", "cluster/status", "").statusCode()).isEqualTo(200);
            assertThat(api.call("POST", "access/groups", "groupid=more").statusCode())
                    .isEqualTo(403);
            assertThat(statusWithToken(api, "granted")).isEqualTo(200);
            assertThat(statusWithToken(api, "separated")).isEqualTo(403);
        }
    }

    private static int statusWithToken(ApiClient api, String name) throws IOException, InterruptedException {
        var secret = Files.readString(expected.resolve("token-" + name)).strip();
        api.headers = new String[] {"Authorization", "PVEAPIToken=ann@pve!" + name + "=" + secret};
        return api.call("GET", "cluster/status", "").statusCode();
    }

    @Test
    void servicesStartAndFenceDevicesAreKnown() throws Exception {
        Await.until(
                "the service runs",
                () -> Files.readString(home.resolve("ocf/web")).equals("served\n"));
        Await.match("ocf:web +started +n1", () -> shell("ha:status"));
        Await.match("ocf:idle +stopped", () -> shell("ha:status"));
        assertThat(home.resolve("ocf/idle")).doesNotExist();
        assertThat(shell("fence:status")).containsPattern("n1 +1 +bmc1 +fence_ipmilan");
        assertThat(shell("fence:history")).containsPattern("(?m)^n2 +off ");
    }
}
