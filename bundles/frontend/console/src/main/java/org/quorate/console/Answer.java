package org.quorate.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** What is answered to a request: a file of the page, or why there is none. */
record Answer(int status, Map<String, String> headers, byte[] body) {
    static final int GOOD = 200;
    static final int MISSING = 404;
    static final int NOT_ALLOWED = 405;

    private static final String METHODS = "GET, HEAD";
    private static final String START = "/index.html";

    /** By the end of a file's name. */
    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html;charset=UTF-8",
            "css", "text/css;charset=UTF-8",
            "mjs", "text/javascript;charset=UTF-8",
            "svg", "image/svg+xml");

    /** The page loads nothing from elsewhere, runs no script that stands in it, and is shown in no other page. */
    private static final Map<String, String> ALWAYS = Map.of(
            "Content-Security-Policy",
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; connect-src 'self'; "
                    + "base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
            "X-Content-Type-Options",
            "nosniff",
            "Referrer-Policy",
            "no-referrer",
            "Cache-Control",
            "no-cache");

    /**
     * That to one request.
     *
     * @param files by path; there is nothing else to be had
     */
    static Answer to(String method, String path, Map<String, byte[]> files) {
        if (!method.equals("GET") && !method.equals("HEAD")) {
            return text(NOT_ALLOWED, "allowed methods: " + METHODS).with("Allow", METHODS);
        }
        var name = path.equals("/") ? START : path;
        return Optional.ofNullable(files.get(name))
                .map(file -> new Answer(GOOD, ALWAYS, file).with("Content-Type", type(name)))
                .orElseGet(() -> text(MISSING, "file not found"));
    }

    private static Answer text(int status, String text) {
        return new Answer(status, ALWAYS, (text + "\n").getBytes(UTF_8)).with("Content-Type", "text/plain");
    }

    private static String type(String name) {
        return TYPES.getOrDefault(name.substring(name.lastIndexOf('.') + 1), "application/octet-stream");
    }

    private Answer with(String header, String value) {
        var all = new TreeMap<>(headers);
        all.put(header, value);
        return new Answer(status, all, body);
    }
}
