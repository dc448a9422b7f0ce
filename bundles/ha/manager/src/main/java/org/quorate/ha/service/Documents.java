package org.quorate.ha.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.JsonArray;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import jakarta.json.spi.JsonProvider;
import java.io.ByteArrayInputStream;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.ha.DisarmMode;
import org.quorate.ha.ServiceState;
import org.quorate.ha.control.GuestStatus;
import org.quorate.ha.control.NodeDocument;
import org.quorate.ha.control.Owner;
import org.quorate.ha.manager.Assignment;
import org.quorate.ha.manager.Disarm;
import org.quorate.ha.manager.Order;
import org.quorate.ha.manager.Plan;
import org.quorate.ha.manager.Readiness;
import org.quorate.ha.manager.Report;
import org.quorate.ha.manager.Site;
import org.quorate.spi.ha.ResourceAnswer.Remedy;

/**
 * Files of the tree that programs write. Keys and words are those of Proxmox VE, as far as it has them; what cannot be read is as if it were not
 * there.
 */
final class Documents {
    private static final JsonProvider JSON = JsonProvider.provider();
    private static final String STATE = "state";
    private static final String PROBLEM = "problem";
    private static final String QUESTION = "question";
    private static final String SETTLED = "settled";
    private static final String HOME = "maintenance_node";
    private static final String REQUESTS = "node_request";
    private static final String MAINTENANCE = "maintenance";
    private static final String END = "watchdog";
    private static final String GUEST = "guest";
    private static final String DISARM = "disarm";
    private static final String MODE = "mode";
    private static final String STOP_FAILURES = "stop_failures";

    private Documents() {}

    private static JsonObject object(byte[] content) {
        try (var reader = JSON.createReader(new ByteArrayInputStream(content))) {
            return reader.readObject();
        } catch (RuntimeException e) { // also the limits of the parser, which are not JsonExceptions
            return JsonValue.EMPTY_JSON_OBJECT;
        }
    }

    private static byte[] bytes(JsonObjectBuilder document) {
        return (document.build() + "\n").getBytes(UTF_8);
    }

    private static Map<String, JsonObject> objects(JsonObject parent, String key) {
        var objects = new TreeMap<String, JsonObject>();
        if (parent.get(key) instanceof JsonObject members) {
            members.forEach((name, value) -> {
                if (value instanceof JsonObject object) {
                    objects.put(name, object);
                }
            });
        }
        return objects;
    }

