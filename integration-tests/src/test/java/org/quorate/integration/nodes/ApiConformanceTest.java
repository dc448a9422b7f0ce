package org.quorate.integration.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import jakarta.json.JsonString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks on one node what clients of Proxmox VE rely on. If the property {@value #SCHEMA} names its API schema, each route of it that the node
 * serves becomes a test.
 */
@Tag("system")
class ApiConformanceTest {
    private static final String SCHEMA = "quorate.pve.api";
    private static final int NETWORK = 186;
    private static final String HASH = "$5$abcdefgh$AVKsPBNtNFkXXKvvkrPMobKUZbm0i7P2XfVbwGW9BS/";
    private static final String SETTINGS = """
        {
          "org.quorate.guest.qemu": { "accelerator": "tcg" },
          "org.quorate.storage": { "local.path": "%1$s/local" },
          "org.quorate.rest.host": {
            "resolv.conf": "%1$s/resolv.conf", "interfaces": "%1$s/interfaces",
            "lsblk": "%2$s/fake-lsblk", "smartctl": "%2$s/fake-smartctl"
          }
        }
        """;

    @TempDir
    static Path directory;

    private static BareMachines machines;
    private static ApiClient api;
    private static ApiCallers callers;

    @BeforeAll
    @Timeout(240)
    static void start() throws Exception {
        machines = new BareMachines(directory, NETWORK);
        var address = machines.address(0, 1);
        machines.done(1, "create", "conformance", "--name", "n1", "--link0", address);
        Files.writeString(
                machines.home(1).resolve("etc/quorate.json"),
                SETTINGS.formatted(
                        directory, Path.of("src/test/surface/fixture/bin").toAbsolutePath()));
        machines.start(1, "--rest", address + ":0");
        Await.until(
                "the API listens", () -> machines.shell(1, "rest:port").strip().matches("[0-9]+"));
        api = new ApiClient(
                address + ":" + machines.shell(1, "rest:port").strip(), machines.shell(1, "tree:cat pve-root-ca.pem"));
        machines.shell(1, "tree:put priv/shadow.cfg 'root@pam:" + HASH + ":'");
        Await.until(
                "the API responds", () -> api.call("GET", "access/ticket", "").statusCode() == 200);
        callers = new ApiCallers(api);
    }

    @AfterAll
    static void stop() {
        if (api != null) {
            api.close();
        }
        machines.close();
        // VMs outlive their node. Only this test's have its directory among their arguments.
        ProcessHandle.allProcesses()
                .filter(process -> process.info().command().orElse("").contains("qemu-system"))
                .filter(process -> process.info().commandLine().orElse("").contains(directory + "/"))
                .forEach(process -> {
                    process.destroyForcibly();
                    process.onExit().join();
                });
    }

    @Test
    void oneSettingRestoresTheOldAnswers() throws Exception {
        var product = callers.succeed("GET /version", "").asJsonObject().getString("quorate");
        machines.shell(1, "settings:set org.quorate.rest.api compatibility 0.2.0");
        try {
            awaitVersion(product);
            assertThat(insertSecondRule()).containsExactly("ACCEPT", "DROP");
        } finally {
            machines.shell(1, "settings:unset org.quorate.rest.api compatibility");
        }
        awaitVersion("9.1.0");
        assertThat(insertSecondRule()).containsExactly("DROP", "ACCEPT");
    }

    /** Adds a DROP rule with {@code pos=1}, and returns the resulting order of the actions. */
    private static List<String> insertSecondRule() throws IOException, InterruptedException {
        var path = " /cluster/firewall/rules";
        callers.succeed("POST" + path, "type=in&action=ACCEPT");
        callers.succeed("POST" + path, "type=in&action=DROP&pos=1");
        var rules = callers.succeed("GET" + path, "").asJsonArray();
        for (int i = 0; i < rules.size(); i++) {
            callers.succeed("DELETE" + path + "/0", "");
        }
        assertThat(callers.send(callers.root, "GET" + path + "/0", ""))
                .asString()
                .contains("no rule at position 0");
        return rules.stream()
                .map(rule -> rule.asJsonObject().getString("action"))
                .toList();
    }

    private static void awaitVersion(String version) {
        Await.until(
                "the version is " + version,
                () -> callers.succeed("GET /version", "")
                        .asJsonObject()
                        .getString("version")
                        .equals(version));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        /storage                      | storage=twice&type=dir&path=/twice&disable=1     | already defined
        /cluster/ha/groups            | group=twice&nodes=n1                             | already defined
        /cluster/metrics/server/twice | type=graphite&server=localhost&port=1&disable=1  | already defined
        /pools                        | poolid=twice                                     | already exists
        /access/groups                | groupid=twice                                    | already exists
        /access/roles                 | roleid=twice                                     | already exists
        """)
    void errorsHaveTheWordsThatClientsMatch(String path, String form, String words) throws Exception {
        callers.succeed("POST " + path, form);
        var repeated = callers.send(callers.root, "POST " + path, form);
        var object = path.replace("/twice", "") + "/twice";
        callers.succeed("DELETE " + object, "");
        assertThat(repeated).asString().contains(words);
        for (var method : List.of("GET ", "DELETE ")) {
            assertThat(callers.send(callers.root, method + object, ""))
                    .asString()
                    .containsAnyOf("does not exist", "no such ha");
        }
    }

    @TestFactory
    Stream<DynamicTest> eachRouteConforms() throws Exception {
        var schema = System.getProperty(SCHEMA);
        if (schema == null) {
            return Stream.of();
        }
        Requires.programs("qemu-system-x86_64", "qemu-img", "lxc-start");
        var served = new HashSet<String>();
        callers.send(callers.root, "GET /openapi", "")
                .body()
                .getJsonObject("paths")
                .forEach((path, methods) ->
                        methods.asJsonObject().keySet().forEach(method -> served.add(shape(method + " " + path))));
        var plan = prepare();
        var routes = ApiCallers.parse(Files.readString(Path.of(schema))).getJsonArray("routes").stream()
                .map(route -> new DeclaredRoute(route.asJsonObject()))
                .filter(route -> served.contains(shape(route.toString())))
                .sorted(plan.order())
                .toList();
        assertThat(routes).hasSizeGreaterThan(200);
        return routes.stream()
                .map(route -> dynamicTest(
                        route.toString(),
                        () -> assertThat(new RouteConformance(callers, plan, route).differences())
                                .as("%s", route)
                                .isEmpty()));
    }

    private static String shape(String route) {
        return route.toLowerCase(Locale.ROOT).replaceAll("\\{[^}]+}", "_");
    }

    /** Creates the files and the task that the plan refers to. */
    private static ConformancePlan prepare() throws IOException, InterruptedException {
        Files.writeString(directory.resolve("interfaces"), """
                auto vmbr0
                iface vmbr0 inet static
                    address 192.0.2.1/24
                iface vmbr0.7 inet6 static
                    address 2001:db8::1/64
                    mtu 1400
                """);
        var root = directory.resolve("root");
        Files.createDirectories(root.resolve("etc"));
        var template = Files.createDirectories(directory.resolve("data/template/cache"))
                .resolve("empty.tar.gz");
        assertThat(new Program(Path.of("tar"))
                        .run("-C", root.toString(), "-czf", template.toString(), ".")
                        .exitCode())
                .isZero();
        machines.shell(
                1,
                "tree:put nodes/n1/lxc/201.conf 'lock: backup'; tree:put nodes/n1/qemu-server/101.conf 'memory: 16'");
        callers.succeed("POST /pools", "poolid=second");
        machines.shell(1, "qm:create 103 --memory 16; ha:add vm:103 state=stopped");
        Await.match(
                "vm:103 \\(n1, stopped",
                () -> callers.succeed("GET /cluster/ha/status/current", "").toString());
        var task = (JsonString) callers.succeed("POST /nodes/n1/startall", "");
        try (var in = Objects.requireNonNull(ApiConformanceTest.class.getResourceAsStream("conformance.txt"))) {
            return ConformancePlan.parse(new String(in.readAllBytes(), UTF_8)
                    .replace("$DIRECTORY", directory.toString())
                    .replace("$N1", machines.address(0, 1))
                    .replace("$N2", machines.address(0, 2))
                    .replace("$PASSWORD", ApiCallers.PASSWORD)
                    .replace("$TASK", task.getString()));
        }
    }
}
