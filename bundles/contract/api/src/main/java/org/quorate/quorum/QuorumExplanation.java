package org.quorate.quorum;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Explains why a partition is or is not quorate, in numbers and in text, so that clients need not repeat the
 * calculation.
 *
 * @param quorate whether the partition is quorate
 * @param reason one sentence with the votes present, the votes required and the rule that applies
 * @param present votes present
 * @param required votes required for quorum
 * @param expected expected votes
 * @param sources all vote holders, members first
 * @param tolerated how many more nodes, whichever they are, can fail simultaneously; 0 without quorum. Members that
 *     cannot store changes lower this number.
 * @param fatal names of the members whose failure alone would end the quorum or block all writes
 * @param blocked operations that are currently unavailable; not empty even with quorum if members cannot store changes
 * @param remedies actions that would restore quorum, fastest first, and actions that would repair members
 * @param since when this state began; empty if it has not changed since this node started observing
 * @param event the ring that caused this state, as shown in logs and by {@code pvecm status}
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

    /** Copies the lists. */
    public QuorumExplanation {
        sources = List.copyOf(sources);
        fatal = List.copyOf(fatal);
        blocked = List.copyOf(blocked);
        remedies = List.copyOf(remedies);
    }

    /** Returns whether the partition is quorate, but too few of its members can store changes to acknowledge a write. */
    public boolean lacksStorage() {
        return quorate && tolerated == 0 && fatal.isEmpty() && !blocked.isEmpty();
    }

    /**
     * Describes a vote holder: a node or the QDevice.
     *
     * @param counted whether its votes are included in the tally
     * @param lastProof the latest evidence that it is alive and voting; empty if this node has never had any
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
     * Records evidence that a vote holder is alive.
     *
     * @param by a description of the evidence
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
     * Returns the explanation as an ordered map for JSON output, identical for all front ends. As in the REST API,
     * names are lower case and times are seconds since 1970. Booleans remain booleans, because many scripting languages
     * treat 0 as true.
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