    private static <E extends Enum<E>> Optional<E> word(Class<E> type, JsonObject object, String key) {
        try {
            return Optional.of(Enum.valueOf(type, object.getString(key, "").toUpperCase(Locale.ROOT)));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    // ---- ha/manager_status

    static byte[] write(Plan plan, String master) {
        var services = JSON.createObjectBuilder();
        plan.services().forEach((id, assignment) -> services.add(id, write(assignment)));
        var requests = JSON.createObjectBuilder();
        plan.maintenance()
                .forEach(node -> requests.add(node, JSON.createObjectBuilder().add(MAINTENANCE, 1)));
        var document = JSON.createObjectBuilder()
                .add("master_node", master)
                .add(REQUESTS, requests)
                .add("service_status", services);
        plan.disarm()
                .ifPresent(disarm -> document.add(
                        DISARM,
                        JSON.createObjectBuilder()
                                .add(MODE, word(disarm.mode()))
                                .add(STATE, disarm.effective() ? "disarmed" : "disarming")));
        return bytes(document);
    }

    private static JsonObjectBuilder write(Assignment assignment) {
        var object =
                JSON.createObjectBuilder().add(STATE, word(assignment.state())).add("node", assignment.node());
        if (!assignment.home().isEmpty()) {
            object.add(HOME, assignment.home());
        }
        if (!assignment.tried().isEmpty()) {
            object.add("failed_nodes", JSON.createArrayBuilder(assignment.tried()));
        }
        if (assignment.question() != 0) {
            object.add(QUESTION, assignment.question());
        }
        if (assignment.order().isOfGuest()) {
            object.add(GUEST, write(assignment.order()));
        }
        return assignment.problem().isEmpty() ? object : object.add(PROBLEM, assignment.problem());
    }

    private static JsonObjectBuilder write(Order order) {
        return JSON.createObjectBuilder()
                .add("order", word(order.kind()))
                .add("uid", order.id())
                .add("source", order.source())
                .add("target", order.target())
                .add("restart", order.restart())
                .add("failures", order.failures())
                .add("timeout", order.stopSeconds());
    }

    private static Order readOrder(JsonObject service) {
        if (!(service.get(GUEST) instanceof JsonObject order)) {
            return Order.NONE;
        }
        return new Order(
                word(Order.Kind.class, order, "order").orElse(Order.Kind.STAY),
                number(order, "uid"),
                order.getString("source", ""),
                order.getString("target", ""),
                order.getBoolean("restart", false),
                order.getInt("failures", 0),
                order.getInt("timeout", -1));
    }

    static Plan readPlan(byte[] content) {
        var services = new TreeMap<String, Assignment>();
        var object = object(content);
        objects(object, "service_status")
                .forEach((id, service) -> word(ServiceState.class, service, STATE)
                        .ifPresent(state -> services.put(
                                id,
                                new Assignment(
                                        state,
                                        service.getString("node", ""),
                                        service.getString(HOME, ""),
                                        strings(service, "failed_nodes"),
                                        number(service, QUESTION),
                                        service.getString(PROBLEM, ""),
                                        readOrder(service)))));
        var maintenance = objects(object, REQUESTS);
        maintenance.values().removeIf(request -> !request.containsKey(MAINTENANCE));
        var disarm = object.get(DISARM) instanceof JsonObject request
                ? word(DisarmMode.class, request, MODE)
                        .map(mode ->
                                new Disarm(mode, request.getString(STATE, "").equals("disarmed")))
                : Optional.<Disarm>empty();
        return new Plan(services, maintenance.keySet(), disarm);
    }

    private static Set<String> strings(JsonObject object, String key) {
        var strings = new HashSet<String>();
        if (object.get(key) instanceof JsonArray values) {
            for (var value : values) {
                strings.add(value instanceof JsonString string ? string.getString() : value.toString());
            }
        }
        return strings;
    }

    private static long number(JsonObject object, String key) {
        return object.get(key) instanceof JsonNumber number ? number.longValue() : 0;
    }

    static String readMaster(byte[] content) {
        return object(content).getString("master_node", "");
    }

    // ---- nodes/NAME/lrm_status

    static byte[] write(NodeDocument node) {
        var results = JSON.createObjectBuilder();
        node.reports()
                .forEach((id, report) -> results.add(
                        id, write(report).add(QUESTION, node.answers().getOrDefault(id, 0L))));
        return bytes(JSON.createObjectBuilder()
                .add(MODE, node.active() ? "active" : "restart")
                .add("ready", node.ready())
                .add("boot", node.boot())
                .add(END, node.end())
                .add("ring", node.startup().ring())
                .add("lease", node.startup().lease())
                .add("may_run", array(node.startup().mayRun()))
                .add("seen", array(node.startup().seen()))
                .add("down", array(node.startup().down()))
                .add("heartbeats", node.heartbeats())
                .add("halted", node.halted())
                .add("watchdog_problem", node.watchdogProblem())
                .add("guests", write(node.guests()))
                .add("results", results));
    }

    private static JsonObjectBuilder write(GuestStatus guests) {
        var outcomes = JSON.createObjectBuilder();
        new TreeMap<>(guests.outcomes())
                .forEach((id, outcome) -> outcomes.add(
                        id, JSON.createObjectBuilder().add("uid", outcome.id()).add(PROBLEM, outcome.problem())));
        var readiness = JSON.createObjectBuilder();
        new TreeMap<>(guests.readiness())
                .forEach((id, each) -> readiness.add(
                        id,
                        JSON.createObjectBuilder().add(PROBLEM, each.obstacle()).add("seeks_node", each.seeksNode())));
        return JSON.createObjectBuilder()
                .add(MODE, word(guests.mode()))
                .add("types", array(guests.types()))
                .add("outcomes", outcomes)
                .add("readiness", readiness)
                .add("surrendered", array(guests.surrendered()));
    }

    private static GuestStatus readGuests(JsonObject node) {
        if (!(node.get("guests") instanceof JsonObject guests)) {
            return GuestStatus.NONE;
        }
        var outcomes = new TreeMap<String, Site.Outcome>();
        objects(guests, "outcomes")
                .forEach((id, outcome) ->
                        outcomes.put(id, new Site.Outcome(number(outcome, "uid"), outcome.getString(PROBLEM, ""))));
        var readiness = new TreeMap<String, Readiness>();
        objects(guests, "readiness")
                .forEach((id, each) -> readiness.put(
                        id, new Readiness(each.getString(PROBLEM, ""), each.getBoolean("seeks_node", false))));
        return new GuestStatus(
                word(GuestStatus.Mode.class, guests, MODE).orElse(GuestStatus.Mode.ACTIVE),
                strings(guests, "types"),
                outcomes,
                strings(guests, "surrendered"),
                readiness);
    }

    private static JsonArray array(Set<String> strings) {
        return JSON.createArrayBuilder(new TreeSet<>(strings)).build();
    }

    private static JsonObjectBuilder write(Report report) {
        var object = JSON.createObjectBuilder();
        return switch (report) {
            case Report.Running(var settled) -> object.add(STATE, "running").add(SETTLED, settled);
            case Report.Stopped _ -> object.add(STATE, "stopped");
            case Report.Unclear(var reason) -> object.add(STATE, "unclear").add(PROBLEM, reason);
            case Report.NotStopped(var reason, int attempts) -> // release 0.1.0 reads this as Unclear
                object.add(STATE, "unclear").add(PROBLEM, reason).add(STOP_FAILURES, attempts);
            case Report.NotStarted(var reason, var remedy) ->
                object.add(STATE, "failed").add(PROBLEM, reason).add("remedy", word(remedy));
        };
    }

    static NodeDocument readNode(byte[] content) {
        var object = object(content);
        var reports = new TreeMap<String, Report>();
        var answers = new TreeMap<String, Long>();
        objects(object, "results").forEach((id, result) -> {
            answers.put(id, number(result, QUESTION));
            var problem = result.getString(PROBLEM, "");
            switch (result.getString(STATE, "")) {
                case "running" -> reports.put(id, new Report.Running(result.getBoolean(SETTLED, false)));
                case "stopped" -> reports.put(id, new Report.Stopped());
                case "failed" ->
                    reports.put(
                            id,
                            new Report.NotStarted(
                                    problem,
                                    word(Remedy.class, result, "remedy").orElse(Remedy.HERE)));
                default -> {
                    int attempts = result.getInt(STOP_FAILURES, 0);
                    reports.put(
                            id, attempts > 0 ? new Report.NotStopped(problem, attempts) : new Report.Unclear(problem));
                }
            }
        });
        return new NodeDocument(
                object.getString(MODE, "").equals("active"),
                object.getBoolean("ready", false),
                object.getString("boot", ""),
                number(object, END),
                Map.copyOf(reports),
                Map.copyOf(answers),
                new NodeDocument.Startup(
                        number(object, "ring"),
                        number(object, "lease"),
                        strings(object, "may_run"),
                        strings(object, "seen"),
                        strings(object, "down")),
                readGuests(object),
                object.getBoolean("heartbeats", false),
                object.getBoolean("halted", false),
                object.getString("watchdog_problem", ""));
    }

    // ---- ha/owner

    static byte[] write(Owner owner) {
        return bytes(
                JSON.createObjectBuilder().add("nodes", array(owner.nodes())).add("separated", owner.separated()));
    }

    static Optional<Owner> readOwner(byte[] content) {
        var object = object(content);
        return Optional.of(new Owner(strings(object, "nodes"), object.getBoolean("separated", false)))
                .filter(owner -> !owner.nodes().isEmpty());
    }

    // ---- ha/claims/SERVICE/NODE.BOOT

    static byte[] writeOptions(Map<String, String> options) {
        var object = JSON.createObjectBuilder();
        new TreeMap<>(options).forEach(object::add);
        return bytes(object);
    }

    static Map<String, String> readOptions(byte[] content) {
        var options = new TreeMap<String, String>();
        var object = object(content);
        object.keySet().forEach(key -> options.put(key, object.getString(key, "")));
        return options;
    }
}
