package org.quorate.rest.request;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** The paths that the operator has exempted from the login, each with everything below it. */
record PublicPaths(List<String> prefixes) {
    /** The HTTP server removes dot segments before it selects a servlet, but the servlet may route by the original URI. */
    private static final Pattern PARENT = Pattern.compile("(?i)(\\.|%2e){2}");

    /** Parses the setting, and passes each invalid entry to the consumer. */
    static PublicPaths parse(String setting, Consumer<String> invalid) {
        var prefixes = new ArrayList<String>();
        for (var entry : setting.split("[,\\s]+", -1)) {
            if (entry.matches("/[\\w.~/-]*") && !entry.contains("..") && !entry.contains("//")) {
                prefixes.add(entry.endsWith("/") ? entry : entry + "/");
            } else if (!entry.isEmpty()) {
                invalid.accept(entry);
            }
        }
        return new PublicPaths(List.copyOf(prefixes));
    }

    /** Returns whether an encoded or decoded path is exempt. */
    boolean contains(String uri) {
        return prefixes.stream().anyMatch((uri + "/")::startsWith)
                && !PARENT.matcher(uri).find();
    }
}
