package org.quorate.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.SecureRandom;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import org.quorate.node.mode.PassiveMode;

/** An HTTP response of the console, with its security headers. */
record Response(int status, Map<String, String> headers, byte[] body) {
    static final int OK = 200;
    static final int NOT_FOUND = 404;
    static final int NOT_ALLOWED = 405;

    private static final String POLICY = "Content-Security-Policy";

    /** Vite writes this into the page wherever the nonce belongs. */
    private static final String NONCE_PLACEHOLDER = "CSP_NONCE";

    /** The page needs the mode before its first request, to select its cookie. */
    private static final String MODE_PLACEHOLDER = "BELOW_PROXMOX";

    private static final int NONCE_BYTES = 18;
    private static final SecureRandom RANDOM = new SecureRandom();

    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html;charset=UTF-8",
            "css", "text/css;charset=UTF-8",
            "js", "text/javascript;charset=UTF-8",
            "mjs", "text/javascript;charset=UTF-8",
            "txt", "text/plain;charset=UTF-8",
            "json", "application/json",
            "jpg", "image/jpeg",
            "png", "image/png",
            "svg", "image/svg+xml");

    private static final Map<String, String> COMMON_HEADERS = Map.of(
            POLICY,
            policy(""),
            "X-Content-Type-Options",
            "nosniff",
            "Referrer-Policy",
            "no-referrer",
            "Cache-Control",
            "no-cache");

    /** The page loads nothing from elsewhere, runs no inline script, cannot turn text into markup, and cannot be framed. */
    private static String policy(String styleSources) {
        return "default-src 'none'; script-src 'self'; style-src 'self'" + styleSources
                + "; img-src 'self' data:; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
                + " require-trusted-types-for 'script'; trusted-types 'none'";
    }

    /** Returns a file, with the content type of its name. */
    static Response file(String name, byte[] content) {
        var type = TYPES.getOrDefault(name.substring(name.lastIndexOf('.') + 1), "application/octet-stream");
        return new Response(OK, COMMON_HEADERS, content).with("Content-Type", type);
    }

    /** Returns the page with a new nonce, which admits the style elements of the editor and the terminal. */
    static Response page(byte[] html) {
        byte[] random = new byte[NONCE_BYTES];
        RANDOM.nextBytes(random);
        var nonce = Base64.getEncoder().encodeToString(random);
        return file(
                        ".html",
                        new String(html, UTF_8)
                                .replace(MODE_PLACEHOLDER, String.valueOf(PassiveMode.isBelowProxmox()))
                                .replace(NONCE_PLACEHOLDER, nonce)
                                .getBytes(UTF_8))
                .with(POLICY, policy(" 'nonce-" + nonce + "'"));
    }

    static Response text(int status, String text) {
        return new Response(status, file(".txt", new byte[0]).headers(), (text + "\n").getBytes(UTF_8));
    }

    Response with(String header, String value) {
        var all = new TreeMap<>(headers);
        all.put(header, value);
        return new Response(status, all, body);
    }
}
