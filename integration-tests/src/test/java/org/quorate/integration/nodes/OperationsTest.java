package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.rest.MaintenanceFilter;
import com.example.rest.SecondVersion;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Sends the same requests through every binding of an operation, on a standalone node. */
@Tag("system")
class OperationsTest {
    private static final Program PROGRAM = Program.ofDistribution();

    @TempDir
    static Path directory;

    private static Process node;
    private static ApiClient api;

    @BeforeAll
    static void start() throws Exception {
        node = PROGRAM.start(
                directory.resolve("output"),
                "node",
                "--home",
                home().toString(),
                "--name",
                "n1",
                "--rest",
                "127.0.0.1:0");
        Await.until("the API listens", () -> run("rest port").exitCode() == 0);
        api = new ApiClient(
                "127.0.0.1:" + run("rest port").output().strip(),
                run("file show pve-root-ca.pem").output());
        var password = Files.writeString(directory.resolve("password"), "long-secret\n")
                .toFile();
        for (var line : List.of("pveum user add admin@pve", "pvesh set /access/password --userid root@pam")) {
            assertThat(PROGRAM.run(password, (line + " --password --home " + home()).split(" ", -1))
                            .exitCode())
                    .isZero();
        }
        api.login("root@pam", "long-secret");
        assertThat(get("cluster/log")).contains("admin@pve").doesNotContain("long-secret");
    }

    @AfterAll
    static void stop() {
        if (api != null) {
            api.close();
        }
        node.destroy();
        node.onExit().join();
    }

    /** The value at {@code %s} is valid or invalid. A released program is missing where Proxmox VE has none. */
    record Change(
            String file,
            String before,
            String route,
            String form,
            String command,
            String program,
            String valid,
            String invalid) {}

    static Stream<Change> changes() {
        return Stream.of(
                new Change(
                        "user.cfg",
                        "user:root@pam:1:0::::::\nuser:joe@pve:1:0::::::\n",
                        "PUT access/acl",
                        "path=/vms&users=joe@pve&roles=%s",
                        "acl add /vms --users joe@pve --roles %s",
                        "pveum acl modify /vms --users joe@pve --roles %s",
                        "Administrator",
                        "Admin"),
                new Change(
                        "replication.cfg",
                        "local: 100-0\n\ttarget n2\n",
                        "PUT cluster/replication/100-0",
                        "schedule=%s",
                        "replication set 100-0 --schedule %s",
                        "pvesr update 100-0 --schedule %s",
                        "daily",
                        "61"),
                new Change(
                        "storage.cfg",
                        "\n",
                        "POST storage",
                        "type=dir&storage=data&path=/nonexistent/data&disable=1&content=%s",
                        "storage add dir data --path /nonexistent/data --disable 1 --content %s",
                        "pvesm add dir data --path /nonexistent/data --disable 1 --content %s",
                        "iso",
                        "films"),
                new Change(
                        "datacenter.cfg",
                        "\n",
                        "PUT cluster/options",
                        "max_workers=%s",
                        "cluster options set max_workers=%s",
                        "",
                        "12",
                        "many"));
    }

    @ParameterizedTest
    @MethodSource("changes")
    void everyBindingStoresAndAuditsTheSame(Change change) throws Exception {
        var stored = new HashSet<String>();
        var route = change.route.split(" ", 2);
        for (var binding : List.of("rest", "pvesh", "shell", "quorate", "program")) {
            if (binding.equals("program") && change.program.isEmpty()) {
                continue;
            }
            var content = Files.writeString(directory.resolve("content"), change.before)
                    .toFile();
            assertThat(PROGRAM.run(content, "file", "put", change.file, "--home", home().toString())
                            .exitCode())
                    .isZero();
            for (var value : List.of(change.invalid, change.valid)) {
                var form = change.form.formatted(value);
                boolean accepted = switch (binding) {
                    case "rest" -> api.call(route[0], route[1], form).statusCode() == 200;
                    case "pvesh" ->
                        run("pvesh " + (route[0].equals("PUT") ? "set /" : "create /") + route[1] + " --"
                                                + form.replace("&", " --"))
                                        .exitCode()
                                == 0;
                    case "shell" ->
                        shell(change.command
                                                .formatted(value)
                                                .replaceFirst(" ", ":")
                                                .replaceAll("\\S+=\\S+", "'$0'"))
                                        .exitCode()
                                == 0;
                    case "quorate" -> run(change.command.formatted(value)).exitCode() == 0;
                    default -> run(change.program.formatted(value)).exitCode() == 0;
                };
                assertThat(accepted).as("%s accepts %s", binding, value).isEqualTo(value.equals(change.valid));
                Await.match(accepted ? ": (200|done)" : ": (400|failed)", OperationsTest::lastChange);
                var after = run("file show " + change.file).output();
                if (accepted) {
                    stored.add(after);
                    assertThat(lastChange())
                            .as(binding)
                            .startsWith("root@pam ")
                            .contains(form.replaceAll("\\w+=", "").split("&", -1));
                } else {
                    assertThat(after).as(binding).isEqualTo(change.before);
                }
            }
        }
        assertThat(stored).singleElement().asString().contains(change.valid);
    }

