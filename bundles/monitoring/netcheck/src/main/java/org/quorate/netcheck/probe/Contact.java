package org.quorate.netcheck.probe;

import org.quorate.netcheck.Defect;
import org.quorate.netcheck.Finding;

/** Why nothing arrives, by what the sender has seen. */
final class Contact {
    /** One may have been under way when the other node began to listen. */
    private static final int MANY_DENIALS = 3;

    private Contact() {}

    static Finding lost(Half half) {
        var sender = half.sender();
        var other = half.other();
        var target = Addresses.text(half.target());
        var place = target + ", UDP port " + half.target().getPort();
        var claimed = sender.claimed().map(Addresses::text);
        if (claimed.isPresent() && !claimed.get().equals(target)) {
            return failed(
                    Defect.WRONG_ADDRESS,
                    "the address of " + other + " is " + claimed.get() + ", but packets for it go to " + target,
                    "correct the name or address of " + other + " in /etc/hosts, DNS or corosync.conf of "
                            + half.node());
        }
        if (sender.denied() >= MANY_DENIALS) {
            return failed(
                    Defect.DUPLICATE_ADDRESS,
                    "a machine other than " + other + " answers for " + target,
                    "find the machines that use the address (ip neigh, arping -D) and assign it to only one");
        }
        if (sender.refusal().isPresent()) {
            return failed(
                    Defect.REFUSED_HERE,
                    half.node() + " blocks outgoing packets to " + place + " ("
                            + sender.refusal().get() + ")",
                    "check its firewall and routes (nft list ruleset, ip route get " + target + ")");
        }
        if (half.heard().anything()) {
            return failed(
                    Defect.ONE_WAY,
                    "one way only: nothing that " + half.node() + " sends arrives at " + other + ", but what " + other
                            + " sends arrives",
                    "check the firewall of " + other + " for UDP port "
                            + half.target().getPort()
                            + ", and check for a switch port or cable that has failed in one direction");
        }
        if (sender.unreachable() > 0) {
            return failed(
                    Defect.NOBODY_LISTENS,
                    "the machine at " + target + " reports that nothing is listening on UDP port "
                            + half.target().getPort(),
                    "start the check there too, or correct the port; a firewall that rejects packets has the"
                            + " same effect");
        }
        if (sender.machineAnswers()) {
            return failed(
                    Defect.PORT_BLOCKED,
                    "the machine at " + target + " answers ping, but no packets get through on UDP port "
                            + half.target().getPort(),
                    "allow UDP ports " + (half.target().getPort() == 5404 ? 5404 : 5405)
                            + " to 5412 in the firewalls on and between both machines, and make sure"
                            + " the check is running there");
        }
        return failed(
                Defect.SILENT,
                "no packets received from " + place + ", and its machine does not answer ping",
                "check that the machine is up, that both are in the same network (ip addr), and that"
                        + " cabling and VLAN are correct");
    }

    private static Finding failed(Defect defect, String text, String nextStep) {
        return new Finding(defect, true, text, nextStep);
    }
}
