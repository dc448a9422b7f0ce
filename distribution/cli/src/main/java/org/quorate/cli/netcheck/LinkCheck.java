package org.quorate.cli.netcheck;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.quorate.netcheck.CheckPlan;
import org.quorate.netcheck.Defect;
import org.quorate.netcheck.Finding;
import org.quorate.netcheck.host.Exchange;
import org.quorate.netcheck.host.Places;
import org.quorate.netcheck.probe.Check;
import org.quorate.netcheck.probe.Check.Place;
import org.quorate.netcheck.probe.PacketAuthenticator;

/** Measures for some seconds the way from this machine to a node that listens for it, link by link. */
public final class LinkCheck {
    private static final CheckPlan PLAN = new CheckPlan(500, 1000, 0, 1000, false);
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    /** They may be of this moment, or of a busy machine; a cluster forms in spite of them. */
    private static final Set<Defect> PASSING =
            EnumSet.of(Defect.LOSS, Defect.RATE, Defect.LATENCY, Defect.JITTER, Defect.BOND);

    /** Only transport udp needs it; {@code pvecm netcheck} tells when the node is there. */
    private static final Set<Defect> OF_MULTICAST = EnumSet.of(Defect.MULTICAST_BLOCKED, Defect.MULTICAST_DIES);

    private LinkCheck() {}

    /**
     * What is wrong; failed is what would keep a node out of the ring.
     *
     * @param name of this node
     * @param code that the other one has told
     * @param own address of this machine by link
     * @param places of the other node by link
     */
    public static List<Finding> findings(
            String name, String code, Map<Integer, InetAddress> own, Map<Integer, InetSocketAddress> places)
            throws IOException, InterruptedException {
        var common = new ArrayList<Place>();
        for (var link : places.keySet()) {
            var address = own.get(link);
            if (address != null) {
                common.add(Places.of(link, NetcheckProgram.free(address)));
            }
        }
        var check =
                new Check(name, new SecureRandom().nextLong(), PacketAuthenticator.ofCode(code), PLAN, PATIENCE, false);
        try (var exchange = new Exchange(check, common)) {
            for (var place : exchange.places()) {
                check.add(place, "", Objects.requireNonNull(places.get(place.link())), System.nanoTime());
            }
            exchange.run(exchange::isBusy);
        }
        return NetcheckProgram.pairs(check, check.sessions()).stream()
                .flatMap(pair -> pair.findings().stream())
                .filter(found -> !OF_MULTICAST.contains(found.defect()))
                .map(found -> new Finding(
                        found.defect(),
                        found.failed() && !PASSING.contains(found.defect()),
                        found.text(),
                        found.nextStep()))
                .toList();
    }
}
