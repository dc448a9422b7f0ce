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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.launcher.StartException;

class ApiProgramsTest {
    private static final String DOCUMENT = """
            {"paths": {
              "/access/users": {"get": {"description": "anyone", "parameters": [
                {"name": "full", "in": "query", "description": "all fields", "schema": {"type": "integer", "minimum": 0, "maximum": 1}}]},
                "post": {"requestBody": {"content": {"application/x-www-form-urlencoded": {"schema":
                  {"properties": {"userid": {"type": "string"}, "comment": {"type": "string"}}, "required": ["userid"]}}}}}},
              "/access/users/{userid}": {"get": {}, "put": {}, "delete": {}}}}
            """;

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

    private String run(String line) throws StartException {
        var words = List.of(line.split(" "));
        var out = new ByteArrayOutputStream();
        var session = Session.of(
                this::send,
                new Arguments(words.getFirst(), words.subList(1, words.size())),
                new PrintStream(out, true, UTF_8),
                _ -> "typed");
        if (words.getFirst().equals("pvesh")) {
            PveshProgram.run(session);
        } else {
            PveumProgram.run(session, new PrintStream(err, true, UTF_8));
        }
        return out.toString(UTF_8);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            pvesh get /api2/json//access/users/ --full | GET access/users {full=1}
            pvesh --quiet set cluster/options -a -1 --b=-x --c=d=e | PUT cluster/options {a=-1, b=-x, c=d=e}
            pveum user add a@b@pve --password --group g | POST access/users {groups=g, password=typed, userid=a@b@pve}
            pveum aclmod / -user a@pve -role R | PUT access/acl {path=/, roles=R, users=a@pve}
            pveum passwd a@pve | PUT access/password {password=typed, userid=a@pve}
            pveum pool delete a/b | DELETE pools {poolid=a/b}
            pveum user token remove a@pve t | DELETE access/users/a@pve/token/t {}
            pveum user token permissions a@pve t | GET access/permissions {userid=a@pve!t}
            pveum user tfa list | GET access/tfa {}
            pveum user tfa delete a@pve --id x | DELETE access/tfa/a@pve/x {}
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
            pveum user token | valid commands are list, add
            pveum user create x | unknown command create
            pveum acl delete / --delete 0 | set by the command itself
            pveum user tfa delete a@pve --ids x | unknown option --ids
            """)
    void aMistakeSendsNothing(String line, String message) {
        assertThatThrownBy(() -> run(line)).isInstanceOf(StartException.class).hasMessageContaining(message);
        assertThat(requests).isEmpty();
    }

    @Test
    void withoutAnIdAllFactorsAreDeleted() throws StartException {
        data = "[{\"id\":\"a\"},{\"id\":\"recovery\"}]";
        run("pveum user tfa delete a@pve");
        assertThat(requests)
                .containsExactly(
                        "GET access/tfa/a@pve {}",
                        "DELETE access/tfa/a@pve/a {}",
                        "DELETE access/tfa/a@pve/recovery {}");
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
    void aRevocationReadsTheAclFirst() throws StartException {
        run("pveum acl delete /vms --roles R --groups g");
        assertThat(requests)
                .containsExactly("GET access/acl {}", "PUT access/acl {delete=1, groups=g, path=/vms, roles=R}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            modify /vm/100 --roles R --users a@pve | path /vm/100 matches nothing built in; did you mean vms?
            modify /vms/100/ --roles R --users a@pve |
            modify /backup --roles R --users a@pve |
            modify /vms --roles R | nothing was changed; give --users, --groups or --tokens
            delete /storage --roles R --groups g | group g has no ACL entry with role R on /storage, so it was not revoked; see 'pveum acl list'
            delete /vms --roles R,S --groups g | group g has no ACL entry with role S on /vms, so it was not revoked; see 'pveum acl list'
            delete //vms/ --role R --group g |
            """)
    void anAclChangeWithoutEffectSucceedsWithAWarning(String line, String warning) throws StartException {
        data = "[{\"path\":\"/vms\",\"type\":\"group\",\"ugid\":\"g\",\"roleid\":\"R\"}]";
        run("pveum acl " + line);
        assertThat(requests.getLast()).startsWith("PUT access/acl");
        assertThat(err.toString(UTF_8)).isEqualTo(warning == null ? "" : "pveum: warning: " + warning + "\n");
    }
}
