package org.quorate.integration.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.example.vendor.FirstPreprocessor;
import com.example.vendor.PeerCalls;
import com.example.vendor.SanDriver;
import com.example.vendor.WebParts;
import java.io.File;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A vendor's servlets, privileges, storage type and peer service, and the stock Felix Web Console, on one node. */
@Tag("system")
class PluginAccessTest {
    private static final String PASSWORD = "a long secret";
    private static final List<String> UNDECLARED = List.of(
            "/acme/page",
            "/assets/acme.js",
            "/files/plugin.txt",
            "/classic/plugin.txt",
            "/monitor",
            "/api2/json/monitor",
            "/early",
            "/api2/json/acme/plain");

    @TempDir
    static Path directory;

    private static LoneNode node;
    private static ApiClient api;
    private static String[] root;
    private static String[] joe;

    @BeforeAll
    static void start() throws Exception {
        var deploy = Files.createDirectories(directory.resolve("home/deploy"));
        var exemption = Files.writeString(
                directory.resolve("open.json"), "{\"org.quorate.rest.plugins\": {\"public.paths\": \"/\"}}");
        TestPlugin.of("com.example.web", "1.0.0", WebParts.class)
                .header("Quorate-Privileges", "VM.Mirror")
                .header("-includeresource", "OSGI-INF/configurator/open.json=" + exemption)
                .header("Require-Capability", "osgi.extender;filter:='(osgi.extender=osgi.configurator)'")
                .write(deploy.resolve("web.jar"));
        TestPlugin.of("com.example.calls", "1.0.0", PeerCalls.class).write(deploy.resolve("calls.jar"));
        for (var entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            if (entry.matches(".*/(org.apache.felix.(webconsole|inventory)|encoder)-[0-9.]+jar")) {
                Files.copy(Path.of(entry), deploy.resolve(Path.of(entry).getFileName()));
            }
        }
        var configuration = LoneNode.configuration("udpu", "127.91.60.1", "127.91.60.2")
                .replace("nodeid: 1", "nodeid: 1\nquorum_votes: 2");
        node = LoneNode.start(directory, configuration, "--rest", "127.91.60.1:18006");
        Await.until("the API listens", () -> node.shell("rest:port").exitCode() == 0);
        api = new ApiClient("127.91.60.1:18006", shell("tree:cat pve-root-ca.pem"));
        shell(
                "user:add joe@pve; role:add Mirror --privs VM.Mirror; acl:add /vms --roles Mirror --users joe@pve; acl:add /vms/101 --roles NoAccess --users joe@pve");
        joe = login("joe@pve");
        root = login("root@pam");
        awaitPlugin();
    }

    @AfterAll
    static void stop() {
        if (api != null) {
            api.close();
        }
        node.close();
    }

    @Test
    void whatDeclaresNothingIsOnlyForAdministrators() throws Exception {
        for (var path : UNDECLARED) {
            assertThat(List.of(status("GET", path), status("GET", path, joe), status("GET", path, root)))
                    .as(path)
                    .containsExactly(401, 403, 200);
        }
        assertThat(api.file("GET", "/acme/page", root).body()).isEqualTo("served to root@pam");
        assertThat(status("GET", "/%61cme;a/page")).isEqualTo(401);
        assertThat(status("GET", "/assets/late")).isEqualTo(503);
        assertThat(status("GET", "/api2/json/access/domains")).isEqualTo(200);
        assertThat(api.file("GET", "/").body()).contains("Quorate");
    }

    @Test
    void declaredPrivilegesApplyButNeverReplaceTheLogin() throws Exception {
        for (var path : List.of("/report", "/api2/json/acme/world", "/api2/json/acme/mirror/100")) {
            assertThat(List.of(status("GET", path), status("GET", path, joe)))
                    .as(path)
                    .containsExactly(401, 200);
        }
        assertThat(status("GET", "/api2/json/acme/mirror/101", joe)).isEqualTo(403);
        assertThat(status("GET", "/api2/json/acme/mirror/0101", joe)).isEqualTo(403);
    }