    @Test
    void oneMethodOfAPluginYieldsEveryBinding() throws Exception {
        try (var jars = Files.newDirectoryStream(Path.of("examples/rest/target"), "org.quorate.example.rest-*.jar")) {
            assertThat(run("plugin install " + jars.iterator().next().toAbsolutePath())
                            .exitCode())
                    .isZero();
        }
        Await.match("\"/hello\"", () -> get("openapi"));
        assertThat(get("openapi")).contains("\"/cluster/motd\"", "Set the message of the day.");
        assertThat(run("motd set --help").output()).contains("Set the message of the day.", "the new message");
        assertThat(shell("help motd").output()).contains("motd:set");
        assertThat(run("motd set first").exitCode()).isZero();
        Await.match("motd:set first: done", OperationsTest::lastChange);
        Await.match(
                "^\\{\"data\":null}",
                () -> api.call("PUT", "cluster/motd", "text=second").body());
        Await.match("PUT cluster/motd: 200 \\(text=second\\)", OperationsTest::lastChange);
        assertThat(run("file show motd").output()).isEqualTo("second");
        assertThat(api.call("PUT", "cluster/motd", "").body()).contains("\"text\":\"is required\"");
    }

    @Test
    void aPluginCannotReplaceAnOperationButCanFilterItsRequests() throws Exception {
        var second = TestPlugin.of("com.example.second", "1.0.0", SecondVersion.class)
                .write(directory.resolve("second.jar"));
        assertThat(run("plugin install " + second).output()).contains("the route GET /version belongs to org.quorate.");
        TestPlugin.of("com.example.filter", "1.0.0", MaintenanceFilter.class)
                .write(home().resolve("deploy/filter.jar"));
        Await.until(
                "the filter applies", () -> api.call("GET", "nodes/n1/time", "").statusCode() == 423);
        Await.match("\"repoid\":\"quorate\"", () -> get("version"));
    }

    @Test
    void haManagerKeepsItsReleasedExitCodes() throws Exception {
        assertThat(run("ha-manager groupadd east --nodes n1").exitCode()).isZero();
        assertThat(run("ha-manager groupset east --delete nodes").exitCode()).isEqualTo(1);
        assertThat(run("ha-manager groupconfig").output()).contains("nodes n1");
        assertThat(run("ha-manager groupremove east").exitCode()).isZero();
        assertThat(run("ha-manager add 5").exitCode()).isEqualTo(2);
        assertThat(run("ha-manager add 500").exitCode()).isEqualTo(1);
    }

    @Test
    void theCommandTreeAcceptsShellNamesAndRefusesUnknownOptions() throws Exception {
        assertThat(run("user:list").output()).contains("root@pam");
        assertThat(run("file mkdir --parents").output()).startsWith("quorate file mkdir: unknown option --parents");
        assertThat(run("file list").output()).doesNotContain("--parents");
    }

    @Test
    void aFileCommandAcceptsThePathOfTheMount() throws Exception {
        assertThat(run("file put /etc/pve/mounted.txt content").exitCode()).isZero();
        assertThat(run("file show mounted.txt").output()).isEqualTo("content\n");
    }

    @Test
    void aMisplacedPasswordIsRefusedWithoutBeingRepeated() throws Exception {
        for (var line : List.of(
                "user add x@pve --password hunter22",
                "storage add cifs nas --password=hunter22",
                "metrics server set m --token hunter22")) {
            assertThat(run(line).output()).contains("without a value").doesNotContain("hunter22");
        }
        assertThat(api.call(
                                "POST",
                                "cluster/fence/pending/devices",
                                "device=bmc&agent=fence_ipmilan&options=ip%3D127.0.0.1+password%3Dhunter22")
                        .body())
                .contains("must be KEY=VALUE on each line")
                .doesNotContain("hunter22");
    }

    @Test
    void removingAllFactorsReportsAnOldStyleSecret() throws Exception {
        assertThat(run("user add old@pve --keys JBSWY3DPEHPK3PXP").exitCode()).isZero();
        assertThat(run("user tfa remove old@pve").output()).contains("still requires a second factor");
        assertThat(run("user set old@pve --keys=").exitCode()).isZero();
        assertThat(run("user tfa remove old@pve").output()).isEmpty();
    }

    @Test
    void haCommandsWarnAboutValuesWithoutEffect() throws Exception {
        assertThat(run("ha add vm:900 state=ignored group=nope color=2").output())
                .contains("'nope'", "no option 'color'");
        Await.match("group=nope color=\\*{3}: done", () -> get("cluster/log"));
        assertThat(run("ha remove vm:900").exitCode()).isZero();
    }

    @Test
    void theDispatcherCannotBeStopped() throws Exception {
        for (var command : List.of("bundle:stop", "felix:stop")) {
            assertThat(shell(command + " org.quorate.operations").output()).contains("cannot be stopped");
        }
        assertThat(run("user list").output()).contains("root@pam");
    }

