package org.quorate.cli.cman;

import java.util.HashSet;
import java.util.Set;

/** Turns the free-form names of cman into unique identifiers. */
final class Names {
    private static final int MAX_CHARS = 100;

    private final Set<String> used = new HashSet<>();

    String unique(String wanted) {
        var base = wanted.replaceAll("[^A-Za-z0-9_-]", "_").replaceFirst("^(?![A-Za-z0-9])", "x");
        base = base.substring(0, Math.min(base.length(), MAX_CHARS));
        var name = base;
        for (int number = 2; !used.add(name); number++) {
            name = base + "-" + number;
        }
        return name;
    }
}