    @Test
    void aCookieAloneSufficesOnlyFromTheSameOrigin() throws Exception {
        var origin = "https://" + api.file("GET", "/").uri().getAuthority();
        assertThat(status("POST", "/acme/form", root)).isEqualTo(200);
        assertThat(status("POST", "/acme/form", browser("Sec-Fetch-Site", "same-origin")))
                .isEqualTo(200);
        assertThat(status("POST", "/acme/form", browser("Origin", origin))).isEqualTo(200);
        assertThat(status("POST", "/acme/form", browser())).isEqualTo(401);
        assertThat(status("POST", "/acme/form", browser("Sec-Fetch-Site", "same-site")))
                .isEqualTo(401);
        assertThat(status("GET", "/acme/socket", browser("Origin", "https://127.91.60.1:1")))
                .isEqualTo(401);
        Await.match("POST /acme/form: 200", () -> get("cluster/log"));
    }

    @Test
    void theFelixWebConsoleNeedsMoreThanItsDefaultPassword() throws Exception {
        var path = "/system/console/bundles.json";
        var basic = "Basic " + Base64.getEncoder().encodeToString("admin:admin".getBytes(UTF_8));
        Await.match(
                "org.quorate.rest",
                () -> api.file("GET", path, browser("Authorization", basic)).body());
        assertThat(api.file("GET", path, "Authorization", basic).body()).startsWith("no ticket; log in");
        assertThat(status("GET", path, "Authorization", basic, "Cookie", joe[1]))
                .isEqualTo(403);
    }

    @Test
    void theOperatorExemptsPaths() throws Exception {
        shell(
                "settings:set org.quorate.rest.plugins public.paths '/acme/hook,/files/*,/api2/json/acme/plain,/api2/json/version'");
        try {
            Await.until("the path is public", () -> status("POST", "/acme/hook/1") == 200);
            assertThat(status("GET", "/api2/json/acme/plain")).isEqualTo(200);
            for (var path : List.of(
                    "/acme/hooks",
                    "/acme/hook/../page",
                    "/acme/hook/%2e%2E/page",
                    "/acme/page/../hook",
                    "/files/plugin.txt",
                    "/api2/json/version")) {
                assertThat(status("GET", path)).as(path).isIn(400, 401);
            }
            assertThat(log()).contains("/files/* is ignored");
        } finally {
            shell("settings:set org.quorate.rest.plugins public.paths ''");
            Await.until("the path needs a login", () -> status("POST", "/acme/hook/1") == 401);
        }
    }

    @Test
    void nothingIsServedWhileTheGuardIsStopped() throws Exception {
        shell("bundle:stop org.quorate.rest");
        try {
            for (var path : UNDECLARED) {
                assertThatThrownBy(() -> status("GET", path), path).isInstanceOf(ConnectException.class);
            }
        } finally {
            restart("bundle:start org.quorate.rest");
        }
    }

    @Test
    void nothingIsServedWhileBundlesRestart() throws Exception {
        var restarts = new FutureTask<>(() -> {
            for (var bundle : List.of("org.quorate.access", "org.quorate.rest", "org.apache.felix.http.jetty12")) {
                restart("bundle:stop " + bundle + "; bundle:start " + bundle);
                restart("bundle:update " + bundle);
            }
            return true;
        });
        Thread.startVirtualThread(restarts);
        var statuses = new HashSet<Integer>();
        for (int i = 0; !restarts.isDone(); i++) {
            var path = UNDECLARED.get(i % UNDECLARED.size());
            try {
                statuses.add(status("GET", path));
            } catch (IOException _) {
                // The port is closed. RestLifecycleTest checks that an accepted request is answered.
            }
        }
        restarts.get();
        assertThat(statuses).containsExactlyInAnyOrder(401, 503);
    }

