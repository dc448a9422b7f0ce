package org.quorate.access.certificates;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The first domain of {@code search}, or that of {@code domain}, in {@code resolv.conf(5)}; the last line counts. */
final class SearchDomain {
    private static final Pattern LINE =
            Pattern.compile("\\s*(?:search|domain)\\s+([A-Za-z0-9.-]*[A-Za-z0-9])\\.?(?:\\s.*)?");

    private SearchDomain() {}

    static Optional<String> ofThisMachine() {
        try {
            return of(Files.readAllLines(Path.of("/etc/resolv.conf")));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    static Optional<String> of(List<String> lines) {
        return lines.reversed().stream()
                .map(LINE::matcher)
                .filter(java.util.regex.Matcher::matches)
                .map(line -> line.group(1))
                .findFirst();
    }
}
