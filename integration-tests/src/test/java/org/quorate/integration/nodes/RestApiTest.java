package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** One node with its REST API, which a client finds by the cluster's own authority, and a machine that joins over it. */
@Tag("system")
class RestApiTest {
    private static final String NETWORK = "127.93.";

    private final Program program = Program.ofDistribution();
    private final List<Process> nodes = new ArrayList<>();
    private final List<ApiClient> clients = new ArrayList<>();

    @TempDir
    Path folder;

    @AfterEach
    void stop() {
        clients.forEach(ApiClient::close);
        nodes.forEach(Process::destroy);
        nodes.forEach(node -> node.onExit().join());
    }

    private String home(int node) {
        return folder.resolve("n" + node).toString();
    }

    private static String address(int node) {
        return NETWORK + ProcessHandle.current().pid() % 250 + "." + node;
    }

    private Program.Result ask(int node, String command) throws IOException, InterruptedException {
        return ShellCalls.run(Path.of(home(node)), command);
    }

    private Program.Result ask(String command) throws IOException, InterruptedException {
        return ask(1, command);
    }

    private String shell(int node, String command) throws IOException, InterruptedException {
        var result = ask(node, command);
        assertThat(result.exitCode()).as(result.toString()).isZero();
        return result.output().strip();
    }

    private String shell(String command) throws IOException, InterruptedException {
        return shell(1, command);
    }

    private void give(int node, String command, String input) throws IOException, InterruptedException {
        var file = Files.writeString(folder.resolve("input"), input).toFile();
        var result = program.run(file, "shell", "--home", home(node), "-c", command);
        assertThat(result.exitCode()).as(result.toString()).isZero();
    }

    private void give(String command, String input) throws IOException, InterruptedException {
        give(1, command, input);
    }

    private void start(int node, String... words) throws IOException {
        var all = new ArrayList<>(List.of("node", "--home", home(node), "--name", "n" + node));
        all.addAll(List.of(words));
        nodes.add(program.start(folder.resolve("output" + node), all.toArray(String[]::new)));
    }

    private void expect(int status, String part, HttpResponse<String> answer) {
        assertThat(answer.body()).as("status " + answer.statusCode()).contains(part);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
    }

    /** As root. */
    private ApiClient api(int node) throws IOException, InterruptedException, GeneralSecurityException {
        Await.until("n" + node + " listens", () -> ask(node, "rest:port").exitCode() == 0);
        var api =
                new ApiClient(address(node) + ":" + shell(node, "rest:port"), shell(node, "tree:cat pve-root-ca.pem"));
        clients.add(api);
        Await.until(
                "n" + node + " answers",
                () -> api.call("GET", "access/ticket", "").statusCode() == 200);
        give(node, "pveum:passwd root@pam", "a long secret\n");
        api.login("root@pam", "a long secret");
        return api;
    }

    private void awaitMember(int node) {
        Await.until("n" + node + " is a member", () -> {
            var state = ask(node, "node:state").output();
            return state.contains("alone=no") && state.contains("quorate=yes");
        });
    }

    /** A node that is in no cluster yet makes one when it is asked to. */
    private ApiClient startFirst() throws IOException, InterruptedException, GeneralSecurityException {
        start(1, "--rest", address(1) + ":0");
        Await.until("n1 has a certificate", () -> ask("rest:port").exitCode() == 0);
        // In a process that starts with a certificate, a stale security provider would break HTTPS after the cluster is
        // created.
        nodes.getFirst().destroy();
        nodes.removeFirst().waitFor();
        start(1, "--rest", address(1) + ":0");
        var alone = api(1);
        expect(424, "not in a cluster", alone.call("GET", "cluster/config/join", ""));
        expect(424, "not in a cluster", alone.call("POST", "cluster/config/leave", ""));
        expect(409, "not in a cluster", alone.call("POST", "cluster/config/token", ""));
        var target = "hostname=" + address(2) + "&fingerprint=00" + ":00".repeat(31);
        expect(400, "\"password\":\"is required", alone.call("POST", "cluster/config/join", target));
        expect(400, "cannot be combined", alone.call("POST", "cluster/config/join", target + "&password=p&token=t"));
        expect(200, "\"nodeid\":0", alone.call("GET", "cluster/status", ""));
        expect(200, "\"status\":\"online\"", alone.call("GET", "nodes", ""));
        expect(200, "\"status\":\"online\"", alone.call("GET", "nodes", ""));
        expect(400, "\"clustername\":", alone.call("POST", "cluster/config", "clustername=a%0Ab"));
        var task = alone.call("POST", "cluster/config", "clustername=rest&link0=" + address(1));
        expect(200, "{\"data\":\"UPID:n1:", task);
        awaitMember(1);
        var api = api(1);
        var name = task.body().replaceFirst(".*(UPID:[^\"]+).*", "$1");
        Await.until(
                "the task has ended well",
                () -> api.call("GET", "nodes/n1/tasks/" + name + "/status", "")
                        .body()
                        .contains("\"exitstatus\":\"OK\""));
        expect(200, "Cluster rest has one node", api.call("GET", "nodes/n1/tasks/" + name + "/log", ""));
        expect(200, name, api.call("GET", "cluster/tasks", ""));
        assertThat(shell("task:list")).contains(name, " OK");
        assertThat(shell("json (task:list)")).contains("\"upid\":\"" + name, "\"status\":\"OK\"");
        assertThat(shell("task:log " + name))
                .contains("Cluster rest has one node")
                .endsWith("TASK OK");
        return api;
    }

