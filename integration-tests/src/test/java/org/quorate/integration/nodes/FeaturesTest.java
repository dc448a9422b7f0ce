package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three core nodes, of which one gains and loses features while it runs. */
@Tag("system")
class FeaturesTest {
    private static final String ALL =
            "access bench drbd events fencing firewall guests ha health history host inventory ldap netcheck"
                    + " peers plugins replication storage tasks timeseries";

    @TempDir
    Path directory;

    @Test
    void featuresChangeOnARunningNode() throws Exception {
        try (var cluster = TestCluster.startWithFeatures(directory, "core")) {
            Files.writeString(cluster.file(1, "file"), "core");
            cluster.awaitContent(3, "file", "core");
            var core = bundles(cluster);
            assertThat(core).contains("org.quorate.group").doesNotContain("org.quorate.ha", "org.quorate.plugins");
            assertThat(refused(cluster, "ha:status")).contains("run 'quorate feature enable ha'");

            assertThat(Program.ofDistribution()
                            .run("pvesh", "--home", cluster.home(1).toString(), "get", "/nodes")
                            .output())
                    .contains("quorate feature enable inventory");

            usersAreManagedWithoutTheRestApi(cluster);
            aNodeWithoutHaCannotLeaveWhileHaHasServices(cluster);
            aChangeSurvivesARestart(cluster);
            anOldHealthReportIsIgnored(cluster);
            var ring = cluster.status(1, "Ring ID");
            ok(cluster, "feature:enable " + ALL);
            aFeatureInUseStays(cluster);
            ok(cluster, "feature:disable " + ALL);

            assertThat(bundles(cluster)).isEqualTo(core);
            assertThat(cluster.status(1, "Ring ID")).isNotEmpty().isEqualTo(ring);
            assertThat(cluster.log(1)).doesNotContain(" ERROR ");
            Files.writeString(cluster.file(1, "file"), "again");
            cluster.awaitContent(2, "file", "again");

            ok(cluster, "feature:enable ha");
            Files.writeString(cluster.file(1, "ha/resources.cfg"), "vm: 100\n\tstate ignored\n");
            Await.match(
                    "lrm n3 \\(online, runs without HA\\)",
                    () -> cluster.shell(1, "ha-manager:status").output());
        }
    }

    private static void usersAreManagedWithoutTheRestApi(TestCluster cluster) throws Exception {
        ok(cluster, "feature:enable access");
        var added =
                Program.ofDistribution().run("pveum", "--home", cluster.home(1).toString(), "user", "add", "joe@pve");
        assertThat(added.exitCode()).as(added.output()).isZero();
        assertThat(cluster.file(1, "user.cfg")).content().contains("user:joe@pve:");
        ok(cluster, "feature:disable access");
    }

    private static void aNodeWithoutHaCannotLeaveWhileHaHasServices(TestCluster cluster) throws Exception {
        Await.Text leave = () -> Program.ofDistribution()
                .run("pvecm", "--home", cluster.home(1).toString(), "leave", "--dry-run")
                .output();
        var owner =
                Files.createFile(Files.createDirectories(cluster.file(1, "ha")).resolve("owner"));
        Await.match("its services are unknown; run 'quorate feature enable ha'", leave);
        assertThat(refused(cluster, "pvecm:withdraw")).contains("its services are unknown");
        Files.delete(owner);
        assertThat(ok(cluster, "pvecm:leavecheck")).contains("standing=MEMBER").doesNotContain("obstacle=");
    }

    private static void aChangeSurvivesARestart(TestCluster cluster) throws Exception {
        assertThat(refused(cluster, "feature:enable ha rest")).contains("start the node with --rest");
        assertThat(ok(cluster, "feature:enable ha")).isEqualTo("enabled fencing, ha\n");
        cluster.shell(1, "node:restart");
        Await.match(
                "(?s)node n1 .* starts.*node n1 .* starts.*features: core, fencing, ha\n.*all services have",
                () -> cluster.log(1));
        assertThat(ok(cluster, "feature:list")).containsPattern("\nha +enabled").containsPattern("\nguests +disabled");
        cluster.awaitVotes(1, 3);
    }

    private static void anOldHealthReportIsIgnored(TestCluster cluster) throws Exception {
        ok(cluster, "feature:enable health");
        Await.Text doctor = () -> Program.ofDistribution()
                .run("doctor", "--home", cluster.home(1).toString())
                .output();
        cluster.shell(2, "feature:enable health");
        Await.match("INFO +nodes on n3: .*feature health", doctor);
        Files.delete(cluster.home(2).resolve("etc/quorate.features"));
        cluster.shell(2, "node:restart");
        Await.match("INFO +nodes on n2, n3: .*feature health", doctor);
    }

    private static void aFeatureInUseStays(TestCluster cluster) throws Exception {
        assertThat(refused(cluster, "feature:disable fencing")).contains("required by ha");
        var guest =
                Files.createDirectories(cluster.file(1, "nodes/n1/qemu-server")).resolve("100.conf");
        Files.writeString(guest, "memory: 32\n");
        assertThat(refused(cluster, "feature:disable replication guests")).contains("guests is in use");
        assertThat(bundles(cluster)).contains("org.quorate.storage.replication");
        Files.delete(guest);

        var home = cluster.home(1);
        var plugin = Files.move(
                NewerBundle.of("org.quorate.netcheck", home.resolve("new.jar")), home.resolve("deploy/new.jar"));
        Await.match("replaces version", () -> cluster.log(1));
        assertThat(refused(cluster, "feature:disable netcheck"))
                .contains("a plugin replaces its bundle org.quorate.netcheck");
        assertThat(refused(cluster, "feature:disable plugins")).contains("plugins is in use");
        Files.delete(plugin);
        Await.until("the plugin is gone", () -> !ok(cluster, "plugin:list").contains("netcheck"));
        Await.match("ACTIVE +0\\.\\S+ +org.quorate.netcheck", () -> ok(cluster, "bundle:list"));
    }

    private static List<String> bundles(TestCluster cluster) throws Exception {
        return ok(cluster, "bundle:list")
                .lines()
                .map(line -> line.strip().replaceFirst(".* ", ""))
                .sorted()
                .toList();
    }

    private static String ok(TestCluster cluster, String command) throws Exception {
        var result = cluster.shell(1, command);
        assertThat(result.exitCode()).as("%s: %s", command, result).isZero();
        return result.output();
    }

    private static String refused(TestCluster cluster, String command) throws Exception {
        var result = cluster.shell(1, command);
        assertThat(result.exitCode()).as("%s: %s", command, result).isNotZero();
        return result.output();
    }
}
