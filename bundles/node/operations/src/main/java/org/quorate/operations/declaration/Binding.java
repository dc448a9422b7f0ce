package org.quorate.operations.declaration;

import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.access.Caller;
import org.quorate.access.SecretMask;
import org.quorate.spi.operation.Keys;
import org.quorate.spi.operation.Lenient;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.ReadOnly;
import org.quorate.spi.operation.Route;
import org.quorate.spi.operation.Secret;
import org.quorate.spi.operation.Subpaths;
import org.quorate.spi.rest.Field;

/** An operation with the defaults, fixed values and view of one route or command. Immutable. */
public final class Binding {
    /** The parameter that names the node of a route below {@link RouteBinding#NODE_PREFIX}. */
    public static final String NODE = "node";

    private record OnNode(@Field("node name") String node) {}

    private final Method method;
    private final String description;
    private final Signature signature;
    private final Optional<View> view;
    private final Map<String, List<String>> fixed = new HashMap<>();
    private final Declaration declaration;
    private final UnsupportedParameters unsupported;

    Binding(
            Class<?> provider,
            Method method,
            String viewName,
            String[] defaults,
            String[] constants,
            boolean onNode,
            boolean command) {
        this.method = method;
        description = Inheritance.expand(
                provider, method.getAnnotation(Operation.class).value().strip());
        view = viewName.isEmpty() ? Optional.empty() : Optional.of(View.find(provider, viewName, method));
        signature = new Signature(provider, method, command);
        unsupported = UnsupportedParameters.of(provider, method, signature);
        var rules = new LinkedHashMap<>(signature.rules);
        if (onNode) {
            rules.putIfAbsent(
                    NODE, Rule.of(Signature.fields(OnNode.class).getFirst(), String.class, String.class, false));
        }
        for (var entry : defaults) {
            var pair = entry.split("=", 2);
            rules.put(pair[0], declared(rules, pair[0]).withFallback(pair.length > 1 ? pair[1] : ""));
        }
        for (var entry : constants) {
            var pair = entry.split("=", 2);
            var fallback = declared(rules, pair[0]).fallback();
            fixed.put(
                    pair[0],
                    pair.length > 1 ? List.of(pair[1]) : fallback.stream().toList());
            rules.remove(pair[0]);
        }
        declaration = new Declaration(
                rules, Declaration.Access.of(provider, method), signature.upload, signature.open.isPresent());
    }

    static Rule declared(Map<String, Rule> rules, String name) {
        var rule = rules.get(name);
        if (rule == null) {
            throw new IllegalArgumentException("the operation has no parameter " + name);
        }
        return rule;
    }

    /** Returns the method of the operation. */
    public Method method() {
        return method;
    }

    /** Returns the text of {@link Operation}. */
    public String description() {
        return description;
    }

    /** Returns the parameters that a caller can supply, and the access rule. */
    public Declaration declaration() {
        return declaration;
    }

    /** Returns the type of the result, after the view. */
    public Type resultType() {
        return view.map(View::method).orElse(method).getGenericReturnType();
    }

    /** Returns the entries of {@link Keys}. */
    List<String> keys() {
        return signature
                .open
                .map(open -> open.getAnnotation(Keys.class))
                .map(keys -> Stream.of(keys.value()).flatMap(String::lines).toList())
                .orElse(List.of());
    }

    /** Returns whether the operation changes nothing. */
    public boolean isReadOnly() {
        var routes = method.getAnnotationsByType(Route.class);
        return method.isAnnotationPresent(ReadOnly.class)
                || (routes.length > 0
                        && Stream.of(routes).allMatch(route -> route.value().startsWith("GET ")));
    }

    /** Returns whether the audit log may contain the value of a parameter. An undeclared one in a refused call could be a misspelled password. */
    public boolean isRecorded(String name, String value, boolean succeeded) {
        var rule = declaration.parameters().get(name);
        if (rule != null) {
            return !rule.secret() && (rule.isFlag() || !name.endsWith("password"));
        }
        return succeeded
                && signature
                        .open
                        .filter(open -> !open.isAnnotationPresent(Secret.class)
                                || keys().stream().anyMatch(key -> key.split("[ :]", 2)[0].equals(name)))
                        .isPresent()
                && !SecretMask.isSecret(name, value);
    }

    /** Applies {@link Lenient} to the repeated keys and empty numbers of a command line. */
    public Map<String, List<String>> relaxed(Map<String, List<String>> given) {
        boolean lastApplies = signature
                .open
                .filter(open -> open.isAnnotationPresent(Lenient.class))
                .isPresent();
        var values = new HashMap<>(given);
        given.forEach((name, texts) -> {
            var rule = declaration.parameters().get(name);
            if (lastApplies && (rule == null || (rule.optional() && !rule.repeated()))) {
                values.put(name, List.of(texts.getLast()));
            } else if (rule != null && rule.isRemoval(texts)) {
                values.remove(name);
                if (declaration.parameters().containsKey("delete")) {
                    values.merge("delete", List.of(name), (keys, _) -> List.of(String.join(",", keys) + "," + name));
                }
            }
        });
        return values;
    }

    /** Refuses a caller that lacks the declared privilege. */
    public void authorize(Caller caller, Map<String, List<String>> given) {
        declaration.authorize(caller, completed(given));
    }

    /** Refuses invalid parameters, all in one exception. */
    public void validate(Map<String, List<String>> given) {
        var errors = declaration.errors(normalized(given));
        errors.putAll(unsupported.errors(given));
        fixed.keySet().stream()
                .filter(given::containsKey)
                .forEach(name -> errors.put(name, "is not a parameter of this call"));
        if (!errors.isEmpty()) {
            throw OperationException.invalid(errors);
        }
    }

    /** Drops the unsupported parameters, and joins the values of repeated keys. */
    private Map<String, List<String>> normalized(Map<String, List<String>> given) {
        var repeated = keys().stream()
                .filter(key -> key.contains(",...: "))
                .map(key -> key.split(" ", 2)[0])
                .toList();
        var values = new HashMap<>(given);
        values.keySet().removeAll(unsupported.defaults().keySet());
        values.replaceAll((name, texts) ->
                texts.size() > 1 && repeated.contains(name) ? List.of(String.join(",", texts)) : texts);
        return values;
    }

    private Map<String, List<String>> completed(Map<String, List<String>> given) {
        var values = new HashMap<>(given);
        values.values().removeIf(List::isEmpty);
        declaration
                .parameters()
                .forEach((name, rule) -> rule.fallback().ifPresent(value -> values.putIfAbsent(name, List.of(value))));
        values.putAll(fixed);
        return values;
    }

    /** Calls the operation with validated parameters, and then the view. */
    public @Nullable Object invoke(
            Object provider, OperationContext context, Map<String, List<String>> given, Supplier<Subpaths> subpaths)
            throws ReflectiveOperationException {
        var arguments = signature.arguments(
                new Signature.Input(context, completed(given), declaration.undeclared(normalized(given)), subpaths));
        var result = method.invoke(provider, arguments);
        return view.isPresent() ? view.get().apply(provider, context, arguments, result) : result;
    }
}