    /** The third machine is asked itself to join the first. */
    private void joinThird(ApiClient api) throws IOException, InterruptedException, GeneralSecurityException {
        start(3, "--rest", address(3) + ":0");
        var alone = api(3);
        var fingerprint =
                api.call("GET", "cluster/config/join", "").body().replaceFirst(".*?\"pve_fp\":\"([^\"]+)\".*", "$1");
        var task = alone.call(
                "POST",
                "cluster/config/join",
                "hostname=" + address(1) + ":" + shell("rest:port") + "&fingerprint=" + fingerprint
                        + "&password=a%20long%20secret&link0=" + address(3));
        expect(200, "UPID:n3:", task);
        awaitMember(3);
        Await.until(
                "all have votes",
                () -> api.call("GET", "cluster/quorum/explain", "").body().contains("\"present\":3"));
    }

    @Test
    @Timeout(240)
    void oneNodeCreatesAClusterAndAnswersAuthorizedCallers() throws Exception {
        var api = startFirst();
        var known = api.headers;
        api.headers = new String[0];
        expect(401, "no ticket", api.call("GET", "version", ""));
        expect(401, "authentication failure", api.call("POST", "access/ticket", "username=root@pam&password=wrong"));
        api.headers = known;
        expect(200, "\"repoid\":\"quorate\"", api.call("GET", "version", ""));
        expect(200, "\"repoid\":\"quorate\"", api.call("GET", "/version", ""));
        assertThat(shell("status:log"))
                .contains("root@pam", "GET version: 200")
                .contains(
                        "login refused; rhost=127.",
                        "logged in; rhost=127.",
                        " user=root@pam msg=authentication failure");
        expect(200, "cannot remove itself", api.call("GET", "cluster/config/nodes/n1/impact", ""));
        expect(404, "does not exist", api.call("GET", "cluster/config/nodes/n9/impact", ""));
        expect(400, "no QDevice", api.call("GET", "cluster/quorum/explain?without-device=1", ""));
        assertThat(shell("pvecm:apiver")).isEqualTo("1");
        assertThat(program.run("pvecm", "--home", home(1), "qdevice", "setup", "10.0.0.9;x")
                        .output())
                .contains("must be an address or a host name");
        assertThat(ask("pvecm:create again --link0 10.0.0.1").output()).contains("already exists");
        expect(200, "\"status\"", api.call("GET", "cluster/", ""));
        expect(
                200,
                "ticket",
                api.call("POST", "access/ticket?username=root&realm=pam&password=a%20long%20secret", "{}"));
        expect(200, "\"type\":\"pve\"", api.call("GET", "access/domains/pve", ""));
        expect(200, "\"quorate\":1", api.call("GET", "cluster/status", ""));
        explain(api);
        expect(200, "\"status\":\"online\"", api.call("GET", "nodes", ""));
        Await.until(
                "the node has measured itself",
                () -> api.call("GET", "nodes", "")
                        .body()
                        .matches(".*\"cpu\":[01]\\.[0-9]+,.*\"maxcpu\":[1-9].*\"uptime\":[0-9]+.*"));
        expect(200, "\"pve_fp\":\"", api.call("GET", "cluster/config/join", ""));
        expect(200, "\"/cluster/config/nodes/{node}\":{\"delete\":", api.call("GET", "openapi", ""));
        addResource(api);
        hearOfChanges(api);
        seeGuests(api);
        refuseWhatIsWrong(api);
        ApiLimits.check(api);
        refuseWhoMayNot(api);
        manageAccounts(api);
    }

