package org.quorate.tools.bench;

import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;

/** The performance target of a metric. */
sealed interface Target {
    /** Returns the text for reports; empty if there is no target. */
    String text();

    /** Returns whether the target is met; empty if there is no target or the required peer result is missing. */
    Optional<Boolean> met(double quorate, OptionalDouble peer);

    /** No target; the metric is informational. */
    record None() implements Target {
        @Override
        public String text() {
            return "";
        }

        @Override
        public Optional<Boolean> met(double quorate, OptionalDouble peer) {
            return Optional.empty();
        }
    }

    /** A minimum rate, as a multiple of the peer's. */
    record AtLeastOfPeer(double times) implements Target {
        @Override
        public String text() {
            return times == 1 ? ">= peer" : ">= " + String.format(Locale.ROOT, "%.1f", times) + " peer";
        }

        @Override
        public Optional<Boolean> met(double quorate, OptionalDouble peer) {
            return peer.isPresent() ? Optional.of(quorate >= times * peer.getAsDouble()) : Optional.empty();
        }
    }

    /** A time no longer than the peer's. */
    record AtMostPeer() implements Target {
        @Override
        public String text() {
            return "<= peer";
        }

        @Override
        public Optional<Boolean> met(double quorate, OptionalDouble peer) {
            return peer.isPresent() ? Optional.of(quorate <= peer.getAsDouble()) : Optional.empty();
        }
    }

    /** A maximum time, as a fraction of the peer's. */
    record AtMostOfPeer(double share) implements Target {
        @Override
        public String text() {
            return "<= " + String.format(Locale.ROOT, "%.1f", share) + " peer";
        }

        @Override
        public Optional<Boolean> met(double quorate, OptionalDouble peer) {
            return peer.isPresent() ? Optional.of(quorate <= share * peer.getAsDouble()) : Optional.empty();
        }
    }

    /** An absolute limit. */
    record AtLeast(double limit) implements Target {
        @Override
        public String text() {
            return ">= " + String.format(Locale.ROOT, "%.0f", limit);
        }

        @Override
        public Optional<Boolean> met(double quorate, OptionalDouble peer) {
            return Optional.of(quorate >= limit);
        }
    }

    /** An absolute limit. */
    record AtMost(double limit) implements Target {
        @Override
        public String text() {
            return "<= " + String.format(Locale.ROOT, limit == Math.rint(limit) ? "%.0f" : "%.2f", limit);
        }

        @Override
        public Optional<Boolean> met(double quorate, OptionalDouble peer) {
            return Optional.of(quorate <= limit);
        }
    }
}
