package org.quorate.provisioning;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.io.StringReader;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;

/**
 * Serializes a request for the worker process.
 *
 * <p>A request restarts the OSGi framework of the node, so it cannot be executed inside that framework. A bundle starts {@code pvecm}
 * with the single argument {@link #WORKER_COMMAND} and writes the request to its standard input, which also keeps secrets out of the
 * process list. The format is private to one installation and can change between releases.
 */
public final class RequestCodec {
    /** The hidden {@code pvecm} command that executes one request from standard input. */
    public static final String WORKER_COMMAND = "worker";

    private RequestCodec() {}

    /** Returns the request as one line of JSON, including any secret. */
    public static String encode(Request request) {
        return encode(request, JoinOptions.NONE);
    }

    /** Returns the request as one line of JSON, with the options if it is a join. */
    public static String encode(Request request, JoinOptions options) {
        var json = Json.createObjectBuilder();
        switch (request) {
            case CreateRequest create ->
                json.add("type", "create")
                        .add("cluster", create.cluster())
                        .add("node", encodeNode(create.node()))
                        .add("tokenCoefficient", create.tokenCoefficient())
                        .add("linkMode", create.linkMode());
            case JoinRequest join -> {
                json.add("type", "join")
                        .add("host", join.host())
                        .add("node", encodeNode(join.node()))
                        .add("method", join.credentials().method().name())
                        .add("secret", join.credentials().secret())
                        .add("force", join.force())
                        .add("keepGuests", options.keepGuests())
                        .add("dryRun", options.dryRun());
                join.fingerprint().ifPresent(fingerprint -> json.add("fingerprint", fingerprint));
            }
            case LeaveRequest leave -> {
                json.add("type", "leave")
                        .add("force", leave.force())
                        .add("keepGuests", leave.keepGuests())
                        .add("dryRun", leave.dryRun());
                leave.name().ifPresent(name -> json.add("name", name));
            }
        }
        return json.build().toString();
    }

    private static JsonObjectBuilder encodeNode(NodeSpec node) {
        var links = Json.createObjectBuilder();
        node.links()
                .forEach((number, link) -> links.add(
                        number.toString(),
                        Json.createObjectBuilder()
                                .add("address", link.address())
                                .add("priority", link.priority())));
        var json = Json.createObjectBuilder().add("votes", node.votes()).add("links", links);
        node.name().ifPresent(name -> json.add("name", name));
        node.id().ifPresent(id -> json.add("id", id));
        return json;
    }

    /**
     * Parses the result of {@link #encode}.
     *
     * @throws ProvisioningException for any other text; the message does not quote the text
     */
    public static Request decode(String text) throws ProvisioningException {
        try (var reader = Json.createReader(new StringReader(text))) {
            var json = reader.readObject();
            return switch (json.getString("type")) {
                case "create" ->
                    new CreateRequest(
                            json.getString("cluster"),
                            decodeNode(json.getJsonObject("node")),
                            json.getInt("tokenCoefficient"),
                            json.getString("linkMode"));
                case "join" ->
                    new JoinRequest(
                            json.getString("host"),
                            decodeNode(json.getJsonObject("node")),
                            optional(json, "fingerprint"),
                            new Credentials(
                                    Credentials.Method.valueOf(json.getString("method")), json.getString("secret")),
                            json.getBoolean("force"));
                case "leave" ->
                    new LeaveRequest(
                            optional(json, "name"),
                            json.getBoolean("force"),
                            json.getBoolean("keepGuests"),
                            json.getBoolean("dryRun"));
                default -> throw malformed();
            };
        } catch (RuntimeException e) { // JSON-P reports missing and mistyped members with unchecked exceptions
            throw malformed();
        }
    }

    /**
     * Returns the options of a join in the result of {@link #encode}.
     *
     * @throws ProvisioningException if the text is not a JSON object
     */
    public static JoinOptions decodeOptions(String text) throws ProvisioningException {
        try (var reader = Json.createReader(new StringReader(text))) {
            var json = reader.readObject();
            return new JoinOptions(json.getBoolean("keepGuests", false), json.getBoolean("dryRun", false));
        } catch (RuntimeException e) {
            throw malformed();
        }
    }

    private static NodeSpec decodeNode(JsonObject json) {
        var links = new TreeMap<Integer, Link>();
        json.getJsonObject("links")
                .forEach((number, link) -> links.put(
                        Integer.valueOf(number),
                        new Link(
                                link.asJsonObject().getString("address"),
                                link.asJsonObject().getInt("priority"))));
        return new NodeSpec(
                optional(json, "name"),
                json.containsKey("id") ? OptionalInt.of(json.getInt("id")) : OptionalInt.empty(),
                json.getInt("votes"),
                links);
    }

    private static Optional<String> optional(JsonObject json, String key) {
        return json.containsKey(key) ? Optional.of(json.getString(key)) : Optional.empty();
    }

    private static ProvisioningException malformed() {
        return ProvisioningException.usage(
                "the input is not a provisioning request; if Quorate was upgraded, restart the node and try again");
    }
}