    @Test
    void aStorageTypeAndPrivilegesComeAndGoWithTheirPlugin() throws Exception {
        var jar = node.home().resolve("deploy/san.jar");
        TestPlugin.of("com.example.san", "1.0.0", SanDriver.class)
                .header("Quorate-Privileges", "Datastore.Trim, San.Audit")
                .write(jar);
        Await.until(
                "the type is known",
                () -> api.call("POST", "storage", "storage=big&type=san&array=a1&port=7&pin=wrong")
                                .statusCode()
                        == 200);
        assertThat(shell("pvesm:set big --pin sesame --nodes n1,n9")).contains("node 'n9' is not in the cluster");
        Await.match("\"total\":4096", () -> get("nodes/n1/storage/big/status"));
        assertThat(get("storage/big")).contains("\"port\":7", "\"shared\":1", "\"content\":\"images\"");
        assertThat(get("storage") + get("cluster/log") + shell("tree:cat storage.cfg") + log())
                .doesNotContain("sesame");
        assertThat(get("access/roles/Administrator")).contains("Datastore.Trim", "San.Audit");
        assertThat(get("access/roles/PVEAuditor")).contains("San.Audit").doesNotContain("Trim");
        assertThat(get("access/permissions?path=/")).contains("Datastore.Trim");
        shell("role:add Trim --privs Datastore.Trim");

        shell("pvesm:set big --disable 1"); // the driver of an enabled storage cannot be removed
        var saved = Files.move(jar, directory.resolve("san.jar"));
        Await.match("unknown type 'san'", PluginAccessTest::doctor);
        Await.match("'Datastore.Trim' is unknown", PluginAccessTest::doctor);
        shell("role:set Trim --append --privs VM.Audit; pvesm:set big --nodes n1 --disable 0");

        Files.move(saved, jar);
        Await.match("\"total\":4096", () -> get("nodes/n1/storage/big/status"));
        Await.until("the files are valid", () -> !doctor().matches("(?s).*(unknown type|' is unknown).*"));
        assertThat(get("access/roles/Trim")).contains("Datastore.Trim");
    }

    @Test
    void invalidDeclarationsNameTheirPlugin() throws Exception {
        var jar = TestPlugin.of("com.example.bad", "1.0.0", FirstPreprocessor.class, SanDriver.class)
                .header("Quorate-Privileges", "Bad Name")
                .header("-dsannotations", FirstPreprocessor.class.getName())
                .header("-includeresource", "bad.xml=" + Files.writeString(directory.resolve("bad.xml"), """
        <component name="bad"><implementation class="com.example.vendor.SanDriver"/>
        <service><provide interface="org.quorate.spi.storage.StorageDriver"/></service>
        <property name="quorate.storage.type" value="bad"/><property name="quorate.storage.optional" value="port:int"/></component>
        """))
                .header("Service-Component", "bad.xml")
                .write(node.home().resolve("deploy/bad.jar"));
        for (var fault : List.of(
                "a Preprocessor could run before",
                "Quorate-Privileges: 'Bad Name'",
                "storage type bad: the option 'port:int'")) {
            Await.match("plugin com.example.bad 1.0.0: " + fault, PluginAccessTest::log);
        }
        Files.delete(jar);
    }

    @Test
    void aFaultOfAPeerServiceNamesItsBundle() throws Exception {
        Await.match("hello n1", () -> node.shell("acme:call greet").output());
        assertThat(shell("acme:call throw")).contains("plugin com.example.calls 1.0.0 on node n1 failed");
        assertThat(log())
                .contains("plugin com.example.calls 1.0.0: PeerService acme/1 threw java.lang.NoClassDefFoundError");
        assertThat(shell("acme:call block"))
                .contains("SocketTimeoutException: plugin com.example.calls 1.0.0 on node n1");
        Await.match("PeerService acme/1, whose caller timed out, did not return", () -> shell("plugin:list"));
    }

    /** Runs a command that restarts a part of the API, and waits until it serves again. */
    private static void restart(String command) throws Exception {
        shell(command);
        awaitPlugin();
    }

    private static void awaitPlugin() {
        UNDECLARED.forEach(path -> Await.until(path + " is served", () -> status("GET", path, root) == 200));
        Await.match("repoid", () -> get("version"));
    }

    private static String[] login(String user) throws Exception {
        var input = Files.writeString(directory.resolve("password"), PASSWORD + "\n")
                .toFile();
        node.program().run(input, "shell", "--home", node.home().toString(), "-c", "pveum:passwd " + user);
        api.login(user, PASSWORD);
        return api.headers;
    }

    /** Returns these headers and root's cookie, without the CSRF token. */
    private static String[] browser(String... headers) {
        return Stream.concat(Stream.of("Cookie", root[1]), Stream.of(headers)).toArray(String[]::new);
    }

    private static int status(String method, String path, String... headers) throws Exception {
        return api.file(method, path, headers).statusCode();
    }

    private static String get(String path) throws Exception {
        return api.call("GET", path, "").body();
    }

    private static String doctor() throws Exception {
        return node.shell("doctor").output();
    }

    private static String log() throws Exception {
        return Files.readString(node.home().resolve("log/quorate.log"));
    }

    private static String shell(String command) throws Exception {
        var result = node.shell(command);
        assertThat(result.exitCode()).as(command + ": " + result).isZero();
        return result.output();
    }
}