    @Test
    void aDisabledFeatureGivesOneAnswer() throws Exception {
        assertThat(run("feature disable ha health").exitCode()).isZero();
        var answer = "the feature %1$s is not running on this node; run 'quorate feature enable %1$s'";
        var reply = api.call("GET", "cluster/ha/resources", "");
        assertThat(reply.statusCode()).isEqualTo(503);
        assertThat(List.of(
                        reply.body(),
                        shell("ha:status").output(),
                        run("ha status").output(),
                        run("ha-manager config").output(),
                        shell("help ha").output(),
                        run("settings show org.quorate.ha").output(),
                        run("pvesh usage /cluster/ha/resources").output(),
                        run("pvesh get /cluster/ha/resources").output()))
                .allSatisfy(text -> assertThat(text).contains(answer.formatted("ha")));
        assertThat(List.of(get("cluster/health"), run("doctor").output()))
                .allSatisfy(text -> assertThat(text).contains(answer.formatted("health")));
        assertThat(run("feature enable ha health").exitCode()).isZero();
        assertThat(get("cluster/ha/resources")).isEqualTo("{\"data\":[]}");
    }

    @Test
    void pveshDoesNotUploadAnEmptyBody() throws Exception {
        assertThat(run("file put notes kept").exitCode()).isZero();
        assertThat(run("pvesh set /cluster/files/content --path notes").output())
                .contains("needs a file as its body");
        assertThat(run("file show notes").output()).isEqualTo("kept\n");
    }

    @Test
    void aRefusedBodyIsAuditedWithItsStatus() throws Exception {
        assertThat(api.call("PUT", "access/acl", "path=%zz").statusCode()).isEqualTo(400);
        Await.match("PUT access/acl: 400$", OperationsTest::lastChange);
        assertThat(api.call("PUT", "cluster/files/content?path=form", "a=b").statusCode())
                .isEqualTo(415);
        Await.match("PUT cluster/files/content: 415", OperationsTest::lastChange);
    }

    @Test
    void anIndexListsTheRoutesBelowIt() throws Exception {
        var paths = json("openapi").getJsonObject("paths").keySet();
        for (var parent : List.of("/cluster/", "/nodes/{node}/")) {
            assertThat(json(parent.replace("{node}", "localhost")).getJsonArray("data"))
                    .map(entry -> entry.asJsonObject().getString("name"))
                    .containsExactlyInAnyOrderElementsOf(paths.stream()
                            .filter(path -> path.startsWith(parent))
                            .map(path -> path.substring(parent.length()).split("/", 2)[0])
                            .distinct()
                            .toList());
        }
    }

    /** The keys of the listed replies come from a file or from another node. */
    @Test
    void everyRouteHasAResponseSchemaAndOnlyTheListedOnesAreOpenMaps() throws Exception {
        var open = new TreeSet<String>();
        json("openapi")
                .getJsonObject("paths")
                .forEach((path, methods) -> methods.asJsonObject().values().forEach(operation -> {
                    var content = operation
                            .asJsonObject()
                            .getValue("/responses/200/content")
                            .asJsonObject();
                    var schema =
                            content.values().iterator().next().asJsonObject().getJsonObject("schema");
                    var data = schema.containsKey("properties")
                            ? schema.getValue("/properties/data").asJsonObject()
                            : schema;
                    var item = data.getOrDefault("items", data).asJsonObject();
                    assertThat(item).as(path).isNotEmpty();
                    if (item.getString("type", "").equals("object")
                            && !item.containsKey("properties")
                            && !path.equals("/hello")) {
                        open.add(path);
                    }
                }));
        assertThat(open)
                .containsExactly(
                        "/access/permissions",
                        "/access/roles/{roleid}",
                        "/cluster/config/totem",
                        "/cluster/options",
                        "/cluster/quorum/explain",
                        "/cluster/tasks",
                        "/openapi");
    }

    private static String lastChange() throws IOException, InterruptedException {
        return json("cluster/log").getJsonArray("data").getValuesAs(JsonObject.class).stream()
                .filter(entry -> entry.getString("tag").matches("rest|shell")
                        && !entry.getString("msg").contains("GET "))
                .map(entry -> entry.getString("user") + " " + entry.getString("msg"))
                .findFirst()
                .orElse("");
    }

    private static JsonObject json(String path) throws IOException, InterruptedException {
        return Json.createReader(new StringReader(get(path))).readObject();
    }

    private static String get(String path) throws IOException, InterruptedException {
        return api.call("GET", path, "").body();
    }

    private static Path home() {
        return directory.resolve("home");
    }

    private static Program.Result shell(String command) throws IOException, InterruptedException {
        return ShellCalls.run(home(), command);
    }

    private static Program.Result run(String line) throws IOException, InterruptedException {
        return PROGRAM.run((line + " --home " + home()).split(" ", -1));
    }
}
