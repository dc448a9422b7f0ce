package org.quorate.totem.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.totem.identity.Claim.Standing.ESTABLISHED;
import static org.quorate.totem.identity.Claim.Standing.PROBING;
import static org.quorate.totem.identity.Claim.Standing.RUNNING;
import static org.quorate.totem.identity.Claim.Standing.STOOD_DOWN;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class IdentityTest {
    private static final long STEP_NANOS = 10_000_000;

    private long now;

    private final class Process implements Identity.Host {
        final Identity identity;
        final List<Claim> sent = new ArrayList<>();
        boolean admitted;
        int reclaims;

        Process(long number) {
            identity = new Identity(number, this, now);
        }

        @Override
        public void broadcast(Claim claim) {
            sent.add(claim);
        }

        @Override
        public void admit() {
            admitted = true;
        }

        @Override
        public void standDown() {}

        @Override
        public void reclaimAddresses() {
            reclaims++;
        }
    }

    /** Runs connected processes. */
    private void run(int millis, Process... processes) {
        for (long end = now + millis * 1_000_000L; now < end; now += STEP_NANOS) {
            for (var sender : processes) {
                sender.identity.tick(now);
                var claims = List.copyOf(sender.sent);
                sender.sent.clear();
                claims.forEach(claim -> List.of(processes).forEach(to -> to.identity.received(claim, now)));
            }
        }
    }

    private Process established(long number) {
        var process = new Process(number);
        run(300, process);
        process.identity.established(now);
        return process;
    }

    @Test
    void aCloneIsNeverAdmittedAlsoAfterTheOriginalHasGone() {
        var original = established(1);
        var clone = new Process(2);
        run(1000, original, clone);
        assertThat(original.identity.standing()).isEqualTo(ESTABLISHED);
        assertThat(original.identity.hasRival(now)).isTrue();
        assertThat(original.reclaims).isPositive();

        run(60_000, clone);
        var restarted = new Process(3);
        run(400, restarted, clone);
        assertThat(restarted.admitted).isTrue();
        assertThat(clone.admitted).isFalse();
        assertThat(clone.reclaims).isZero();

        restarted.reclaims = 0;
        run(11_000, restarted);
        assertThat(restarted.reclaims).as("after the clone's last claim").isPositive();
        assertThat(restarted.identity.hasRival(now)).isFalse();
    }

    @Test
    void delayedClaimsAndObjectionsOfAnEarlierProcessDoNotStopARestart() {
        var restarted = new Process(3);
        restarted.identity.received(new Claim(1, ESTABLISHED, 1_000_000, 0), now);
        restarted.identity.received(new Claim(1, ESTABLISHED, 1_000_000, 2), now);
        run(300, restarted);
        assertThat(restarted.identity.standing()).isEqualTo(RUNNING);
    }

    @Test
    void aStallDoesNotShortenTheProbing() {
        var process = new Process(1);
        process.identity.tick(now);
        process.identity.tick(now + 1000 * STEP_NANOS);
        assertThat(process.identity.standing()).isEqualTo(PROBING);
    }

    @Test
    void anOlderCloneThatWasIsolatedGivesWayToAMember() {
        var clone = new Process(2);
        run(60_000, clone);
        var original = established(1);
        run(200, original, clone);
        assertThat(clone.identity.standing()).isEqualTo(STOOD_DOWN);
        assertThat(original.identity.standing()).isEqualTo(ESTABLISHED);
    }

    @Test
    void aCloneThatHasEnteredTheRingGivesWayToTheEarlierMember() {
        var clone = new Process(2);
        run(60_000, clone);
        var original = established(1);
        run(1000, original);
        clone.identity.established(now);
        run(2100, original, clone);
        assertThat(clone.identity.standing()).isEqualTo(STOOD_DOWN);
        assertThat(original.identity.standing()).isEqualTo(ESTABLISHED);
    }

    @Test
    void exactlyOneOfTwoSurvivesLossDelayAndChangingRanks() {
        for (int seed = 0; seed < 2000; seed++) {
            var random = new Random(seed);
            var both = List.of(new Process(1), new Process(2));
            for (int step = 0; step < 300; step++, now += STEP_NANOS) {
                int index = random.nextInt(2);
                var sender = both.get(index);
                sender.identity.tick(now);
                if (random.nextInt(40) == 0) {
                    sender.identity.established(now);
                }
                if (!sender.sent.isEmpty() && random.nextInt(10) == 0) {
                    both.get(1 - index).identity.received(sender.sent.get(random.nextInt(sender.sent.size())), now);
                }
            }
            run(2100, both.getFirst(), both.getLast());
            assertThat(both)
                    .as("seed %d", seed)
                    .filteredOn(process -> process.identity.standing() == STOOD_DOWN)
                    .hasSize(1);
        }
    }
}
