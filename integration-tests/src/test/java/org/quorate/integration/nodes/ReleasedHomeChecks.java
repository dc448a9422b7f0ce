package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.integration.nodes.ReleasedHome.ADDRESS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.integration.corosync.Command;

/** The checks for the homes of all releases. They share one node. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class ReleasedHomeChecks {
    /** What a running node rewrites by itself. VM 102 starts at boot, which applies its pending change. */
    private static final List<String> VOLATILE =
            List.of("authkey.*", "logins", "claims", "manager_status", "lrm_status", "lock", "102.conf");

    private final String release;
    ReleasedHome released;
    private long releasedRing;
    private List<String> differencesWhenStopped;
    private List<String> differencesWhenRunning;

    ReleasedHomeChecks(String release) {
        this.release = release;
    }

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        released = new ReleasedHome(release, directory);
        releasedRing = released.storedRing();
        differencesWhenStopped = released.differences(released.home, List.of());
        beforeStart();
        released.start();
        differencesWhenRunning = released.differences(released.home, VOLATILE);
        afterStart();
    }

    /** Adapts the home to this machine. */
    void beforeStart() throws IOException {}

    /** Does what the operator must do before HA starts services. */
    void afterStart() throws IOException, InterruptedException {}

    @AfterAll
    void stop() throws IOException {
        released.close();
    }

    String shell(String command) throws IOException, InterruptedException {
        return released.shell(command);
    }

    static List<String> matches(String regex, String text) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .toList();
    }

    static List<String> versions(String history) {
        return matches("(?m)^\\d+", history);
    }

    @Test
    void everyFileIsUnchanged() throws Exception {
        assertThat(differencesWhenStopped).isEmpty();
        assertThat(differencesWhenRunning).isEmpty();
        assertThat(shell("tree:cat storage.cfg")).isEqualTo("dir: second\n");
        assertThat(released.home.resolve("etc/corosync.conf"))
                .hasSameBinaryContentAs(released.expectedFile("files/corosync.conf"));
    }

    @Test
    void historyAndSnapshotAreReadable() throws Exception {
        var versions = versions(released.expected("history"));
        assertThat(versions).hasSize(2);
        assertThat(versions(shell("tree:history storage.cfg"))).isEqualTo(versions);
        assertThat(shell("tree:diff storage.cfg " + versions.getLast())).contains("-dir: first\n+dir: second\n");
        assertThat(shell("tree:snapshots")).contains("lost1");
        shell("tree:put loser overwritten");
        shell("tree:restore loser@lost1");
        assertThat(shell("tree:cat loser")).isEqualTo("written on n1 alone\n");
    }

    @Test
    void ringIdAndVersionContinue() throws Exception {
        assertThat(released.storedRing()).isGreaterThan(releasedRing);
        assertThat(Long.parseLong(versions(shell("tree:history upgraded")).getFirst()))
                .isGreaterThan(
                        Long.parseLong(versions(released.expected("history")).getFirst()));
    }

    @Test
    void theSshHostKeyIsKept() throws Exception {
        Requires.programs("ssh-keyscan");
        Await.match("\\d", () -> shell("ssh:port"));
        var offered = Command.of(
                        "ssh-keyscan", "-T", "30", "-p", shell("ssh:port").strip(), ADDRESS)
                .output();
        assertThat(offered).contains(released.expected("host-key"));
    }

    @Test
    void passwordsTokensAndAclEntriesApply() throws Exception {
        try (var api = released.api()) {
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

    private int statusWithToken(ApiClient api, String name) throws IOException, InterruptedException {
        api.headers =
                new String[] {"Authorization", "PVEAPIToken=ann@pve!" + name + "=" + released.expected("token-" + name)
                };
        return api.call("GET", "cluster/status", "").statusCode();
    }

    @Test
    void servicesStartAndFenceDevicesAreKnown() throws Exception {
        Await.until(
                "the service runs",
                () -> Files.readString(released.home.resolve("ocf/web")).equals("served\n"));
        Await.match("ocf:web +started +n1", () -> shell("ha:status"));
        Await.match("ocf:idle +stopped", () -> shell("ha:status"));
        assertThat(released.home.resolve("ocf/idle")).doesNotExist();
        assertThat(shell("fence:status")).containsPattern("n1 +1 +bmc1 +fence_ipmilan");
        assertThat(shell("fence:history")).containsPattern("(?m)^n2 +off ");
    }

    /** Runs last, because it replaces the certificate that the clients trust. The archived CA expires after ten years. */
    @Test
    @Order(Integer.MAX_VALUE)
    void theCaSignsACertificateUnlessItHasExpired() throws Exception {
        var result = released.tryShell("pvecm:updatecerts --force");
        assertThat(result.output()).contains(result.exitCode() == 0 ? "nodes/n1/pve-ssl.pem" : "too soon to sign");
        assertThat(shell("tree:cat pve-root-ca.pem").strip()).isEqualTo(released.expected("files/pve-root-ca.pem"));
    }
}
