package org.quorate.ha.config;

import java.util.List;
import java.util.stream.Collectors;
import org.quorate.pve.formats.Section;
import org.quorate.pve.formats.SectionFile;
import org.quorate.pve.formats.SectionSyntax;

/** Applies the policy of the HA files to their sections: one invalid line invalidates the file. */
final class HaSections {
    private HaSections() {}

    /**
     * Returns the sections of a file.
     *
     * @throws HaConfigException listing every invalid line; the caller adds the name of the file
     */
    static List<Section> parse(String path, String text) throws HaConfigException {
        var file = SectionFile.parse(path, SectionSyntax.HA, text);
        if (!file.problems().isEmpty()) {
            throw new HaConfigException(file.problems().stream()
                    .map(problem -> "line " + problem.line() + ": " + problem.message())
                    .collect(Collectors.joining("; ")));
        }
        return file.sections();
    }

    /** Describes an error with the line of its key, or with the header's line if the section lacks that key. */
    static String describe(Section section, HaConfigException error) {
        return "line " + section.lineOf(error.key()) + ": " + section.id() + ": " + error.getMessage();
    }
}
