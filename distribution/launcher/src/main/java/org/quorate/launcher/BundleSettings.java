package org.quorate.launcher;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.util.Optional;
import java.util.regex.Matcher;
import org.quorate.input.JsonLimits;
import org.quorate.input.LimitedInput;

/**
 * What the administrator sets instead of the bundles' defaults. The Configurator passes over a document that has no name and version of its own;
 * for the only one of a node they say nothing, so they may be missing there.
 */
final class BundleSettings {
    private static final String VERSION = "\":configurator:resource-version\"";
    private static final String HEAD = "{ " + VERSION + ": 1,"
            + " \":configurator:symbolic-name\": \"node\", \":configurator:version\": \"1.0.0\"";

    private BundleSettings() {}

    /** The document for the Configurator; absent if nothing is set. */
    static Optional<URI> of(HomeDirectories home) throws StartException {
        var file = home.settings();
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            var text = LimitedInput.text(file);
            var violation = JsonLimits.violation(text);
            if (violation.isPresent()) {
                throw StartException.usage(file + ": " + violation.get() + "; correct the file");
            }
            var complete = home.cache().resolve(file.getFileName());
            if (text.contains(VERSION)) {
                return Optional.of(Files.writeString(complete, text).toUri());
            }
            boolean isEmpty = text.replaceAll("\\s", "").equals("{}");
            Files.writeString(
                    complete, text.replaceFirst("\\{", Matcher.quoteReplacement(HEAD + (isEmpty ? "" : ", "))));
            return Optional.of(complete.toUri());
        } catch (LimitedInput.TooLargeException e) {
            throw StartException.usage(file + ": " + e.getMessage() + "; check that it is the right file");
        } catch (IOException e) {
            throw StartException.environment(file + " cannot be read: " + e.getMessage());
        }
    }
}
