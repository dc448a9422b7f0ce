package org.quorate.cli.api;

import jakarta.json.JsonValue;
import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.List;
import org.quorate.launcher.StartException;

/** One run of {@code pvesh}: the connection, the conversion of options to parameters, and the output. */
record Session(Api api, Arguments arguments, Output output, Passwords passwords) {

    /** Connects to the node that {@code --home} or the environment names. */
    static Session open(String program, Arguments arguments) throws StartException {
        return of(NodeApi.of(program, arguments), arguments, System.out, new Passwords.Interactive());
    }

    static Session of(Api api, Arguments arguments, PrintStream out, Passwords passwords) throws StartException {
        return new Session(api, arguments, Output.of(arguments, out), passwords);
    }

    /** Calls a route with the remaining options. */
    JsonValue call(Verb verb, List<String> path) throws StartException {
        arguments.refuseVisibleSecrets();
        var parameters = new LinkedHashMap<String, String>();
        for (var option : arguments.options().entrySet()) {
            var name = option.getKey();
            parameters.put(
                    name, option.getValue().isPresent() ? option.getValue().get() : implied(verb, path, name));
        }
        return api.call(verb, path, parameters);
    }

    /** Returns the value of an option that stands alone. */
    private String implied(Verb verb, List<String> path, String name) throws StartException {
        if (Arguments.SECRETS.contains(name)) {
            return passwords.read(name);
        }
        if (Routes.of(api).find(path).stream()
                .flatMap(route -> route.parameters(verb).stream())
                .noneMatch(parameter -> parameter.name().equals(name) && parameter.isBoolean())) {
            throw arguments.missingValue(name);
        }
        return "1";
    }
}
