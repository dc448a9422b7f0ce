package org.quorate.integration.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.Json;
import java.io.IOException;
import java.io.StringReader;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks every role against every route of the REST API on a cluster of one node. The table is {@code rights.txt}. */
@Timeout(240)
@Tag("system")
class RightsTest {
    private static final int NETWORK = 114;
    private static final String HASH = "$5$abcdefgh$AVKsPBNtNFkXXKvvkrPMobKUZbm0i7P2XfVbwGW9BS/";
    private static final String CONFIRM = "confirmation-password=secret5";
    private static final String ANONYMOUS = "anonymous";

    /** The table's callers, in the realm {@code pve}. */
    private static final List<String> CALLERS = List.of(
            "plain", "barred", "auditor", "sys", "staff", "users", "pveadmin", "modify", "vms", "node", "admin");

    private static final List<String> OTHERS =
            List.of("joe", "boss", "deputy", "retired", "rising", "two", "self", "viewer");

    private static final String ACCOUNTS = """
            user:otp@pve:1:0:::::x:
            user:old@pve:1:0:::::GEZDGNBVGY3TQOJQ:
            user:unix@pam:1:0::::::
            user:dir@corp:1:0::::::
            token:admin@pve!bare:0:1::
            token:admin@pve!users:0:1::
            token:admin@pve!full:0:0::
            token:viewer@pve!watch:0:0::
            group:staff:joe@pve,otp@pve,rising@pve,two@pve,retired@pve::
            group:others:two@pve::
            group:viewers:barred@pve::
            group:admins:boss@pve,retired@pve::
            group:deputies:deputy@pve::
            role:Modifier:Sys.Modify:
            role:Guests:VM.Allocate,VM.Audit:
            role:Lister:VM.Audit:
            acl:1:/:auditor@pve,viewer@pve,@viewers:PVEAuditor:
            acl:1:/:barred@pve:NoAccess:
            acl:1:/:sys@pve:PVESysAdmin:
            acl:1:/:users@pve,self@pve,admin@pve!users:PVEUserAdmin:
            acl:1:/access/groups/staff:staff@pve:PVEUserAdmin:
            acl:1:/access/realm/pve:staff@pve:PVEUserAdmin:
            acl:1:/:pveadmin@pve:PVEAdmin:
            acl:1:/:modify@pve:Modifier:
            acl:1:/vms/100:vms@pve:Guests:
            acl:0:/vms/101:vms@pve:Guests:
            acl:1:/nodes/n1:node@pve:Administrator:
            acl:1:/:admin@pve,left@pve,@admins,@deputies:Administrator:
            """;

    private static final Map<String, String[]> CREDENTIALS = new LinkedHashMap<>();

    @TempDir
    static Path directory;

    private static BareMachines machines;
    private static ApiClient api;

    private record Row(String method, String path, String form, Set<String> admitted) {
        static Row of(String line) {
            var cells = line.split("\\s*\\|\\s*", -1);
            var request = cells[0].split(" ", -1);
            return new Row(request[0], request[1], cells[1].replace("{confirm}", CONFIRM), Set.of(cells[2].split(" ")));
        }

        boolean admits(String caller) {
            return caller.equals("root")
                    || admitted.contains(caller)
                    || admitted.contains("world")
                    || admitted.contains("*") && !caller.equals(ANONYMOUS);
        }
    }

    @BeforeAll
    @Timeout(240)
    static void start() throws Exception {
        machines = new BareMachines(directory, NETWORK);
        var address = machines.address(0, 1);
        machines.done(1, "create", "rights", "--name", "n1", "--link0", address);
        machines.start(1, "--rest", address + ":0");
        Await.until(
                "the API listens", () -> machines.shell(1, "rest:port").strip().matches("[0-9]+"));
        api = new ApiClient(
                address + ":" + machines.shell(1, "rest:port").strip(), machines.shell(1, "tree:cat pve-root-ca.pem"));
        var users = new StringBuilder(ACCOUNTS);
        var passwords = new StringBuilder("root@pam:" + HASH + ":\notp:" + HASH + ":\n");
        Stream.concat(CALLERS.stream(), OTHERS.stream()).forEach(name -> {
            users.append("user:" + name + "@pve:1:0::::::\n");
            passwords.append(name + ":" + HASH + ":\n");
        });
        put("user.cfg", users.toString());
        put("priv/shadow.cfg", passwords.toString());
        put("priv/token.cfg", "admin@pve!bare s\nadmin@pve!users s\nadmin@pve!full s\nviewer@pve!watch s\n");
        put("domains.cfg", "ldap: corp\n\tserver1 127.0.0.1\n\tpassword hidden\n\ttfa type=yubico,id=1,key=hidden\n");
        Await.until(
                "the API responds", () -> api.call("GET", "access/ticket", "").statusCode() == 200);
        CREDENTIALS.put(ANONYMOUS, new String[0]);
        CREDENTIALS.put("bare token", token("admin@pve!bare"));
        for (var name : CALLERS) {
            CREDENTIALS.put(name, login(name + "@pve"));
        }
        CREDENTIALS.put("root", login("root@pam"));
    }