    @Test
    @Timeout(240)
    void nodesJoinWithATokenOrAPasswordAndAreRemoved() throws Exception {
        var api = startFirst();
        var known = api.headers;

        var invitation = shell("pvecm:token").lines().toList().getLast().split(" ");
        var words = new ArrayList<>(List.of("pvecm", "--home", home(2)));
        words.addAll(Arrays.asList(invitation).subList(3, invitation.length));
        words.addAll(List.of("--name", "n2", "--link0", address(2)));
        refuseToJoin();
        var joined = program.run(words.toArray(String[]::new));
        assertThat(joined.exitCode()).as(joined.toString()).isZero();
        assertThat(shell("status:log")).contains("joining n2", "POST cluster/config/nodes/n2: 200");
        api.headers = new String[] {"Authorization", "QuorateJoinToken " + invitation[invitation.length - 1]};
        expect(401, "was used by n2", api.call("DELETE", "cluster/config/nodes/n1", ""));
        start(2, "--rest", address(2) + ":0");
        Await.until("n2 has come", () -> ask("pvecm:nodes").output().contains("n2"));
        expect(401, "was used by n2", api.call("PUT", "cluster/config/nodes/n2", ""));
        expect(409, "with a pending join", api.call("DELETE", "cluster/config/nodes/n2", ""));
        api.headers = known;
        Await.until(
                "both have votes",
                () -> api.call("GET", "cluster/quorum/explain", "").body().contains("\"required\":2"));
        Await.until(
                "n2 answers, though n1 is asked",
                () -> api.call("GET", "nodes/n2/status", "").body().contains("\"loadavg\""));
        expect(404, "node 'n3' does not exist", api.call("GET", "nodes/n3/status", ""));
        joinThird(api);
        expect(200, "null", api.call("DELETE", "cluster/config/nodes/n2", ""));
        Await.until("who was removed has ended", () -> !nodes.get(1).isAlive());
    }

    /** What is wrong here and there is told at once, and nothing is changed. The token comes over SSH, from the next process. */
    private void refuseToJoin() throws IOException, InterruptedException {
        var ssh = Files.createDirectories(folder.resolve("bin")).resolve("ssh");
        Files.writeString(
                ssh,
                "#!/bin/sh\n[ \"$*\" = 'root@there pvecm token' ] && exec %s pvecm --home %s token\n"
                        .formatted(program.path(), home(1)));
        Files.setPosixFilePermissions(ssh, PosixFilePermissions.fromString("rwx------"));
        var key = Files.createDirectories(folder.resolve("n2/etc")).resolve("authkey");
        Files.writeString(key, "of another cluster");
        var refused = new Program(Path.of("/usr/bin/env"))
                .run(
                        "PATH=" + ssh.getParent() + ":" + System.getenv("PATH"),
                        program.path().toString(),
                        "pvecm",
                        "--home",
                        home(2),
                        "add",
                        "there",
                        "--use_ssh",
                        "--name",
                        "n2",
                        "--link0",
                        address(2),
                        "--link1",
                        address(2),
                        "--nodeid",
                        "1");
        assertThat(refused.output())
                .contains("authkey already exists", "nodeid", "no link 1", "nothing was changed")
                .doesNotContain("not measured");
        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(shell("config:status")).doesNotContain("n2");
        Files.delete(key);
    }

