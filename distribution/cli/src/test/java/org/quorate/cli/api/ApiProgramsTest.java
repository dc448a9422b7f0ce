package org.quorate.cli.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.access.operation.AclOperations;
import org.quorate.access.operation.FactorOperations;
import org.quorate.access.operation.PermissionOperations;
import org.quorate.access.operation.TokenOperations;
import org.quorate.access.operation.UserOperations;
import org.quorate.cli.tree.Catalog;
import org.quorate.inventory.command.PoolOperations;
import org.quorate.launcher.StartException;
import org.quorate.operations.declaration.Declarations;

class ApiProgramsTest {
    private static final String DOCUMENT = """
            {"paths": {
              "/access/users": {"get": {"description": "anyone", "parameters": [
                {"name": "full", "in": "query", "description": "all fields", "schema": {"type": "integer", "minimum": 0, "maximum": 1}}]},
                "post": {"requestBody": {"content": {"application/x-www-form-urlencoded": {"schema":
                  {"properties": {"userid": {"type": "string"}, "comment": {"type": "string"}}, "required": ["userid"]}}}}}},
              "/access/users/{userid}": {"get": {}, "put": {}, "delete": {}}}}
            """;

    private static final Catalog CATALOG = Catalog.of(Stream.of(
                    UserOperations.class,
                    TokenOperations.class,
                    FactorOperations.class,
                    PermissionOperations.class,
                    AclOperations.class,
                    PoolOperations.class)
            .flatMap(type -> Declarations.of(type).commands().stream())
            .map(command -> new Catalog.Entry(command.syntax(), "", ""))
            .toList());

    private final List<String> requests = new ArrayList<>();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private String data = "{}";

    private JsonObject send(Verb verb, List<String> path, Map<String, String> parameters) {
        boolean document = path.equals(List.of("openapi"));
        if (!document) {
            requests.add(verb.method() + " " + String.join("/", path) + " " + new TreeMap<>(parameters));
        }
        try (var reader = Json.createReader(new StringReader(document ? DOCUMENT : "{\"data\":" + data + "}"))) {
            return reader.readObject();
        }
    }

    private JsonObject command(String name, List<String> arguments, String input) {
        requests.add(name + " " + String.join(" ", arguments) + (input.isEmpty() ? "" : " < " + input));
        try (var reader =
                Json.createReader(new StringReader("{\"warnings\":[\"warning: no effect\"],\"data\":" + data + "}"))) {
            return reader.readObject();
        }
    }

    private String run(String line) throws StartException {
        var words = List.of(line.split(" "));
        var out = new ByteArrayOutputStream();
        var arguments = new Arguments(words.getFirst(), words.subList(1, words.size()));
        var printer = new PrintStream(out, true, UTF_8);
        if (words.getFirst().equals("pvesh")) {
            PveshProgram.run(Session.of(this::send, arguments, printer, _ -> "typed"));
        } else {
            new PveumProgram(arguments, printer, _ -> "typed")
                    .call(CATALOG, this::command, new PrintStream(err, true, UTF_8));
        }
        return out.toString(UTF_8);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            pvesh get /api2/json//access/users/ --full | GET access/users {full=1}
            pvesh --quiet set cluster/options -a -1 --b=-x --c=d=e | PUT cluster/options {a=-1, b=-x, c=d=e}
            pveum user add a@b@pve --password --group g | pveum:user add --password --groups=g -- a@b@pve < typed
            pveum aclmod / -user a@pve -role R | pveum:acl modify --users=a@pve --roles=R -- /
            pveum passwd a@pve | pveum:passwd -- a@pve < typed
            pveum pool delete a/b | pveum:pool delete -- a/b
            pveum user token remove a@pve t | pveum:user token delete -- a@pve t
            pveum user token permissions a@pve t | pveum:user token permissions -- a@pve t
            pveum user permissions --userid a@pve | pveum:user permissions -- a@pve
            pveum user tfa list | pveum:user tfa list --
            pveum user tfa delete a@pve --id x | pveum:user tfa delete --id=x -- a@pve
            """)
    void aCommandSendsItsRequest(String line, String request) throws StartException {
        run(line);
        assertThat(requests).containsExactly(request);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            pvesh get | PATH is missing
            pvesh put /x | unknown command put
            pvesh get /x y | unexpected y
            pvesh get /x --output-format xml | must be one of text
            pvesh get /x --a 1 --a 2 | --a is given twice
            pvesh ls /nothing | does not exist
            pveum user add a@pve --comment | --comment needs a value
            pveum user add a@pve --pass secret | give --password without a value
            pveum passwd a@pve secret | too many arguments
            pveum user token delete a@pve .. | TOKENID is missing or invalid
            pveum user token | valid commands are add, delete, list
            pveum user create x | unknown command create
            pveum acl delete / --delete 0 | unknown option --delete
            pveum user list --json --output-format yaml | --json contradicts
            pveum user tfa delete a@pve --ids x | unknown option --ids
            """)
    void aMistakeSendsNothing(String line, String message) {
        assertThatThrownBy(() -> run(line)).isInstanceOf(StartException.class).hasMessageContaining(message);
        assertThat(requests).isEmpty();
    }

