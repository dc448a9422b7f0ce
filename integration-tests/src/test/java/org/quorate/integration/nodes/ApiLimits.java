package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Sends input beyond each documented limit of the REST API, and expects a short reply with a 4xx status. */
final class ApiLimits {
    private static final int MAX_REPLY_CHARS = 8000;

    private ApiLimits() {}

    /** The client must be logged in as root, and still is afterwards. */
    static void check(ApiClient api) throws IOException, InterruptedException {
        var login = api.headers;
        checkRoute(api, "access/groups");
        refused(413, "more than 1048576 bytes", api.call("POST", "access/groups", "a".repeat(1024 * 1024 + 1)));
        refused(400, "more than 1000 fields", api.call("POST", "access/groups", fields(130_000)));
        refused(400, "too many parts", api.call("POST", "cluster/ha/resources", "options=" + "a=%0A".repeat(21_000)));
        api.headers = new String[0];
        checkRoute(api, "access/ticket");
        refused(413, "more than 65536 bytes", api.call("POST", "access/ticket", "a".repeat(64 * 1024 + 1)));
        refused(414, "", api.call("GET", "version?" + "a".repeat(17_000), ""));
        refused(400, "cannot be decoded", api.call("GET", "access/ticket?a=%ff%fe", ""));
        api.headers = new String[] {"Cookie", "$Version=x"};
        refused(400, "Cookie header is malformed", api.call("GET", "version", ""));
        api.headers = new String[] {"X-Padding", "a".repeat(17_000)};
        refused(431, "", api.call("GET", "version", ""));
        api.headers = login;
    }

    private static void checkRoute(ApiClient api, String path) throws IOException, InterruptedException {
        refused(400, "more than 32 levels", api.call("POST", path, "{\"a\":" + "[".repeat(5000)));
        refused(400, "more than 100 characters", api.call("POST", path, "{\"a\":" + "9".repeat(5000) + "}"));
        refused(400, "exponent", api.call("POST", path, "{\"a\":1e99999999999}"));
        refused(400, "not a JSON object", api.call("POST", path, "{} {}"));
        refused(400, "more than 1000 fields", api.call("POST", path, "{\"a\":[" + "1,".repeat(1000) + "1]}"));
        refused(400, "more than 1000 fields", api.call("POST", path, fields(1001)));
        refused(400, "more than 1000 fields", api.call("POST", path + "?" + fields(1001), ""));
        refused(400, "more errors are not shown", api.call("POST", path, fields(1000)));
        refused(400, "aaa...", api.call("POST", path, "a".repeat(60_000)));
    }

    private static String fields(int count) {
        return IntStream.range(0, count).mapToObj(i -> "f" + i).collect(Collectors.joining("&"));
    }

    private static void refused(int status, String reason, HttpResponse<String> reply) {
        assertThat(reply.body().length()).as("length of the reply").isLessThan(MAX_REPLY_CHARS);
        assertThat(reply.body()).contains(reason);
        assertThat(reply.statusCode()).as(reply.body()).isEqualTo(status);
    }
}