    /** That of a bundle that comes and goes. */
    private void addResource(ApiClient api) throws IOException, InterruptedException {
        expect(404, "message", api.call("GET", "hello?name=Ann", ""));
        try (var jars = Files.newDirectoryStream(Path.of("examples/rest/target"), "org.quorate.example.rest-*.jar")) {
            var jar = jars.iterator().next();
            var deployed = folder.resolve("n1/deploy").resolve(jar.getFileName());
            Files.copy(jar, deployed);
            Await.until(
                    "its resource answers",
                    () -> api.call("GET", "hello?name=Ann", "").body().equals("{\"data\":\"Hello Ann\"}"));
            expect(400, "\"name\":\"must be a name\"", api.call("GET", "hello?name=1", ""));
            expect(200, "\"/hello\":{\"get\":", api.call("GET", "openapi", ""));
            var known = api.headers;
            api.headers = new String[0];
            expect(401, "no ticket", api.call("GET", "hello?name=Ann", ""));
            api.headers = known;
            Files.delete(deployed);
        }
        Await.until("it is gone", () -> api.call("GET", "hello?name=Ann", "").statusCode() == 404);
        assertThat(api.call("GET", "openapi", "").body())
                .contains("/access/ticket")
                .doesNotContain("/hello");
    }

    private void hearOfChanges(ApiClient api) throws IOException, InterruptedException {
        try (var events =
                api.call("GET", "cluster/events", "", BodyHandlers.ofLines()).body()) {
            var lines = events.iterator();
            assertThat(Stream.generate(lines::next).anyMatch("event: all"::equals))
                    .isTrue();
            give("tree:put notes", "new\n");
            assertThat(Stream.generate(lines::next).anyMatch("data: {\"path\":\"notes\"}"::equals))
                    .isTrue();
        }
    }

    private void seeGuests(ApiClient api) throws IOException, InterruptedException {
        Await.until(
                "the node has its folders",
                () -> ask("tree:ls nodes/n1/qemu-server").exitCode() == 0);
        give("tree:put nodes/n1/qemu-server/100.conf", "name: web\n");
        give("tree:put datacenter.cfg", "next-id: lower=99,upper=200\n");
        expect(200, "\"id\":\"qemu/100\"", api.call("GET", "cluster/resources?type=vm", ""));
        give("tree:put storage.cfg", "dir: local\n\tpath /srv\n\tcontent iso\n");
        expect(200, "\"id\":\"node/n1\"", api.call("GET", "cluster/resources", ""));
        expect(200, "\"name\":\"web\"", api.call("GET", "cluster/resources", ""));
        expect(200, "\"id\":\"storage/n1/local\"", api.call("GET", "cluster/resources?type=storage", ""));
        assertThat(ids(shell("json (inventory:list)")))
                .contains("qemu/100", "storage/n1/local", "node/n1")
                .isEqualTo(ids(api.call("GET", "cluster/resources", "").body()));
        assertThat(shell("inventory:list vm"))
                .containsPattern("qemu/100 +n1 +\\w+ +web")
                .doesNotContain("node/n1");
        expect(200, "{\"data\":\"99\"}", api.call("GET", "cluster/nextid", ""));
        expect(400, "VM 100 already exists", api.call("GET", "cluster/nextid?vmid=100", ""));
        expect(400, "must be vm, storage, node or sdn", api.call("GET", "cluster/resources?type=vms", ""));
    }

    private static List<String> ids(String json) {
        return Pattern.compile("\"id\":\"([^\"]+)\"")
                .matcher(json)
                .results()
                .map(id -> id.group(1))
                .toList();
    }

    /** Both print the same, but for the time of the last token. */
    private void explain(ApiClient api) throws IOException, InterruptedException {
        var answer = api.call("GET", "cluster/quorum/explain", "").body();
        var printed = program.run("pvecm", "--json", "--home", home(1), "explain")
                .output()
                .strip();
        assertThat(withoutTimes(answer)).isEqualTo(withoutTimes("{\"data\":" + printed + "}"));
        assertThat(answer)
                .startsWith("{\"data\":{\"quorate\":true,\"reason\":\"1 of 1 expected votes is present, 1 is needed")
                .contains(
                        "\"required\":1,\"present\":1,\"expected\":1,\"sources\":[{\"type\":\"node\",\"nodeid\":1,\"name\":\"n1\"")
                .contains("\"by\":\"the token of ring 1.", "\"event\":\"1.");
    }

    private static String withoutTimes(String json) {
        return json.replaceAll("\"time\":[0-9]{10}", "\"time\":0");
    }

