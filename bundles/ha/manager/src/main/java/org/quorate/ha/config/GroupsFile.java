package org.quorate.ha.config;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.quorate.ha.HaFile;

/** Interprets {@code ha/groups.cfg}. */
final class GroupsFile {
    static final String TYPE = "group";

    private static final Set<String> KEYS = Set.of("nodes", "restricted", "nofailback", "comment");

    /** The nodes of a group, with their priorities. */
    record Group(SectionCheck source, Map<String, Integer> nodes, boolean restricted, boolean nofailback) {}

    final HaSections sections;

    /** The valid groups by name. */
    final Map<String, Group> groups = new LinkedHashMap<>();

    GroupsFile(String text) {
        sections = new HaSections(
                HaFile.GROUPS, text, "the group's services are not started or moved until this is fixed");
        for (var check : sections.all()) {
            if (!check.section().type().equals(TYPE)) {
                check.error("", "the type must be 'group'");
                continue;
            }
            check.allowOnly(KEYS);
            var group = new Group(check, check.nodes(), check.flag("restricted"), check.flag("nofailback"));
            if (check.isValid()) {
                groups.put(check.section().name(), group);
            }
        }
    }

    boolean isEmpty() {
        return sections.all().isEmpty() && sections.orphans().isEmpty();
    }
}
