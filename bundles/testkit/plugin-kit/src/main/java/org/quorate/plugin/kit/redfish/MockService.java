package org.quorate.plugin.kit.redfish;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.plugin.kit.redfish.RedfishMock.Request;
import org.quorate.plugin.kit.redfish.RedfishMock.Response;

/** The Redfish protocol (DSP0266) of a {@link RedfishMock}: authentication, sessions, resources and resets. */
final class MockService {
    final List<MockSystem> systems = new CopyOnWriteArrayList<>();

    /** Tokens by the path of their session. */
    final Map<String, String> sessions = new ConcurrentHashMap<>();

    volatile String password = RedfishMock.PASSWORD;
    volatile int sessionLimit = 8;

    private final BmcModel model;

    MockService(BmcModel model) {
        this.model = model;
    }

    private static String origin(Request request) {
        return "https://" + request.header("Host");
    }

    MockSystem addSystem(String id) {
        var system = new MockSystem(BmcModel.SYSTEMS + "/" + id, model.resetTypes);
        systems.add(system);
        return system;
    }

    Response answer(Request request) {
        if (!request.path().endsWith(model.slash)) {
            return new Response(308, Map.of("Location", origin(request) + request.path() + model.slash), "");
        }
        if (request.method().equals("POST") && !request.header("Content-Type").startsWith("application/json")) {
            return error(415, "UnsupportedMediaType", "The request is not JSON.");
        }
        var path = request.path().replaceFirst("/$", "");
        var route = request.method() + " " + path;
        if (route.equals("GET " + BmcModel.ROOT)) {
            return Response.ok(model.root());
        }
        if (route.equals("POST " + model.sessions)) {
            return login(request);
        }
        if (!isAuthenticated(request)) {
            return unauthorized();
        }
        if (request.method().equals("DELETE") && sessions.remove(path) != null) {
            return Response.ok("{}");
        }
        if (route.equals("GET " + BmcModel.SYSTEMS)) {
            return Response.ok(
                    model.systems(systems.stream().map(MockSystem::path).toList()));
        }
        for (var system : systems) {
            if (route.equals("GET " + system.path())) {
                return Response.ok(model.system(system.path(), system.read(), system.resetTypes()));
            }
            if (route.equals("GET " + system.path() + BmcModel.ACTION_INFO)) {
                return Response.ok(model.actionInfo(system.path(), system.resetTypes()));
            }
            if (route.equals("POST " + system.path() + BmcModel.RESET)) {
                return reset(system, member(request.body(), "ResetType"));
            }
        }
        return error(404, "ResourceMissingAtURI", "The resource was not found.");
    }

    private boolean isAuthenticated(Request request) {
        var basic = Base64.getEncoder().encodeToString((RedfishMock.USER + ":" + password).getBytes(UTF_8));
        return sessions.containsValue(request.header("X-Auth-Token"))
                || request.header("Authorization").equals("Basic " + basic);
    }

    private Response login(Request request) {
        var body = request.body();
        if (!member(body, "UserName").equals(RedfishMock.USER)
                || !member(body, "Password").equals(password)) {
            return unauthorized();
        }
        if (sessions.size() >= sessionLimit) {
            return error(model == BmcModel.IDRAC ? 503 : 400, "SessionLimitExceeded", "Too many sessions.");
        }
        var path = model.sessions + "/" + UUID.randomUUID();
        var token = UUID.randomUUID().toString();
        sessions.put(path, token);
        var location = (model == BmcModel.ILO4 ? origin(request) : "") + path + model.slash;
        return new Response(201, Map.of("X-Auth-Token", token, "Location", location), model.link(path));
    }

    private Response reset(MockSystem system, String type) {
        if (!system.resetTypes().contains(type)
                || !List.of("On", "ForceOn", "ForceOff").contains(type)) {
            return error(400, "ActionParameterNotSupported", "The reset type is not supported.");
        }
        if (!system.reset(type, !type.equals("ForceOff")) && model.redundantResetStatus >= 400) {
            return error(
                    model.redundantResetStatus,
                    "InvalidOperationForSystemState",
                    "The server is already in this state.");
        }
        return new Response(model.resetStatus, Map.of(), model.resetStatus == 204 ? "" : "{}");
    }

    private Response unauthorized() {
        return new Response(
                401,
                Map.of("WWW-Authenticate", "Basic realm=\"Redfish\""),
                model.error("NoValidSession", "The credentials are missing or invalid."));
    }

    private Response error(int status, String id, String message) {
        return new Response(status, Map.of(), model.error(id, message));
    }

    /** Returns a string member of a flat JSON object, or an empty string. Resolves only escaped punctuation. */
    private static String member(String json, String name) {
        Matcher matcher = Pattern.compile("\"" + name + "\"\\s*:\\s*\"((?:[^\"\\\\]|\\\\.)*)\"")
                .matcher(json);
        return matcher.find() ? matcher.group(1).replaceAll("\\\\(.)", "$1") : "";
    }
}
