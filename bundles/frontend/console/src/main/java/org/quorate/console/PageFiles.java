package org.quorate.console;

import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Selects the response to a request from the files of the built page and of the panels.
 *
 * @param files by path; empty if the build has skipped the page
 * @param panels finds a file of a plugin's panel by its path
 */
record PageFiles(Map<String, byte[]> files, Function<String, Optional<byte[]>> panels) {
    private static final String METHODS = "GET, HEAD";
    private static final String INDEX = "/index.html";

    /** The names of these files contain a hash of their content. */
    private static final String ASSETS = "/assets/";

    private static final String NOT_BUILT = "This build of Quorate has no web console, because npm was not available."
            + " Install Node.js 20.19 or newer with npm, and build again. The REST API is at /api2/json.";

    Response respond(String method, String path) {
        if (!method.equals("GET") && !method.equals("HEAD")) {
            return Response.text(Response.NOT_ALLOWED, "allowed methods: " + METHODS)
                    .with("Allow", METHODS);
        }
        var name = path.equals("/") ? INDEX : path;
        boolean isPanel = name.startsWith(PanelFiles.PREFIX);
        byte[] content = isPanel ? panels.apply(name).orElse(null) : files.get(name);
        if (content == null) {
            return Response.text(Response.NOT_FOUND, name.equals(INDEX) ? NOT_BUILT : "file not found");
        }
        if (name.equals(INDEX)) {
            return Response.page(content);
        }
        var response = Response.file(name, content);
        return isPanel || name.startsWith(ASSETS)
                ? response.with("Cache-Control", "max-age=31536000, immutable")
                : response;
    }
}
