package org.quorate.operations.declaration;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.access.Caller;
import org.quorate.spi.operation.OpenParameters;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.rest.Allowed;

/**
 * The parameters and the access rule of a route or command.
 *
 * @param allowed who may call it; absent for only {@code root@pam}
 * @param upload whether the method reads the body itself
 * @param open whether the method takes {@link OpenParameters}
 */
public record Declaration(Map<String, Rule> parameters, Optional<Access> allowed, boolean upload, boolean open) {
    /** {@code {name}} or {@code {name.accessor}} in an ACL path. */
    static final Pattern PLACEHOLDER = Pattern.compile("\\{([^{}.]+)(?:\\.(\\w+))?}");

    /** The values of {@link Allowed} for one provider. */
    public record Access(String value, String path) {
        /** Reads the annotation of a method, if it has one. */
        public static Optional<Access> of(Class<?> provider, Method method) {
            return Optional.ofNullable(method.getAnnotation(Allowed.class))
                    .map(rule -> new Access(
                            Inheritance.expand(provider, rule.value()), Inheritance.expand(provider, rule.path())));
        }
    }

    /** Returns whether a caller needs no authentication. */
    public boolean isForWorld() {
        return allowed.map(Access::value).filter(Allowed.WORLD::equals).isPresent();
    }

    /** Describes who may call. */
    public String permission() {
        return allowed.map(rule -> switch (rule.value()) {
                    case Allowed.WORLD -> "anyone, without authentication";
                    case Allowed.USERS -> "any authenticated user";
                    default -> rule.value() + " on " + rule.path();
                })
                .orElse("root@pam");
    }

    /** Refuses a caller that lacks the privilege. The parameters need not be valid. */
    public void authorize(Caller caller, Map<String, List<String>> given) {
        if (caller.isRoot() || isForWorld()) {
            return;
        }
        var hint = caller.getName().contains("!") ? "; an API token also needs the grant root-access" : "";
        var rule = allowed.orElseThrow(() -> OperationException.forbidden("only root@pam is allowed" + hint));
        if (!rule.value().equals(Allowed.USERS) && !caller.may(rule.value(), aclPath(rule, given))) {
            var needed = rule.value() + " on " + aclPath(rule, given);
            throw OperationException.forbidden(needed + (needed.equals("Permissions.Modify on /") ? hint : ""));
        }
    }

    /** Returns the ACL path. {@code /vms/0100} would miss the entries of guest 100, including {@code NoAccess}. */
    public String aclPath(Access rule, Map<String, List<String>> given) {
        return PLACEHOLDER.matcher(rule.path()).replaceAll(match -> {
            var declared = parameters.get(match.group(1));
            var values = given.getOrDefault(match.group(1), List.of());
            var text = values.isEmpty() ? match.group() : values.getFirst();
            if (declared != null) {
                text = match.group(2) == null
                        ? declared.canonical(text)
                        : property(match.group(1), declared, values, match.group(2));
            }
            return Matcher.quoteReplacement(text);
        });
    }

    private static String property(String name, Rule rule, List<String> values, String accessor) {
        rule.error(values).ifPresent(problem -> {
            throw OperationException.invalid(name, problem);
        });
        try {
            var method = rule.type().getDeclaredMethod(accessor);
            method.setAccessible(true);
            return String.valueOf(method.invoke(rule.parse(values.getFirst())));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read " + name + "." + accessor, e);
        }
    }

    /** Returns the parameters that the method does not declare. */
    public OpenParameters undeclared(Map<String, List<String>> given) {
        var values = new TreeMap<String, String>();
        given.forEach((name, texts) -> {
            if (!parameters.containsKey(name) && !texts.isEmpty()) {
                values.put(name, texts.getFirst());
            }
        });
        return new OpenParameters(values);
    }

    /** Returns the problem of each invalid parameter. */
    public Map<String, String> errors(Map<String, List<String>> given) {
        var errors = new TreeMap<String, String>();
        given.forEach((name, values) -> {
            if (!parameters.containsKey(name)) {
                undeclaredError(values).ifPresent(text -> errors.put(name, text));
            }
        });
        parameters.forEach((name, rule) ->
                rule.error(given.getOrDefault(name, List.of())).ifPresent(text -> errors.put(name, text)));
        return errors;
    }

    private Optional<String> undeclaredError(List<String> values) {
        if (!open) {
            return Optional.of("is not a parameter of this call");
        }
        if (values.size() > 1) {
            return Optional.of("is specified " + values.size() + " times");
        }
        return values.stream()
                .filter(value -> value.length() > OpenParameters.MAX_VALUE_CHARS)
                .findFirst()
                .map(value -> "has " + value.length() + " characters, at most " + OpenParameters.MAX_VALUE_CHARS
                        + " are allowed");
    }
}
