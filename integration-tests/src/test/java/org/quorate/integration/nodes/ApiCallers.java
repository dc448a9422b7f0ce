package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.io.StringReader;
import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.integration.nodes.DeclaredRoute.Grant;

/** Sends requests as {@code root@pam}, or as users that it creates with exactly the given privileges. */
final class ApiCallers {
    static final String PASSWORD = "secret5";

    final List<String> root;
    final List<String> token;

    private final ApiClient api;
    private final Set<String> privileges;
    private final Map<Set<Grant>, List<String>> users = new HashMap<>();
    private int roles;

    /** The status and the body of a response. */
    record Answer(int status, JsonObject body) {
        JsonValue data() {
            return body.getOrDefault("data", JsonValue.NULL);
        }

        boolean isDenied() {
            return status == 401 || status == 403;
        }
    }

    ApiCallers(ApiClient api) throws IOException, InterruptedException {
        this.api = api;
        root = login("root@pam");
        privileges =
                succeed("GET /access/roles/Administrator", "").asJsonObject().keySet();
        var secret = succeed("POST /access/users/root@pam/token/all", "privsep=0&root-access=1")
                .asJsonObject()
                .getString("value");
        token = List.of("Authorization", "PVEAPIToken=root@pam!all=" + secret);
    }

    Answer send(List<String> headers, String request, String form) throws IOException, InterruptedException {
        var words = request.split(" /", 2);
        api.headers = headers.toArray(String[]::new);
        HttpResponse<String> response;
        if (words[0].matches("GET|DELETE")) {
            response = api.call(words[0], words[1] + "?" + form, "");
        } else if (request.endsWith("/upload")) {
            response = api.upload(words[1] + "?" + form, new byte[1]);
        } else {
            response = api.call(words[0], words[1], form);
        }
        return new Answer(response.statusCode(), parse(response.body()));
    }

    JsonValue succeed(String request, String form) throws IOException, InterruptedException {
        var answer = send(root, request, form);
        assertThat(answer.status()).as("%s %s: %s", request, form, answer).isEqualTo(200);
        return answer.data();
    }

    /** Returns the headers of a user with these grants. */
    List<String> with(Set<Grant> grants) throws IOException, InterruptedException {
        var headers = users.get(grants);
        if (headers == null) {
            var user = "caller" + users.size() + "@pve";
            succeed("POST /access/users", "userid=" + user + "&password=" + PASSWORD);
            var byPath = grants.stream()
                    .collect(Collectors.groupingBy(
                            Grant::path, Collectors.mapping(Grant::privilege, Collectors.joining(","))));
            for (var entry : byPath.entrySet()) {
                var role = "Role" + roles++;
                succeed("POST /access/roles", "roleid=" + role + "&privs=" + entry.getValue());
                succeed("PUT /access/acl", "path=" + entry.getKey() + "&roles=" + role + "&users=" + user);
            }
            headers = login(user);
            users.put(grants, headers);
        }
        return headers;
    }

    /** Returns the headers of a user who has all other privileges everywhere. */
    List<String> without(Set<Grant> grants) throws IOException, InterruptedException {
        return with(privileges.stream()
                .filter(privilege -> grants.stream().map(Grant::privilege).noneMatch(privilege::equals))
                .map(privilege -> new Grant("/", privilege))
                .collect(Collectors.toSet()));
    }

    private List<String> login(String user) throws IOException, InterruptedException {
        api.login(user, PASSWORD);
        return List.of(api.headers);
    }

    static JsonObject parse(String text) {
        try (var reader = Json.createReader(new StringReader(text))) {
            return reader.readObject();
        }
    }
}
