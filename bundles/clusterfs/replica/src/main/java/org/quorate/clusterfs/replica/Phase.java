package org.quorate.clusterfs.replica;

import java.util.List;
import java.util.stream.Collectors;

/** The phase of a replica, with the state that exists only in that phase. */
sealed interface Phase {
    Mode mode();

    /** Describes the phase for an operator. */
    String text();

    record Start() implements Phase {
        @Override
        public Mode mode() {
            return Mode.START;
        }

        @Override
        public String text() {
            return "joining the group";
        }
    }

    record StartSync(StateRound round) implements Phase {
        @Override
        public Mode mode() {
            return Mode.START_SYNC;
        }

        @Override
        public String text() {
            return round.missing().stream()
                    .map(Member::toString)
                    .collect(Collectors.joining(", ", "waiting for the state of ", ""));
        }
    }

    record Synced() implements Phase {
        @Override
        public Mode mode() {
            return Mode.SYNCED;
        }

        @Override
        public String text() {
            return "synced";
        }

        static String textWithout(List<Integer> nodes) {
            var names = nodes.stream()
                    .map(id -> "node " + Integer.toUnsignedString(id))
                    .toList();
            return "waiting for the file system of " + String.join(", ", names)
                    + ": too few voting nodes have a usable copy; see their logs";
        }
    }

    record Updating(UpdateRound round) implements Phase {
        @Override
        public Mode mode() {
            return Mode.UPDATE;
        }

        @Override
        public String text() {
            return "waiting for the copy of " + round.leader();
        }
    }

    /** This node is a learner: the other members continue without it. */
    record Fetching(Snapshot snapshot) implements Phase {
        @Override
        public Mode mode() {
            return Mode.UPDATE;
        }

        @Override
        public String text() {
            return snapshot.text();
        }
    }

    /** Changes were dropped for lack of quorum. Only another round makes the copy current again. */
    record Behind() implements Phase {
        @Override
        public Mode mode() {
            return Mode.BEHIND;
        }

        @Override
        public String text() {
            return "waiting for quorum";
        }
    }

    record Left(String why) implements Phase {
        @Override
        public Mode mode() {
            return Mode.LEFT;
        }

        @Override
        public String text() {
            return "out of the group: " + why;
        }
    }
}
