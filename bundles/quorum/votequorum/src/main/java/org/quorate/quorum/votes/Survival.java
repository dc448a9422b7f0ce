package org.quorate.quorum.votes;

import java.util.Map;
import java.util.Set;

/**
 * What becomes of a count when some of its members fail at once: nobody says goodbye, and nobody comes.
 *
 * @param count of the ring that breaks
 */
public record Survival(VoteRules rules, VoteCount count) {
    /** Whether these members of a quorate ring stay quorate, by their votes or by the tie breaker. */
    public boolean isQuorate(Set<Integer> survivors) {
        return count.quorate() && (votes(survivors) >= needed(survivors) || winTie(survivors, count.highestExpected()));
    }

    /** What these members bring. */
    public int votes(Set<Integer> survivors) {
        return count.members().entrySet().stream()
                .filter(member -> survivors.contains(member.getKey()))
                .mapToInt(Map.Entry::getValue)
                .sum();
    }

    /** What these members need. */
    public int needed(Set<Integer> survivors) {
        return VoteArithmetic.quorum(
                rules.twoNode(), survivors.size(), count.highestExpected(), votes(survivors), count.quorum());
    }

    /** Whether these members are one of two halves, and have the node that decides. */
    boolean winTie(Set<Integer> survivors, int highestExpected) {
        if (rules.tieBreaker().isEmpty() || !count.quorate()) {
            return false; // a tie keeps a quorum, it does not make one
        }
        if (highestExpected % 2 != 0 && !rules.waitForAll()) {
            return false; // the greater part would come back, and not wait
        }
        var decisive = rules.tieBreaker().get().decisive(count.members().navigableKeySet());
        int votes = votes(survivors);
        return decisive.isPresent()
                && survivors.contains(decisive.getAsInt())
                && VoteArithmetic.isTie(votes, count.totalVotes() - votes + withheld(survivors), highestExpected);
    }

    /** The others may soon have votes that one of them does not cast now; how many is not known, but no more than are missing. */
    private int withheld(Set<Integer> survivors) {
        boolean some = count.members().entrySet().stream()
                .anyMatch(member -> member.getValue() == 0 && !survivors.contains(member.getKey()));
        return some ? Math.max(0, count.highestExpected() - count.totalVotes()) : 0;
    }
}
