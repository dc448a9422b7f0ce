package org.quorate.netcheck.cluster;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.quorate.config.ClusterMembers;
import org.quorate.netcheck.CheckException;
import org.quorate.netcheck.CheckPlan;
import org.quorate.netcheck.Reception;
import org.quorate.netcheck.host.Exchange;
import org.quorate.netcheck.probe.Check;
import org.quorate.netcheck.probe.Check.Place;
import org.quorate.netcheck.probe.PacketAuthenticator;
import org.quorate.netcheck.probe.Session;
import org.quorate.threads.Supervised;

/** Machines that are no members and measure with this node, each with a code and sockets of its own. */
final class Guests implements AutoCloseable {
    private static final Logger LOG = System.getLogger(Guests.class.getName());
    private static final Duration OPEN = Duration.ofSeconds(30);
    private static final Duration TURN = Duration.ofSeconds(12);
    private static final int MOST = 8;
    private static final int CODE_BYTES = 16;

    private final SecureRandom random = new SecureRandom();
    private final Set<Exchange> open = ConcurrentHashMap.newKeySet();

    synchronized Reception receive(ClusterMembers members) throws CheckException {
        awaitUsualPort();
        if (open.size() >= MOST) {
            throw new CheckException(
                    MOST + " machines are already running a check with this node; try again in 30 seconds");
        }
        byte[] secret = new byte[CODE_BYTES];
        random.nextBytes(secret);
        var code = HexFormat.of().formatHex(secret);
        var check = new Check(
                members.local().name(),
                random.nextLong(),
                PacketAuthenticator.ofCode(code),
                CheckPlan.USUAL,
                OPEN,
                true);
        try {
            var exchange = new Exchange(check, Participation.places(members));
            open.add(exchange);
            Thread.ofPlatform()
                    .daemon()
                    .name("quorate-netcheck-guest")
                    .start(Supervised.logged(() -> answer(check, exchange)));
            return new Reception(
                    code, exchange.places().stream().collect(Collectors.toMap(Place::link, Place::address)));
        } catch (IOException e) {
            throw new CheckException(String.valueOf(e.getMessage()));
        }
    }

    private void answer(Check check, Exchange exchange) {
        long endNanos = System.nanoTime() + OPEN.toNanos();
        try (exchange) {
            exchange.run(() -> System.nanoTime() - endNanos < 0 && !isDone(check));
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "netcheck: cannot run a check with a non-member: {0}", e.getMessage());
        } finally {
            closed(exchange);
        }
    }

    private synchronized void closed(Exchange exchange) {
        open.remove(exchange);
        notifyAll();
    }

    /** Lets an overlapping join finish its check first: firewalls admit only the usual port, which that check occupies. */
    private synchronized void awaitUsualPort() throws CheckException {
        long deadline = System.nanoTime() + TURN.toNanos();
        try {
            for (long left = TURN.toNanos(); left > 0 && !open.isEmpty(); left = deadline - System.nanoTime()) {
                TimeUnit.NANOSECONDS.timedWait(this, left);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new CheckException("the node is stopping; try again later");
        }
    }

    private static boolean isDone(Check check) {
        return !check.sessions().isEmpty() && check.sessions().stream().allMatch(Session::isOver);
    }

    @Override
    public void close() {
        open.forEach(Exchange::stop);
    }
}
