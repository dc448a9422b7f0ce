package org.quorate.integration.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.example.array.ArrayClient;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Takes a plugin with defaults and a password through its life in a cluster. */
@Tag("system")
class PluginSettingsTest {
    private static final String PLUGIN = "com.example.array";
    private static final String SECRET = "Zq7 \"first\" $1\nZq7 second";
    private static final String PUBLIC = "quorate/config/array.json";

    @TempDir
    Path directory;

    @SuppressWarnings("NullAway.Init")
    private TestCluster cluster;

    @BeforeEach
    void start() throws Exception {
        cluster = TestCluster.start(directory.resolve("cluster"));
    }

    @AfterEach
    void stop() throws IOException {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void aPluginStartsWithItsSettingsAndItsSecretStaysHidden() throws Exception {
        installWithSettings();
        changeSeveralKeys();
        replaceAnExposedSecret();
        findNoSecret();
        restartWithoutQuorum();
    }

    @Test
    void settingsFollowAPluginThroughUpgradeRollbackAndRemoval() throws Exception {
        installWithSettings();
        changeSeveralKeys();
        replaceAnExposedSecret();
        overrideOnOneNode();
        addAndRemoveAFactoryConfiguration();
        upgradeAndRollBackWithANodeDown();
        removeAndInstallAgain();
    }

    @Test
    void configuratorDefaultsAndACfgFileAreMergedToo() throws Exception {
        succeeds(1, "plugin:install " + withConfiguratorDefault("1.0.0", 81));
        awaitLast(1, "localhost:81[]");
        succeeds(1, "plugin:settings set array host=san");
        succeeds(1, "plugin:install " + withConfiguratorDefault("2.0.0", 82));
        succeeds(1, "bundle:update org.quorate.clusterfs");
        Await.match(
                "host = san",
                () -> cluster.shell(1, "plugin:settings show array").output());
        assertThat(activations(1)).isEqualTo("san:82[]");

        var local = cluster.home(2).resolve("deploy/array.cfg");
        for (int port : List.of(1, 22)) {
            Files.writeString(local, "port=" + port);
            awaitLast(2, "san:" + port + "[]");
        }
        Files.delete(local);
        awaitLast(2, "san:82[]");
        succeeds(2, "plugin:settings reset array");
        awaitLast(2, "localhost:82[]");
        succeeds(
                2,
                "plugin:settings set 'array.pool~a'; plugin:settings reset 'array.pool~a'; plugin:settings set 'array.pool~a'");
        awaitLast(2, "pool");
    }

    private Path withConfiguratorDefault(String version, int port) throws Exception {
        var file = TestPlugin.of(PLUGIN, version, ArrayClient.class)
                .header("Require-Capability", "osgi.extender;filter:='(osgi.extender=osgi.configurator)'")
                .write(directory.resolve(version + ".jar"));
        try (var jar = FileSystems.newFileSystem(file)) {
            Files.writeString(
                    Files.createDirectories(jar.getPath("OSGI-INF/configurator"))
                            .resolve("defaults.json"),
                    "{ \"array\": { \"port:Integer\": " + port + " } }");
        }
        return file;
    }

    private void installWithSettings() throws Exception {
        assertThat(fails("plugin:settings set array host=san")).contains("does not exist", "--force");
        assertThat(succeeds(1, "plugin:settings set array host=san later=1 --force"))
                .contains("no plugin on n1 uses array");
        // As in release 0.2.0, but without an entry in the allow-list.
        Files.createDirectories(cluster.file(1, PUBLIC).getParent());
        Files.writeString(cluster.file(1, PUBLIC), "{ \"login\": \"Zq7 old\" }");
        succeeds(1, "plugin:install " + plugin("1.0.0", 443));
        assertThat(activations(2)).isEqualTo("san:443[]Zq7 old");
        assertThat(succeeds(2, "plugin:settings show array"))
                .contains(
                        "host = san  (cluster)",
                        "port = 443  (product)",
                        "service.luns = ''  (default)",
                        "later: is unknown");
        Await.match("the secret login is readable", () -> run("doctor").output());
        assertThat(run("doctor").output()).contains("for org.quorate.history are ignored", "later: is unknown");
    }

    private void replaceAnExposedSecret() throws Exception {
        assertThat(fails("plugin:settings set array login=Zq7")).contains("--secret login");
        setSecret("array", "login", SECRET);
        awaitLast(3, "nas:443[1, 2]" + SECRET);
        assertThat(cluster.file(1, PUBLIC)).doesNotExist();
        assertThat(permissions(cluster.file(1, "priv/" + PUBLIC))).isEqualTo("rw-------");
    }

    private void changeSeveralKeys() throws Exception {
        var before = succeeds(1, "(tree:status) version");
        assertThat(fails("plugin:settings set array host=other port=0 hots=x"))
                .contains("from 1 to 65535", "hots: is unknown");
        assertThat(fails("plugin:settings set org.quorate.history max.days=1 --force"))
                .contains("not to a plugin");
        assertThat(succeeds(1, "plugin:settings set array host=nas service.luns=1,2 --reset later"))
                .doesNotContain("note:");
        awaitLast(2, "nas:443[1, 2]Zq7 old");
        assertThat(activations(2)).isEqualTo("san:443[]Zq7 old|nas:443[1, 2]Zq7 old");
        assertThat(permissions(cluster.file(1, ".history/" + before + "/" + PUBLIC)))
                .isEqualTo("r--------");
    }

    private void findNoSecret() throws Exception {
        var component = succeeds(1, "scr:info " + ArrayClient.class.getName());
        assertThat(component)
                .contains("login<String> = ********", "host<String> = nas")
                .doesNotContain("Zq7");
        var id = component.replaceFirst("(?s).*component.id<Long> = (\\d+).*", "$1");
        for (var command : List.of(
                "scr:info " + id,
                "json (scr:info " + id + ")",
                "inspect capability service " + PLUGIN,
                "settings:show array",
                "json (plugin:settings list)",
                "status:log -n 200")) {
            assertThat(succeeds(1, command)).as(command).contains("login").doesNotContain("Zq7");
        }
        assertThat(cluster.log(1)).doesNotContain("Zq7");
        assertThat(permissions(cluster.home(1).resolve("cache"))).isEqualTo("rwx------");

        Files.writeString(
                cluster.home(1).resolve("log/quorate.log"),
                "careless plugin: " + SECRET + "\n",
                StandardOpenOption.APPEND);
        var report = directory.resolve("report.tar.gz");
        assertThat(run("report", report.toString()).exitCode()).isZero();
        try (var archive = new GZIPInputStream(Files.newInputStream(report))) {
            assertThat(new String(archive.readAllBytes(), UTF_8)
                            .lines()
                            .filter(line -> line.matches(".*(Zq7|careless).*")))
                    .containsExactly("careless plugin: ***");
        }
    }

    private void overrideOnOneNode() throws Exception {
        assertThat(succeeds(2, "settings:set array port 8443; settings:set array host mine"))
                .containsOnlyOnce("takes precedence");
        assertThat(fails("plugin:settings set array host=near --node n9")).contains("node 'n9' does not exist");
        assertThat(succeeds(1, "plugin:settings set array host=near --node n2"))
                .contains("node n2 has its own values for host");
        awaitLast(2, "near:8443[1, 2]" + SECRET);
        assertThat(succeeds(2, "plugin:settings show array"))
                .contains(
                        "host = near  (node)",
                        "port = 8443  (local)",
                        "local settings of this node: host is overridden");
        succeeds(1, "plugin:settings reset array --node n2; plugin:settings reset array service.luns");
        awaitLast(2, "nas:8443[]" + SECRET);
    }

    private void addAndRemoveAFactoryConfiguration() throws Exception {
        assertThat(fails("plugin:settings set array.pool")).contains("use array.pool~NAME");
        setSecret("array.pool~fast", "key", "Zq7");
        awaitLast(2, "pool Zq7");
        succeeds(1, "plugin:settings reset 'array.pool~fast'");
        awaitLast(2, "pool closed");
    }

    private void upgradeAndRollBackWithANodeDown() throws Exception {
        cluster.end(3);
        cluster.awaitMembers(1, 2);
        assertThat(fails("plugin:install " + plugin("2.0.0", 13))).contains("the port is closed");
        assertThat(activations(1)).endsWith("nas:443[]" + SECRET);
        succeeds(1, "plugin:install " + plugin("3.0.0", 444));
        assertThat(activations(1)).isEqualTo("nas:444[]" + SECRET);
        succeeds(1, "plugin:rollback " + PLUGIN);
        assertThat(activations(1)).isEqualTo("nas:443[]" + SECRET);
        succeeds(1, "plugin:settings set array host=new");
        cluster.restart(3);
        awaitLast(3, "new:443[]" + SECRET);
    }

    private void removeAndInstallAgain() throws Exception {
        succeeds(1, "plugin:remove " + PLUGIN);
        assertThat(succeeds(1, "plugin:settings show array"))
                .contains("no plugin on n1")
                .doesNotContain("Zq7", "443");
        succeeds(
                1,
                "plugin:install "
                        + TestPlugin.of(PLUGIN, "4.0.0", ArrayClient.class).write(directory.resolve("plain.jar")));
        assertThat(activations(1)).isEqualTo("new:80[]" + SECRET);
    }

    private void restartWithoutQuorum() throws Exception {
        cluster.end(1);
        cluster.end(3);
        cluster.end(2);
        cluster.restart(2);
        awaitLast(2, SECRET);
        assertThat(activations(2)).isEqualTo("nas:443[1, 2]" + SECRET);
        Await.match(
                "cannot change the settings of array: no quorum",
                () -> cluster.shell(2, "plugin:settings set array port=1").output());
    }

    private Path plugin(String version, int port) throws Exception {
        var file = TestPlugin.of(PLUGIN, version, ArrayClient.class)
                .header("Quorate-Defaults", "defaults.json")
                .write(directory.resolve(version + ".jar"));
        try (var jar = FileSystems.newFileSystem(file)) {
            Files.writeString(jar.getPath("defaults.json"), """
                    { "array": { "host": "vendor", "port:Integer": %d }, "org.quorate.history": { "max.days": 1 } }
                    """.formatted(port));
        }
        return file;
    }

    private void setSecret(String pid, String key, String value) throws Exception {
        var input = Files.writeString(directory.resolve("secret"), value + "\n").toFile();
        var result = Program.ofDistribution()
                .run(
                        input,
                        "plugin",
                        "settings",
                        "set",
                        pid,
                        "--secret",
                        key,
                        "--home",
                        cluster.home(1).toString());
        assertThat(result.exitCode()).as(result.output()).isZero();
        assertThat(result.output()).doesNotContain("Zq7");
    }

    private Program.Result run(String... words) throws Exception {
        return Program.ofDistribution()
                .run(Stream.concat(
                                Stream.of(words),
                                Stream.of("--home", cluster.home(1).toString()))
                        .toArray(String[]::new));
    }

    private static String permissions(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }

    private void awaitLast(int node, String settings) {
        Await.match(Pattern.quote(settings) + "\\z", () -> activations(node));
    }

    private String activations(int node) throws Exception {
        return cluster.shell(node, "array:activations").output().strip();
    }

    private String succeeds(int node, String command) throws Exception {
        var result = cluster.shell(node, command);
        assertThat(result.exitCode()).as(result.output()).isZero();
        return result.output().strip();
    }

    private String fails(String command) throws Exception {
        var result = cluster.shell(1, command);
        assertThat(result.exitCode()).as(result.output()).isEqualTo(1);
        return result.output();
    }
}
