package org.quorate.fence;

import java.util.List;

/**
 * A staged change of the fence configuration. It contains no secret.
 *
 * @param staged whether {@code ha/fence.cfg.new} exists; false after a commit
 * @param revision identifies the state of the staged and the active file
 * @param difference the removed and added lines, as {@code -NUMBER: TEXT} and {@code +NUMBER: TEXT}; then the removed and
 *     replaced secrets, as {@code -PATH} and {@code +PATH: ***}
 * @param problems what blocks a commit, each with file, line and remedy
 * @param warnings what does not block a commit
 * @param tests the results of the status queries; empty if there were none
 */
public record FenceChange(
        boolean staged,
        String revision,
        List<String> difference,
        List<String> problems,
        List<String> warnings,
        List<FencePath> tests) {
    /** Copies the lists. */
    public FenceChange {
        difference = List.copyOf(difference);
        problems = List.copyOf(problems);
        warnings = List.copyOf(warnings);
        tests = List.copyOf(tests);
    }
}
