package org.quorate.netcheck.probe;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.quorate.netcheck.CheckPlan;
import org.quorate.netcheck.Defect;
import org.quorate.netcheck.Finding;

/** How good one direction is that works, against what Proxmox VE asks of a cluster's network. */
final class Quality {
    /** Of what is lost, "less than 1%". */
    private static final double MOST_LOSS = 0.01;

    /** "Latencies under 5 milliseconds." */
    private static final long MOST_TRIP_NANOS = 5_000_000;

    /** "Rather unlikely with more than three nodes and latencies above around 10 ms." */
    private static final long WORST_TRIP_NANOS = 10_000_000;

    /** There is no figure in the rules, only that jitter hurts: one round trip in twenty is then above that for latency. */
    private static final long MOST_JITTER_NANOS = MOST_TRIP_NANOS;

    /** Fewer tell nothing of how they differ. */
    private static final int ENOUGH_TRIPS = 20;

    /** That the slow packets came through by chance is less likely. */
    private static final double UNLIKELY = 0.001;

    private static final double MOST_MULTICAST_LOSS = 0.1;

    /** Of the packets to the group, at the end, that must be missing so that it counts as dead. */
    private static final int DEAD_TAIL = 10;

    private static final double ODD_SHARE = 0.005;
    private static final int ODD_COUNT = 3;

    /** A machine that is idle sends within. */
    private static final long GRANULARITY_NANOS = 1_500_000;

    private static final double NANOS_OF_MILLI = 1e6;

    private static final String WHEN_IDLE =
            "repeat the check when the machines are idle; the load also affects a cluster";

    private final CheckPlan plan;
    private final Half half;
    private final Sent sent;
    private final ReceiveStats heard;

    /** Of both machines together: as much of the jitter may be theirs. */
    private final long lateNanos;

    Quality(CheckPlan plan, Half half, ReceiveStats heard, Optional<Sent> back) {
        this.plan = plan;
        this.half = half;
        this.sent = half.sender().sent();
        this.heard = heard;
        this.lateNanos = late(sent) + back.map(Quality::late).orElse(0L);
    }

    void judge(List<Finding> findings) {
        address(findings);
        loss(findings);
        trips(findings);
        size(findings);
        multicast(findings);
        order(findings);
    }

    private static long late(Sent sent) {
        return Math.max(0, sent.lateMicros() * 1000L - GRANULARITY_NANOS);
    }

    private void address(List<Finding> findings) {
        var own = Addresses.text(half.own());
        heard.seenFrom()
                .map(Addresses::text)
                .ifPresent(seen -> findings.add(new Finding(
                        Defect.TRANSLATED,
                        true,
                        half.other() + " sees the packets of " + half.node() + " come from " + seen + ", not from "
                                + own,
                        "remove the address translation (NAT, masquerading) or the second address: nodes identify"
                                + " each other by address")));
    }

    private void loss(List<Finding> findings) {
        double share = share(sent.counted(), heard.counted());
        if (share < MOST_LOSS) {
            return;
        }
        double slow = share(sent.slow(), heard.slow());
        double fast = share(sent.fast(), heard.fast());
        boolean onlyIfMany = slow < fast / 4 && Math.pow(1 - fast, sent.slow()) < UNLIKELY;
        if (onlyIfMany) {
            double seconds = heard.fastMicros() / 1e6;
            findings.add(new Finding(
                    Defect.RATE,
                    true,
                    text(
                            "packet loss is %.1f%% at %d packets per second but negligible at a low rate; about %.0f"
                                    + " packets per second get through",
                            100 * fast, 1_000_000 / plan.intervalMicros(), seconds > 0 ? heard.fast() / seconds : 0.0),
                    "check for a rate limit or a slow or congested link (ethtool, tc qdisc, storm control on"
                            + " the switch)"));
        } else {
            findings.add(new Finding(
                    Defect.LOSS,
                    true,
                    text("packet loss is %.1f%% of %d packets; it must be below 1%%", 100 * share, sent.counted()),
                    "check cables, ports and their error counters (ip -s link, ethtool -S), and check for a"
                            + " duplicate address"));
        }
    }