    @AfterAll
    static void stop() {
        if (api != null) {
            api.close();
        }
        machines.close();
    }

    private static void put(String path, String text) throws IOException, InterruptedException {
        var input = Files.writeString(directory.resolve("input"), text).toFile();
        var result = Program.ofDistribution()
                .run(input, "shell", "--home", machines.home(1).toString(), "-c", "tree:put " + path);
        assertThat(result.exitCode()).as(result.toString()).isZero();
    }

    private static String[] login(String user) throws IOException, InterruptedException {
        api.login(user, "secret5");
        return api.headers;
    }

    private static String[] token(String id) {
        return new String[] {"Authorization", "PVEAPIToken=" + id + "=s"};
    }

    private static String[] as(String caller) {
        return Objects.requireNonNull(CREDENTIALS.get(caller));
    }

    private static HttpResponse<String> call(String[] credentials, String request, String form)
            throws IOException, InterruptedException {
        api.headers = credentials;
        var words = request.split(" ", -1);
        return api.call(words[0], words[1], form);
    }

    private static String expect(int status, String[] credentials, String request, String form)
            throws IOException, InterruptedException {
        var response = call(credentials, request, form);
        assertThat(response.statusCode())
                .as("%s %s: %s", request, form, response.body())
                .isEqualTo(status);
        return response.body();
    }

