package org.quorate.pve.formats;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.quorate.access.Realm;
import org.quorate.spi.files.FileProblem;

/** Finds the lines of {@code domains.cfg} that appear to require a second factor but have no effect. */
final class IneffectiveFactors {
    private static final String KEY = "tfa";
    private static final Pattern FIRST_WORD = Pattern.compile("^\\W*([\\w-]*)");
    private static final Pattern FACTOR_TYPE = Pattern.compile("(?i)^\\W*([\\w-]+\\W+)?type\\W+(oath|yubico)\\b");
    private static final Pattern HEADER = Pattern.compile("^[^\\s:]+\\s*:");
    private static final Set<String> FREE_TEXT_KEYS = Set.of("comment", "password", "filter", "group_filter");

    private IneffectiveFactors() {}

    static List<FileProblem> find(SectionFile file, Lines lines, Map<String, Realm> realms) {
        var headers = new HashMap<Integer, Section>();
        file.definitions().forEach(section -> headers.put(section.line(), section));
        var problems = new ArrayList<FileProblem>();
        Section owner = null;
        for (int number = 1; number <= lines.size(); number++) {
            var line = lines.get(number - 1);
            if (line.strip().startsWith("#")) {
                continue;
            }
            if (isAboutFactors(line, owner) || isAboutFactors(InvisibleCharacters.remove(line), owner)) {
                var realm = owner == null ? null : realms.get(owner.name());
                if (realm == null || !realm.properties().containsKey(KEY)) {
                    problems.add(problem(number, realm == null ? "its realm" : "realm " + realm.name()));
                }
            } else if (headers.containsKey(number) || HEADER.matcher(line).find()) {
                owner = headers.get(number); // null below an invalid header
            }
        }
        return problems;
    }

    /** A plugin's realm may have keys of its own that resemble {@code tfa}. */
    private static boolean isAboutFactors(String line, @Nullable Section owner) {
        var first = FIRST_WORD.matcher(line);
        var word = first.find() ? first.group(1) : "";
        boolean builtIn = owner == null || DomainsSchema.TYPES.containsKey(owner.type());
        return word.equalsIgnoreCase(KEY)
                || (builtIn && Spelling.nearest(word, List.of(KEY)).isPresent())
                || (!FREE_TEXT_KEYS.contains(word) && FACTOR_TYPE.matcher(line).find());
    }

    private static FileProblem problem(int line, String realm) {
        return FileProblem.error(
                line,
                "this second-factor setting has no effect, so users of " + realm
                        + " who have no second factor log in with only a password; put one indented 'tfa type=oath'"
                        + " directly below the realm's header, or remove the line");
    }
}