    private void refuseWhoMayNot(ApiClient api) throws IOException, InterruptedException {
        var known = api.headers;
        give("tree:put user.cfg", """
                user:ann@pve:1:0:::::
                token:ann@pve!t:0:0::
                acl:1:/nodes:ann@pve:Administrator:
                """);
        give("tree:put priv/token.cfg", "ann@pve!t 5e1c\n");
        api.headers = new String[] {"Authorization", "PVEAPIToken=ann@pve!t=5e1d"};
        expect(401, "invalid token", api.call("GET", "version", ""));
        api.headers = new String[] {"Authorization", "PVEAPIToken=ann@pve!t=5e1c"};
        expect(200, "\"quorate\":\"0.", api.call("GET", "version", ""));
        expect(403, "Sys.Audit on /", api.call("GET", "cluster/status", ""));
        expect(403, "only root@pam", api.call("DELETE", "cluster/config/nodes/n1", ""));
        assertThat(shell("status:log"))
                .contains("login refused; rhost=127.0.0.1 user=ann@pve!t msg=invalid token")
                .contains("GET version: 200", "GET cluster/status: 403", "DELETE cluster/config/nodes/n1: 403")
                .doesNotContain("5e1");
        api.headers = known;
    }

    private void manageAccounts(ApiClient api) throws IOException, InterruptedException {
        expect(200, "null", api.call("POST", "access/groups", "groupid=ops&comment=on%20call"));
        expect(200, "null", api.call("POST", "access/users", "userid=joe@pve&password=secret5&groups=ops"));
        expect(400, "group none does not exist", api.call("PUT", "access/users/joe@pve", "groups=none"));
        expect(400, "already exists", api.call("POST", "access/users", "userid=joe@pve"));
        expect(200, "null", api.call("PUT", "access/acl", "path=/&groups=ops&roles=PVEAuditor,PVEUserAdmin"));
        expect(200, "\"ugid\":\"ops\"", api.call("GET", "access/acl", ""));
        expect(200, "\"realm\":\"pve\"", api.call("GET", "access/domains", ""));

        var root = api.headers;
        api.headers = new String[0];
        api.login("joe@pve", "secret5");
        expect(200, "\"quorate\":1", api.call("GET", "cluster/status", ""));
        expect(403, "User.Modify", api.call("PUT", "access/password", "userid=root@pam&password=secret6"));
        expect(403, "Permissions.Modify", api.call("PUT", "access/acl", "path=/&users=joe@pve&roles=Administrator"));
        expect(
                200,
                "null",
                api.call("PUT", "access/password", "userid=joe@pve&password=secret6&confirmation-password=secret5"));
        var made = api.call("POST", "access/users/joe@pve/token/watch", "privsep=0")
                .body();
        var secret = made.replaceFirst("(?s).*\"value\":\"([^\"]+)\".*", "$1");
        api.headers = new String[] {"Authorization", "PVEAPIToken=joe@pve!watch=" + secret};
        expect(200, "\"quorate\":1", api.call("GET", "cluster/status", ""));
        expect(403, "a token cannot", api.call("PUT", "access/password", "userid=joe@pve&password=secret7"));

        api.headers = root;
        expect(400, "userid", api.call("POST", "access/users", "userid=%E2%80%83root@pam&enable=0"));
        expect(200, "null", api.call("DELETE", "access/users/joe@pve", ""));
        expect(200, "null", api.call("PUT", "cluster/options", "keyboard=de&delete=next-id"));
        expect(200, "\"keyboard\":\"de\"}}", api.call("GET", "cluster/options", ""));
        sendsTheOptionsBack(api);
        expect(409, "already belongs to the cluster rest", api.call("POST", "cluster/config", "clustername=other"));
        configureServices(api);
        assertThat(shell("status:log"))
                .contains("joe@pve", "PUT access/password: 200")
                .doesNotContain("secret");
        expect(200, "null", api.call("POST", "cluster/metrics/server/m", "type=graphite&server=127.0.0.1&disable=1"));
        expect(409, "another digest", api.call("DELETE", "cluster/metrics/server/m", "digest=00"));
        expect(200, "null", api.call("DELETE", "cluster/metrics/server/m", ""));
    }

