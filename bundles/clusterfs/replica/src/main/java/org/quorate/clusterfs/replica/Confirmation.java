package org.quorate.clusterfs.replica;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/**
 * What the members say of their ring since the last change of the membership. Each says it when it is synced, so who has
 * spoken has the tree; originals never speak. All members hear the same in the same order, and conclude the same.
 */
final class Confirmation {
    private static final long NOTHING = -1;

    private final Map<Member, Long> rings = new HashMap<>();
    private long told = NOTHING;
    private long confirmed;

    void forget() {
        rings.clear();
        told = NOTHING;
        confirmed = 0;
    }

    /** Whether this node has not told that yet. From now on it has. */
    boolean isNews(long ring) {
        boolean news = ring != told;
        told = ring;
        return news;
    }

    /** Takes what a member says. Answers the ring if all say now, for the first time, that a majority is in it; else 0. */
    long add(Member sender, long ring, Collection<Member> members) {
        rings.put(sender, ring);
        boolean agreed =
                ring != confirmed && members.stream().allMatch(member -> rings.getOrDefault(member, 0L) == ring);
        if (!agreed) {
            return 0;
        }
        confirmed = ring;
        return ring;
    }

    /** Returns whether a member other than this one has confirmed a ring. */
    boolean isClaimedBeside(Member self) {
        return rings.entrySet().stream()
                .anyMatch(said -> said.getValue() > 0 && !said.getKey().equals(self));
    }

    boolean haveSpoken(Collection<Member> members) {
        return rings.keySet().containsAll(members);
    }
}
