package org.quorate.operations.declaration;

import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.quorate.spi.operation.Unsupported;

/** The entries of {@link Unsupported}, with the only value that each parameter may have. */
record UnsupportedParameters(Map<String, String> defaults) {
    static UnsupportedParameters of(Class<?> provider, Method method, Signature signature) {
        var annotation = method.getAnnotation(Unsupported.class);
        var text = annotation == null ? "" : Inheritance.expand(provider, annotation.value());
        var defaults = new HashMap<String, String>();
        for (var entry : text.split("\\s+", -1)) {
            var pair = entry.split("=", 2);
            if (signature.rules.containsKey(pair[0])) {
                throw new IllegalArgumentException(pair[0] + " is a parameter; remove it from @Unsupported");
            }
            if (!entry.isEmpty()) {
                defaults.put(pair[0], pair.length > 1 ? pair[1] : "");
            }
        }
        return new UnsupportedParameters(Map.copyOf(defaults));
    }

    /** Returns the problem of each parameter that is not at its default. */
    Map<String, String> errors(Map<String, List<String>> given) {
        var errors = new HashMap<String, String>();
        defaults.forEach((name, fallback) -> {
            if (!given.getOrDefault(name, List.of()).stream().allMatch(value -> isSame(value, fallback))) {
                errors.put(
                        name, "is not supported; omit it" + (fallback.isEmpty() ? "" : ", or set it to " + fallback));
            }
        });
        return errors;
    }

    private static boolean isSame(String value, String fallback) {
        return fallback.matches("[01]") ? Rule.bool(value).equals(Rule.bool(fallback)) : value.equals(fallback);
    }
}
