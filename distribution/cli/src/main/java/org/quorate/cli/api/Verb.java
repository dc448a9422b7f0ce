package org.quorate.cli.api;

import java.util.Locale;

/** A command of {@code pvesh} and its HTTP method. */
enum Verb {
    GET("GET"),
    CREATE("POST"),
    SET("PUT"),
    DELETE("DELETE");

    private final String method;

    Verb(String method) {
        this.method = method;
    }

    String method() {
        return method;
    }

    String command() {
        return name().toLowerCase(Locale.ROOT);
    }

    boolean hasBody() {
        return this == CREATE || this == SET;
    }
}