    private static List<Row> table() throws IOException {
        try (var in = Objects.requireNonNull(RightsTest.class.getResourceAsStream("rights.txt"))) {
            return new String(in.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(Row::of)
                    .toList();
        }
    }

    @Test
    void eachRoleReachesExactlyItsRoutes() throws Exception {
        var wrong = new ArrayList<String>();
        for (var row : table()) {
            for (var caller : CREDENTIALS.keySet().stream()
                    .sorted(Comparator.comparing(row::admits))
                    .toList()) {
                var response = call(as(caller), row.method() + " " + row.path(), row.form());
                var expected =
                        row.admits(caller) ? Set.of(200, 400, 404, 409) : Set.of(caller.equals(ANONYMOUS) ? 401 : 403);
                if (!expected.contains(response.statusCode())) {
                    wrong.add("%s: %s %s %s: %d %s\n"
                            .formatted(
                                    caller,
                                    row.method(),
                                    row.path(),
                                    row.form(),
                                    response.statusCode(),
                                    response.body()));
                }
            }
        }
        assertThat(wrong).isEmpty();
    }

    @Test
    void theTableHasEveryRoute() throws Exception {
        var rows = table();
        try (var reader = Json.createReader(new StringReader(expect(200, as("root"), "GET openapi", "")))) {
            var paths = reader.readObject().getJsonObject("paths");
            assertThat(paths).isNotEmpty();
            paths.forEach((path, methods) -> methods.asJsonObject()
                    .keySet()
                    .forEach(method -> assertThat(rows)
                            .as("add %s %s to rights.txt", method, path)
                            .anyMatch(row -> row.method().equals(method.toUpperCase(Locale.ROOT))
                                    && ("/" + row.path())
                                            .matches(path.replaceAll("\\{[^}]+}", "[^/]+") + "(\\?.*)?"))));
        }
    }

    @Test
    void aUserAdministratorCannotPromoteItself() throws Exception {
        var self = login("self@pve");
        for (var group : List.of("admins", "viewers")) {
            assertThat(expect(403, self, "PUT access/users/self@pve", "groups=" + group))
                    .contains("self@pve would gain");
        }
        expect(403, self, "GET cluster/status", "");
    }

    @Test
    void aPasswordChangeNeedsTheCallersPasswordAndALocalRealm() throws Exception {
        var change = "userid=plain@pve&password=secret5";
        var ticket = as("plain")[1].substring("PVEAuthCookie=".length()).replace("+", "%2B");
        expect(400, as("plain"), "PUT access/password", change);
        expect(400, as("plain"), "PUT access/password", change + "&confirmation-password=" + ticket);
        expect(403, as("plain"), "PUT access/password", change + "&confirmation-password=wrong");
        expect(403, token("admin@pve!full"), "PUT access/password", change + "&" + CONFIRM);
        expect(200, as("plain"), "PUT access/password", change + "&" + CONFIRM);
        expect(400, as("root"), "PUT access/password", "userid=dir@corp&password=secret5");
        expect(400, as("root"), "POST access/users", "userid=dir2@corp&password=secret5");
        expect(404, as("root"), "GET access/users/dir2@corp", "");
    }

    @Test
    void aTokenCannotWidenItself() throws Exception {
        var limited = token("admin@pve!users");
        expect(403, limited, "PUT access/users/admin@pve/token/users", "privsep=0");
        expect(403, limited, "POST access/users/admin@pve/token/wide", "privsep=0");
        expect(403, token("admin@pve!full"), "PUT access/users/admin@pve/token/full", "expire=0");
        expect(200, token("admin@pve!full"), "POST access/users/admin@pve/token/sibling", "");
        expect(200, limited, "POST access/users/joe@pve/token/managed", "");
        expect(200, as("plain"), "POST access/users/plain@pve/token/own", "privsep=0");
    }

    @Test
    void responsesHoldNoSecretsAndListsAreFiltered() throws Exception {
        assertThat(expect(200, as("auditor"), "GET access/users?full=1", ""))
                .contains("old@pve")
                .doesNotContain("GEZD");
        assertThat(expect(200, as("auditor"), "GET access/domains/corp", ""))
                .contains("yubico")
                .doesNotContain("hidden");
        assertThat(expect(200, as("staff"), "GET access/users", ""))
                .contains("staff@pve", "joe@pve")
                .doesNotContain("plain@pve");
        assertThat(expect(200, as("staff"), "GET access/groups", ""))
                .contains("staff")
                .doesNotContain("admins");
        expect(200, as("users"), "PUT access/users/old@pve", "keys=x");
        assertThat(machines.shell(1, "tree:cat user.cfg")).contains("GEZD");
    }

    @Test
    void anEventStreamHidesPrivateNamesAndEndsWithItsCaller() throws Exception {
        api.headers = token("viewer@pve!watch");
        try (var events =
                api.call("GET", "cluster/events", "", BodyHandlers.ofLines()).body()) {
            expect(200, as("root"), "PUT access/password", "userid=viewer@pve&password=secret5");
            var lines = events.iterator();
            assertThat(Stream.generate(lines::next)
                            .filter(line -> line.contains("priv"))
                            .findFirst())
                    .hasValue("data: {\"path\":\"priv\"}");
            expect(200, as("root"), "DELETE access/users/viewer@pve/token/watch", "");
            lines.forEachRemaining(line -> assertThat(line).doesNotContain("priv/"));
        }
        login("viewer@pve");
        try (var events =
                api.call("GET", "cluster/events", "", BodyHandlers.ofLines()).body()) {
            expect(200, as("root"), "PUT access/users/viewer@pve", "enable=0");
            assertThat(events).as("read to its end").isNotEmpty();
        }
    }

    private static String[] joinToken() throws IOException, InterruptedException {
        var words = machines.done(1, "token").strip().split(" ", -1);
        return new String[] {"Authorization", "QuorateJoinToken " + words[words.length - 1]};
    }

    @Test
    void aJoinTokenWorksOnceAndANewOneCompletesAnInterruptedJoin() throws Exception {
        var link = "link0=" + machines.address(0, 2);
        var first = joinToken();
        expect(401, first, "PUT cluster/config/nodes/n1", "");
        expect(401, first, "DELETE cluster/config/nodes/n1", "");
        assertThat(expect(400, first, "POST cluster/config/nodes/n1", link)).doesNotContain("corosync_authkey");
        expect(401, first, "PUT cluster/config/nodes/n1", "");
        assertThat(expect(200, first, "POST cluster/config/nodes/n2", link)).contains("corosync_authkey");
        expect(401, first, "POST cluster/config/nodes/n2", link);

        var second = joinToken();
        expect(200, second, "POST cluster/config/nodes/n2", link);
        expect(401, first, "PUT cluster/config/nodes/n2", "");
        expect(401, first, "DELETE cluster/config/nodes/n2", "");
        expect(200, second, "PUT cluster/config/nodes/n2", "");
        expect(401, second, "PUT cluster/config/nodes/n2", "");
        expect(200, second, "DELETE cluster/config/nodes/n2", "");
        expect(401, second, "POST cluster/config/nodes/n2", link);
    }
}
