package org.quorate.operations.declaration;

/** A {@link Route} of an operation. */
public record RouteBinding(String method, PathTemplate path, Binding binding) {
    /** Begins the routes that run on the node that they name. */
    public static final String NODE_PREFIX = "/nodes/{node}";

    static RouteBinding parse(String text, Binding binding) {
        if (!text.matches("(GET|POST|PUT|DELETE) (/([\\w.-]+|\\{[\\w-]+}|\\{[\\w-]+\\.{3}}$))+")) {
            throw new IllegalArgumentException(
                    "the route '" + text + "' must be GET, POST, PUT or DELETE, a space and an absolute path");
        }
        var parts = text.split(" ", 2);
        var path = PathTemplate.of(parts[1]);
        var rules = binding.declaration().parameters();
        path.segments().stream()
                .filter(PathTemplate::isVariable)
                .forEach(variable -> Binding.declared(rules, PathTemplate.name(variable)));
        binding.declaration().allowed().stream()
                .flatMap(allowed ->
                        Declaration.PLACEHOLDER.matcher(allowed.path()).results())
                .forEach(placeholder -> {
                    var rule = Binding.declared(rules, placeholder.group(1));
                    if (rule.repeated() || (rule.optional() && rule.fallback().isEmpty())) {
                        throw new IllegalArgumentException(
                                placeholder.group() + " in @Allowed must have exactly one value");
                    }
                });
        return new RouteBinding(parts[0], path, binding);
    }

    @Override
    public String toString() {
        return method + " " + path;
    }
}