    private void sendsTheOptionsBack(ApiClient api) throws IOException, InterruptedException {
        var form = "console=novnc&migration=secure,network=192.0.2.0/24&registered-tags=a&registered-tags=b";
        expect(200, "null", api.call("PUT", "cluster/options", form));
        var reply = api.call("GET", "cluster/options", "").body();
        assertThat(reply).contains("\"console\":\"novnc\"", "\"registered-tags\":[\"a\",\"b\"]");
        expect(
                200,
                "null",
                api.call("PUT", "cluster/options", reply.substring("{\"data\":".length(), reply.length() - 1)));
        expect(200, "null", api.call("PUT", "cluster/options", "migration=type&migration=network"));
        expect(200, reply, api.call("GET", "cluster/options", ""));
        expect(200, "null", api.call("PUT", "cluster/options", "delete=console,migration,registered-tags"));
    }

    private void configureServices(ApiClient api) throws IOException, InterruptedException {
        var agent = "options=agent%3Dno:Such%0Aport%3D80";
        expect(200, "null", api.call("POST", "cluster/ha/resources", "sid=ocf:web&state=stopped&" + agent));
        expect(409, "already exists", api.call("POST", "cluster/ha/resources", "sid=ocf:web"));
        expect(400, "'started'", api.call("PUT", "cluster/ha/resources/ocf:web", "state=on"));
        expect(200, "null", api.call("PUT", "cluster/ha/resources/ocf:web", "max_restart=2&delete=port"));
        expect(
                200,
                "\"max_restart\":2,\"sid\":\"ocf:web\",\"state\":\"stopped\",\"type\":\"ocf\"}",
                api.call("GET", "cluster/ha/resources/ocf:web", ""));
        Await.until(
                "it is known",
                () -> api.call("GET", "cluster/ha/status/current", "")
                        .body()
                        .contains("\"status\":\"ocf:web (stopped)\""));
        expect(409, "ocf:web cannot go to n1", api.call("POST", "cluster/ha/resources/ocf:web/relocate", "node=n1"));
        expect(200, "null", api.call("DELETE", "cluster/ha/resources/ocf:web", ""));
        expect(404, "no such resource", api.call("GET", "cluster/ha/resources/ocf:web", ""));
        expect(200, "null", api.call("POST", "cluster/ha/groups", "group=first&nodes=n1:2&restricted=1"));
        expect(200, "null", api.call("POST", "cluster/ha/resources", "sid=vm:100&type=vm&state=ignored"));
        var rule = "rule=home&type=node-affinity&resources=vm:100&comment=a:b&strict=1&nodes=";
        expect(409, "n9 is not a node", api.call("POST", "cluster/ha/rules", rule + "n9"));
        expect(200, "null", api.call("POST", "cluster/ha/rules", rule + "n1"));
        expect(200, "\"comment\":\"a:b\"", api.call("GET", "cluster/ha/rules?resource=vm:100", ""));
        expect(409, "modified configuration", api.call("PUT", "cluster/ha/groups/first", "nofailback=1&digest=0"));
        expect(200, "\"restricted\":1", api.call("GET", "cluster/ha/groups/first", ""));
        expect(200, "null", api.call("DELETE", "cluster/ha/resources/100?purge=1", ""));
        expect(404, "no such ha rule", api.call("GET", "cluster/ha/rules/home", ""));
        expect(200, "\"nodes\"", api.call("GET", "cluster/links", ""));
        expect(200, "[]", api.call("GET", "cluster/fence/devices", ""));
    }

    private void refuseWhatIsWrong(ApiClient api) throws IOException, InterruptedException {
        var wrong = api.call("POST", "cluster/config/nodes/n-", "{\"votes\":\"x\",\"link0\":\"a b\",\"linkk\":1}");
        expect(400, "Parameter verification failed.", wrong);
        assertThat(wrong.body()).contains("\"node\":", "\"votes\":", "\"link0\":", "\"linkk\":");
        expect(404, "message", api.call("GET", "nothing", ""));
        expect(400, "not a JSON object", api.call("POST", "cluster/config/nodes/n2", "{"));
        expect(404, "its nodes are n1", api.call("DELETE", "cluster/config/nodes/n9", ""));
        var known = api.headers;
        api.headers = Arrays.copyOf(known, 2);
        expect(401, "csrf", api.call("DELETE", "cluster/config/nodes/n2", ""));
        api.headers = new String[] {"Authorization", "QuorateJoinToken 0"};
        expect(401, "token is unknown", api.call("POST", "cluster/config/nodes/n2", "link0=" + address(2)));
        expect(401, "no ticket", api.call("GET", "cluster/config", ""));
        api.headers = known;
    }
}
