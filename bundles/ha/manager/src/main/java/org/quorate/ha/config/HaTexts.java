package org.quorate.ha.config;

import java.util.Set;
import org.quorate.ha.HaFile;

/**
 * The input of a {@link HaConfig}. A file that does not exist has the empty text.
 *
 * @param lastValidRules the rules that were in force before
 * @param nodes the names of the cluster's nodes
 */
public record HaTexts(String resources, String rules, String groups, String lastValidRules, Set<String> nodes) {
    /** Copies the nodes. */
    public HaTexts {
        nodes = Set.copyOf(nodes);
    }

    /** Returns a copy with another text of one file. */
    public HaTexts with(HaFile file, String text) {
        return new HaTexts(
                file == HaFile.RESOURCES ? text : resources,
                file == HaFile.RULES ? text : rules,
                file == HaFile.GROUPS ? text : groups,
                lastValidRules,
                nodes);
    }
}
