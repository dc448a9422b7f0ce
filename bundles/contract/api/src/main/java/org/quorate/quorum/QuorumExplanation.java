package org.quorate.quorum;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Why a partition may act or may not, in numbers for programs and in words for people. Programs that show the arithmetic
 * need not repeat it.
 *
 * @param quorate whether it may act
 * @param reason one sentence: what there is, what is needed, and by which rule
 * @param present votes that are there
 * @param required votes that are needed
 * @param expected votes that there should be
 * @param sources all who have votes, members first
 * @param tolerated so many more nodes may fail at once, whichever they are; 0 without quorum. Members that cannot store
 *     changes lower it.
 * @param fatal names of the members of which any one ends the quorum, or all writes, by failing
 * @param blocked what is not possible now; not empty despite quorum if members cannot store changes
 * @param remedies what would restore the quorum, quickest first, and what would repair members
 * @param since when it became so; absent if it has been so since this node began to look
 * @param event the ring by which it became so, as logs and {@code pvecm status} name it
 */
public record QuorumExplanation(
        boolean quorate,
        String reason,
        int present,
        int required,
        int expected,
        List<Source> sources,
        int tolerated,
        List<String> fatal,
        List<String> blocked,
        List<String> remedies,
        Optional<Instant> since,
        Optional<String> event) {

    /** Takes copies. */
    public QuorumExplanation {
        sources = List.copyOf(sources);
        fatal = List.copyOf(fatal);
        blocked = List.copyOf(blocked);
        remedies = List.copyOf(remedies);
    }

    /**
     * Somebody with votes.
     *
     * @param counted whether its votes are in the count
     * @param lastProof that it is there, and votes; absent if this node never had one
     */
    public record Source(int nodeId, String name, int votes, boolean counted, Optional<Proof> lastProof) {
        private Map<String, Object> document() {
            var document = new LinkedHashMap<String, Object>();
            document.put("type", "node");
            document.put("nodeid", Integer.toUnsignedLong(nodeId));
            document.put("name", name);
            document.put("votes", votes);
            document.put("counted", counted);
            document.put("last_proof", lastProof.map(Proof::document));
            return document;
        }
    }

    /**
     * What has shown that a source is there.
     *
     * @param by what it was, in words
     */
    public record Proof(Instant time, String by) {
        private Map<String, Object> document() {
            var document = new LinkedHashMap<String, Object>();
            document.put("time", time.getEpochSecond());
            document.put("by", by);
            return document;
        }
    }

    /**
     * For programs, the same whichever surface they ask, to be written as JSON in this order. Names and times are those of the REST API, in small
     * letters and in seconds since 1970. What is true or false stays so: in many a script 0 counts as true.
     */
    public Map<String, Object> document() {
        var document = new LinkedHashMap<String, Object>();
        document.put("quorate", quorate);
        document.put("reason", reason);
        document.put("required", required);
        document.put("present", present);
        document.put("expected", expected);
        document.put("sources", sources.stream().map(Source::document).toList());
        document.put("tolerated", tolerated);
        document.put("fatal", fatal);
        document.put("blocked", blocked);
        document.put("remedies", remedies);
        document.put("since", since.map(Instant::getEpochSecond));
        document.put("event", event);
        return document;
    }
}