    private void trips(List<Finding> findings) {
        var trips = half.sender().trips();
        if (trips.count() < ENOUGH_TRIPS) {
            return;
        }
        // What the machines were late by is not the network's; but it is not quicker than its quick round trips.
        long network = Math.max(trips.quickNanos(), trips.medianNanos() - lateNanos);
        double millis = network / NANOS_OF_MILLI;
        if (trips.medianNanos() > MOST_TRIP_NANOS && network <= MOST_TRIP_NANOS) {
            findings.add(new Finding(
                    Defect.LATENCY,
                    false,
                    text(
                            "a round trip takes %.1f ms (the fastest %.1f ms), but the machines had a scheduling delay"
                                    + " of %.1f ms: they are busy",
                            trips.medianNanos() / NANOS_OF_MILLI,
                            trips.quickNanos() / NANOS_OF_MILLI,
                            lateNanos / NANOS_OF_MILLI),
                    WHEN_IDLE));
        } else if (network > WORST_TRIP_NANOS) {
            findings.add(new Finding(
                    Defect.LATENCY,
                    true,
                    text(
                            "a round trip takes %.1f ms, more than 10 ms: too slow for a cluster of more than three nodes",
                            millis),
                    "use a network within one site; a remote machine can be a QNetd server"));
        } else if (network > MOST_TRIP_NANOS) {
            findings.add(new Finding(
                    Defect.LATENCY,
                    true,
                    text(
                            "a round trip takes %.1f ms, more than 5 ms: this may work for two or three nodes, but is"
                                    + " not guaranteed",
                            millis),
                    "use a dedicated cluster network within one site"));
        }
        if (trips.jitterNanos() > MOST_JITTER_NANOS && trips.jitterNanos() - lateNanos <= MOST_JITTER_NANOS) {
            findings.add(new Finding(
                    Defect.JITTER,
                    false,
                    text(
                            "round trips vary by %.1f ms, but the machines had a scheduling delay of %.1f ms: they are busy",
                            trips.jitterNanos() / NANOS_OF_MILLI, lateNanos / NANOS_OF_MILLI),
                    WHEN_IDLE));
        } else if (trips.jitterNanos() > MOST_JITTER_NANOS) {
            findings.add(new Finding(
                    Defect.JITTER,
                    true,
                    text(
                            "round trips vary: most take %.1f ms, 5%% take at least %.1f ms longer, the longest takes %.1f ms",
                            trips.medianNanos() / NANOS_OF_MILLI,
                            trips.jitterNanos() / NANOS_OF_MILLI,
                            trips.worstNanos() / NANOS_OF_MILLI),
                    "keep storage, backup and guest traffic off this network, or use a dedicated cluster network"));
        }
    }

    private void size(List<Finding> findings) {
        if (sent.pathBytes() > 0 && sent.pathBytes() < sent.interfaceBytes()) {
            findings.add(new Finding(
                    Defect.MTU,
                    true,
                    "packets above " + sent.pathBytes() + " bytes do not arrive, although the interface MTU allows "
                            + sent.interfaceBytes() + ": the path MTU is too small",
                    "set the same MTU on all interfaces, bridges, VLANs and tunnels on the path (ip link"
                            + " show), or set the interfaces to " + sent.pathBytes()));
        }
    }

    private void multicast(List<Finding> findings) {
        if (sent.group() < DEAD_TAIL) {
            return;
        }
        double lost = share(sent.group(), heard.group());
        int tail = sent.group() - heard.lastGroup();
        boolean goes = share(sent.lengthy(), heard.lengthy()) < 0.5;
        boolean dies = heard.group() >= ODD_COUNT
                && heard.group() * 2 >= heard.lastGroup()
                && tail >= Math.max(DEAD_TAIL, sent.group() / 10);
        if (dies && goes) {
            findings.add(new Finding(
                    Defect.MULTICAST_DIES,
                    plan.needsMulticast(),
                    text(
                            "multicast stops after about %.0f s while unicast continues: IGMP snooping without an IGMP querier",
                            secondsTo(heard.lastGroup())),
                    "enable an IGMP querier in this network, or disable IGMP snooping on its switches and bridges"));
        } else if (lost > MOST_MULTICAST_LOSS && lost > 2 * share(sent.slow(), heard.slow())) {
            findings.add(new Finding(
                    Defect.MULTICAST_BLOCKED,
                    plan.needsMulticast(),
                    heard.group() == 0
                            ? "multicast does not arrive at all"
                            : text("multicast packet loss is %.0f%%", 100 * lost),
                    plan.needsMulticast()
                            ? "allow multicast in switches and firewalls, or use transport knet"
                            : "no action is needed unless you use transport udp; knet and udpu do not need multicast"));
        }
    }

    /** From the begin of the slow packets to the packet to the group that has this number. */
    private double secondsTo(int group) {
        int inSlow = Session.SLOW_COUNT / Session.GROUP_EVERY;
        if (group <= inSlow) {
            return 2.0 * group / inSlow;
        }
        return 2 + plan.count() * (plan.intervalMicros() / 1e6) + (group - inSlow) * (plan.longIntervalMillis() / 1e3);
    }

    private void order(List<Finding> findings) {
        odd(
                Defect.DUPLICATED,
                heard.duplicated(),
                "arrive twice",
                "check for a loop between switches, mirrored ports, or a bond of mode broadcast",
                findings);
        odd(
                Defect.REORDERED,
                heard.reordered(),
                "arrive out of order",
                "check for a bond of mode balance-rr or unequal paths; prefer active-backup or LACP with"
                        + " layer2+3 hashing",
                findings);
    }

    private void odd(Defect defect, int count, String what, String nextStep, List<Finding> findings) {
        if (count >= ODD_COUNT && count >= ODD_SHARE * heard.counted()) {
            findings.add(new Finding(
                    defect,
                    false,
                    text("%.1f%% of the packets ", 100.0 * count / Math.max(1, heard.counted())) + what,
                    nextStep));
        }
    }

    private static double share(long sent, long heard) {
        return sent <= 0 ? 0 : Math.clamp(1 - (double) heard / sent, 0, 1);
    }

    private static String text(String format, Object... values) {
        return String.format(Locale.ROOT, format, values);
    }
}
