package org.quorate.launcher;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.input.ConfiguratorJson;
import org.quorate.input.IoErrors;
import org.quorate.input.JsonLimits;
import org.quorate.input.LimitedInput;
import org.quorate.launcher.settings.SettingsCatalog;
import org.quorate.launcher.settings.SettingsCheck;
import org.quorate.launcher.settings.SettingsProblem;

/**
 * The checked contents of {@code etc/quorate.json}, which override the bundles' defaults.
 *
 * @param json the document for the Configurator; empty if the file does not exist
 */
record BundleSettings(HomeDirectories home, Optional<String> json, List<SettingsProblem> problems) {
    /** Framework property for the health check: for each warning a line with the unknown PID, the message and the remedy, separated by tabs. */
    private static final String WARNINGS = "quorate.settings.warnings";

    /**
     * Reads and checks the file.
     *
     * @param safeMode whether plugins are left out, so that none can prevent the start
     * @throws StartException with all problems, if one of them is an error
     */
    static BundleSettings read(Path distribution, HomeDirectories home, boolean safeMode) throws StartException {
        if (!Files.exists(home.settings(), LinkOption.NOFOLLOW_LINKS)) {
            return new BundleSettings(home, Optional.empty(), List.of());
        }
        var text = text(home.settings());
        var catalog = new SettingsCatalog();
        catalog.addBundles(distribution.resolve("system"), "org.quorate.");
        if (!safeMode) {
            catalog.addBundles(home.deploy(), "");
            catalog.addBundles(home.root().resolve("state"), "");
        }
        var result = SettingsCheck.of(text, catalog);
        var settings = new BundleSettings(home, Optional.of(result.json()), result.problems());
        if (result.problems().stream().anyMatch(SettingsProblem::error)) {
            throw new StartException(
                    StartException.CONFIGURATION,
                    result.problems().stream()
                            .map(problem -> (problem.error() ? "" : StartException.WARNING) + settings.line(problem))
                            .toList());
        }
        return settings;
    }

    /** Like {@link #read}, for a node whose previous start was refused: omits an invalid file. */
    static BundleSettings afterRefusal(Path distribution, HomeDirectories home, boolean safeMode) {
        try {
            return read(distribution, home, safeMode);
        } catch (StartException _) {
            return new BundleSettings(home, Optional.empty(), List.of());
        }
    }

    private static String text(Path file) throws StartException {
        try {
            if (Files.exists(file) && !Files.isRegularFile(file)) {
                throw StartException.usage(file + " is not a regular file; replace or remove it");
            }
            var text = LimitedInput.text(file);
            var violation = JsonLimits.violation(text);
            if (violation.isPresent()) {
                throw StartException.usage(file + ": " + violation.get() + "; correct the file");
            }
            return text;
        } catch (LimitedInput.TooLargeException e) {
            throw StartException.usage(file + ": " + e.getMessage() + "; check that it is the right file");
        } catch (IOException e) {
            if (e.getCause() instanceof CharacterCodingException) {
                throw StartException.usage(file + " is not valid UTF-8; save it in that encoding");
            }
            throw StartException.environment(file + " cannot be read: " + IoErrors.describe(e));
        }
    }

    /** Returns one line for each warning. */
    List<String> warnings() {
        return problems.stream().map(this::line).toList();
    }

    /** Writes the document into the cache, and returns the framework properties that pass it on. */
    Map<String, String> frameworkProperties() throws StartException {
        if (json.isEmpty()) {
            return Map.of();
        }
        var copy = home.cache().resolve(home.settings().getFileName());
        try {
            Files.deleteIfExists(copy);
            // It can contain passwords.
            Files.createFile(copy, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            Files.writeString(copy, ConfiguratorJson.escaped(json.get()));
        } catch (IOException e) {
            throw StartException.environment(
                    copy + " cannot be written: " + IoErrors.describe(e) + "; free disk space");
        }
        var warnings = problems.stream()
                .map(problem -> plain(problem.unknownPid()) + "\t" + message(problem) + "\t" + plain(problem.remedy()))
                .collect(Collectors.joining("\n"));
        return Map.of("configurator.initial", copy.toUri().toString(), WARNINGS, warnings);
    }

    private String line(SettingsProblem problem) {
        return message(problem) + "; " + plain(problem.remedy());
    }

    private String message(SettingsProblem problem) {
        return plain(home.settings() + ":" + problem.line() + ": " + problem.text());
    }

    private static String plain(String text) {
        return text.replaceAll("\\p{Cntrl}", "?");
    }
}
