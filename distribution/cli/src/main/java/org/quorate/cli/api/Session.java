package org.quorate.cli.api;

import jakarta.json.JsonValue;
import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.quorate.launcher.StartException;

/** What {@code pvesh} and {@code pveum} share: the connection, the conversion of options to parameters, and the output. */
record Session(Api api, Arguments arguments, Output output, Passwords passwords) {
    /** Never accepted as arguments, which every user of the machine can see. */
    private static final Set<String> SECRETS = Set.of("password", "confirmation-password");

    /** Connects to the node that {@code --home} or the environment names. */
    static Session open(String program, Arguments arguments) throws StartException {
        return of(NodeApi.of(program, arguments), arguments, System.out, new Passwords.Interactive());
    }

    static Session of(Api api, Arguments arguments, PrintStream out, Passwords passwords) throws StartException {
        return new Session(api, arguments, Output.of(arguments, out), passwords);
    }

    /** Calls a route with the fixed parameters and the remaining options. */
    JsonValue call(Verb verb, List<String> path, Map<String, String> fixed) throws StartException {
        var parameters = new LinkedHashMap<>(fixed);
        for (var option : arguments.options().entrySet()) {
            var name = option.getKey();
            if (fixed.containsKey(name)) {
                throw arguments.error("--" + name + " is set by the command itself; omit it");
            }
            if (SECRETS.contains(name) && option.getValue().isPresent()) {
                throw arguments.error("other users can see arguments; give --" + name
                        + " without a value, and type the password or pipe it to standard input");
            }
            parameters.put(
                    name, option.getValue().isPresent() ? option.getValue().get() : implied(verb, path, name));
        }
        return api.call(verb, path, parameters);
    }

    /** Returns the value of an option that stands alone. */
    private String implied(Verb verb, List<String> path, String name) throws StartException {
        if (SECRETS.contains(name)) {
            return passwords.read(name);
        }
        if (Routes.of(api).find(path).stream()
                .flatMap(route -> route.parameters(verb).stream())
                .noneMatch(parameter -> parameter.name().equals(name) && parameter.isBoolean())) {
            throw arguments.error(
                    "--" + name + " needs a value; write --" + name + "=VALUE if the value starts with a dash");
        }
        return "1";
    }
}