    @Test
    void resultsArePrintedInEachFormat() throws StartException {
        data = "[{\"userid\":\"a@pve\",\"comment\":\"x\\ny\"},{\"userid\":\"no\",\"groups\":[\"1\"]}]";
        assertThat(run("pveum user list")).isEqualTo("""
                ┌────────┬─────────┬────────┐
                │ userid │ comment │ groups │
                ╞════════╪═════════╪════════╡
                │ a@pve  │ x\\ny    │        │
                ├────────┼─────────┼────────┤
                │ no     │         │ ["1"]  │
                └────────┴─────────┴────────┘
                """);
        assertThat(run("pveum user list --noborder --noheader 1")).isEqualTo("a@pve x\\ny\nno         [\"1\"]\n");
        assertThat(run("pveum --json user list")).isEqualTo(data + "\n");
        assertThat(run("pveum user list --output-format json")).isEqualTo(data + "\n");
        assertThat(run("pveum user list --output-format json-pretty")).startsWith("[\n    {\n");
        assertThat(run("pveum user list --output-format yaml")).isEqualTo("""
                ---
                - comment: "x\\ny"
                  userid: a@pve
                - groups:
                    - "1"
                  userid: "no"
                """);
        data = "null";
        assertThat(run("pvesh delete /x")).isEmpty();
    }

    @Test
    void lsAndUsageFollowTheOpenApiDocument() throws StartException {
        data = "[{\"userid\":\"a@pve\"}]";
        assertThat(run("pvesh ls /access")).isEqualTo("Dr-c-        users\n");
        assertThat(run("pvesh ls /access/users")).isEqualTo("-rw-d        a@pve\n");
        assertThat(run("pvesh usage /access/users")).isEqualTo("""
                USAGE: pvesh get /access/users [OPTIONS]
                USAGE: pvesh create /access/users --userid <string> [OPTIONS]
                """);
        assertThat(run("pvesh usage /access/users -v --command get"))
                .contains("--full <boolean>", "all fields")
                .doesNotContain("create");
    }

    @ParameterizedTest
    @CsvSource({"8006, 127.0.0.1", "0.0.0.0:1, 127.0.0.1", "[::]:1, [::1]", "fd00::1:1, [fd00::1]", "n1:1, n1"})
    void theClientConnectsWhereTheServerListens(String listen, String host) {
        assertThat(HttpsApi.host(listen)).isEqualTo(host);
    }

    @Test
    void theWarningsOfTheNodeGoToStandardError() throws StartException {
        data = "null";
        assertThat(run("pveum acl modify /vms --roles R")).isEmpty();
        assertThat(err.toString(UTF_8)).isEqualTo("pveum: warning: no effect\n");
    }
}
