package org.quorate.storage.drbd;

import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;
import org.quorate.storage.drbd.core.Inspection;
import org.quorate.storage.drbd.core.Plan;
import org.quorate.storage.drbd.core.RefusedException;
import org.quorate.storage.drbd.core.Step;

/**
 * Creates and executes plans.
 *
 * @param pollInterval the pause between two of the {@link #POLLS} checks for the connection
 */
record Resolver(Session.Opener sessions, Duration pollInterval) {
    static final int POLLS = 60;

    /** Both nodes of a resource. Close it to release them. */
    private record Pair(String survivor, Session kept, String victim, Session discarded) implements AutoCloseable {
        Session of(String node) {
            return node.equals(survivor) ? kept : discarded;
        }

        Plan plan() throws RefusedException, InterruptedException {
            return Plan.of(survivor, inspect(survivor), victim, inspect(victim));
        }

        private Inspection inspect(String node) throws RefusedException, InterruptedException {
            try {
                return of(node).inspect();
            } catch (IOException e) {
                throw unreachable(node, e);
            }
        }

        String summary(String node) throws InterruptedException {
            try {
                return "State on " + node + ": " + of(node).state().summary();
            } catch (IOException e) {
                return "State on " + node + ": unknown, " + e.getMessage();
            }
        }

        @Override
        public void close() {
            kept.close();
            discarded.close();
        }
    }

    /** Reads the present state of both nodes, and changes nothing. */
    Plan plan(String resource, String survivor, String victim) throws RefusedException, InterruptedException {
        try (var pair = open(resource, survivor, victim)) {
            return pair.plan();
        }
    }

    /**
     * Executes a plan if it still fits the state.
     *
     * @throws IOException if a step failed; the log then has the remaining state and the way to continue
     */
    void execute(Plan plan, Consumer<String> log) throws RefusedException, IOException, InterruptedException {
        try (var pair = open(plan.resource(), plan.survivor(), plan.victim())) {
            if (!pair.plan().equals(plan)) {
                throw new RefusedException("the state of " + plan.resource()
                        + " has changed since the steps were shown; run the command again");
            }
            int completed = 0;
            boolean connected = false;
            try {
                for (var step : plan.steps()) {
                    run(pair.of(step.node()), step, "Step " + (completed + 1) + " " + step, log);
                    completed++;
                    if (step.action() == Step.Action.CONNECT) {
                        log.accept("Waiting for the nodes to connect");
                        awaitConnection(pair);
                        connected = true;
                    }
                }
            } catch (IOException e) {
                log.accept(pair.summary(plan.survivor()));
                log.accept(pair.summary(plan.victim()));
                plan.recovery(completed, connected).forEach(log);
                throw e;
            } catch (InterruptedException e) {
                plan.recovery(completed, connected).forEach(log);
                throw e;
            }
            log.accept(pair.summary(plan.survivor()));
            log.accept(pair.summary(plan.victim()));
        }
    }

    private static void run(Session session, Step step, String title, Consumer<String> log)
            throws IOException, InterruptedException {
        try {
            if (step.isNeeded(session.state())) {
                log.accept(title);
                session.run(step);
            } else {
                log.accept(title + " (skipped: already in this state)");
            }
        } catch (IOException e) {
            throw new IOException("a step failed on " + step.node() + ": " + e.getMessage(), e);
        }
    }

    private void awaitConnection(Pair pair) throws IOException, InterruptedException {
        for (int poll = 0; poll < POLLS; poll++) {
            var victim = pair.discarded().state();
            if (victim.followsPeer()) {
                return;
            }
            if (victim.isStandAlone() || pair.kept().state().isStandAlone()) {
                throw new IOException("DRBD dropped the connection again; read the kernel log on both nodes");
            }
            Thread.sleep(pollInterval);
        }
        throw new IOException("the nodes did not connect within "
                + pollInterval.multipliedBy(POLLS).toSeconds() + " s; check the replication network");
    }

    private Pair open(String resource, String survivor, String victim) throws RefusedException, InterruptedException {
        var kept = open(resource, survivor);
        try {
            return new Pair(survivor, kept, victim, open(resource, victim));
        } catch (RefusedException | InterruptedException | RuntimeException e) {
            kept.close();
            throw e;
        }
    }

    private Session open(String resource, String node) throws RefusedException, InterruptedException {
        try {
            return sessions.open(node, resource);
        } catch (IOException e) {
            throw unreachable(node, e);
        }
    }

    private static RefusedException unreachable(String node, IOException cause) {
        return new RefusedException("cannot inspect DRBD on " + node + ": " + cause.getMessage());
    }
}
