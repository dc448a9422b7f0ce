package org.quorate.integration.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.net.URLEncoder;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.integration.nodes.ApiCallers.Answer;
import org.quorate.integration.nodes.DeclaredRoute.Grant;

/** Calls one route, and compares its parameters, result and privileges with its declaration. */
final class RouteConformance {
    private static final Pattern VARIABLE = Pattern.compile("\\{([^}]+)}");

    private final ApiCallers callers;
    private final ConformancePlan plan;
    private final DeclaredRoute route;
    private final Map<String, String> values;
    private final Map<String, String> required;
    private final Set<String> problems = new TreeSet<>();

    RouteConformance(ApiCallers callers, ConformancePlan plan, DeclaredRoute route) {
        this.callers = callers;
        this.plan = plan;
        this.route = route;
        values = plan.pairs("value", route);
        required = plan.pairs("call", route);
        values.putAll(required);
        route.required().forEach(name -> required.put(name, value(name)));
    }

    /** Returns the differences that the plan does not list, and the listed ones that no longer exist. */
    Set<String> differences() throws IOException, InterruptedException {
        checkDenials();
        var answer = callWithDefaults();
        if (answer.status() == 200) {
            route.checkResult(answer.data(), problems::add);
            awaitTask(answer.data());
        } else {
            problems.add("refused: " + answer);
            if (!send(callers.root, Map.of("undeclared", "1")).toString().contains("undeclared")) {
                problems.add("the refusal precedes the check of the parameters");
            }
        }
        for (var expected : plan.texts("expect", route)) {
            if (!problems.removeIf(Pattern.compile(expected).asPredicate())) {
                problems.add("conformance.txt expects a difference that does not exist");
            }
        }
        return problems;
    }

    private void checkDenials() throws IOException, InterruptedException {
        if (!route.audience().equals("world") && send(List.of(), Map.of()).status() != 401) {
            problems.add("admits an anonymous caller");
        }
        if (!route.allowsTokens()
                && !route.audience().equals("world")
                && !send(callers.token, Map.of()).isDenied()) {
            problems.add("admits a token");
        }
        for (var grants : route.necessary()) {
            if (send(callers.without(grants), Map.of()).status() != 403) {
                problems.add("admits a caller without " + grants);
            }
        }
    }

    /** A change can be made only once, so its caller has all the alternative privileges together. */
    private Answer callWithDefaults() throws IOException, InterruptedException {
        if (route.audience().equals("root@pam") || route.checksMore()) {
            return sendDefaults(callers.root);
        }
        if (route.method().equals("GET")) {
            for (var grants : route.sufficient()) {
                checkAdmits(grants);
            }
            return sendDefaults(callers.root);
        }
        var grants = DeclaredRoute.union(route.sufficient());
        var answer = sendDefaults(caller(grants));
        if (answer.isDenied()) { // Some parameters need further privileges.
            answer = sendDefaults(callers.root);
            awaitTask(answer.data());
            checkAdmits(grants);
        }
        return answer;
    }

    private void checkAdmits(Set<Grant> grants) throws IOException, InterruptedException {
        var answer = send(caller(grants), Map.of());
        if (answer.isDenied()) {
            problems.add("denies a caller with " + grants + ": " + answer);
        }
        awaitTask(answer.data());
    }

    private List<String> caller(Set<Grant> grants) throws IOException, InterruptedException {
        return route.audience().equals("world")
                ? List.of()
                : callers.with(grants.stream()
                        .map(grant -> new Grant(fill(grant.path(), UnaryOperator.identity()), grant.privilege()))
                        .collect(Collectors.toSet()));
    }

    /** Repeats the request without each refused default, so that one run finds all of them. */
    private Answer sendDefaults(List<String> caller) throws IOException, InterruptedException {
        var defaults = route.defaults();
        defaults.keySet().removeAll(required.keySet());
        plan.texts("omit", route).forEach(names -> defaults.keySet().removeIf(name -> name.matches(names)));
        while (true) {
            var answer = send(caller, defaults);
            var errors = answer.body()
                    .getOrDefault("errors", JsonValue.EMPTY_JSON_OBJECT)
                    .asJsonObject();
            var refused = errors.keySet().stream().filter(defaults::containsKey).toList();
            if (refused.isEmpty()) {
                return answer;
            }
            refused.forEach(
                    name -> problems.add("default " + name + "=" + defaults.remove(name) + ": " + errors.get(name)));
        }
    }

    private void awaitTask(JsonValue data) throws IOException, InterruptedException {
        if (data instanceof JsonString text && text.getString().startsWith("UPID:")) {
            var request = "GET /nodes/n1/tasks/" + encode(text.getString()) + "/status";
            Await.until(
                    text + " has ended",
                    () -> callers.succeed(request, "").asJsonObject().containsKey("exitstatus"));
            var status = callers.succeed(request, "").asJsonObject().getString("exitstatus");
            if (!status.matches("OK|WARNINGS.*")) {
                problems.add("task failed: " + status);
            }
        }
    }

    private Answer send(List<String> caller, Map<String, String> optional) throws IOException, InterruptedException {
        var form = Stream.concat(required.entrySet().stream(), optional.entrySet().stream())
                .map(entry -> entry.getKey() + "=" + encode(entry.getValue()))
                .collect(Collectors.joining("&"));
        return callers.send(caller, fill(route.toString(), RouteConformance::encode), form);
    }

    private String fill(String template, UnaryOperator<String> encoding) {
        return VARIABLE.matcher(template).replaceAll(name -> encoding.apply(value(name.group(1))));
    }

    private String value(String name) {
        return Objects.requireNonNull(
                values.get(name), "add a value for " + name + " of " + route + " to conformance.txt");
    }

    private static String encode(String value) {
        return URLEncoder.encode(value, UTF_8);
    }
}
