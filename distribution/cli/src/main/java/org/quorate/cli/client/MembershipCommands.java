package org.quorate.cli.client;

import org.quorate.cli.netcheck.LinkCheck;
import org.quorate.launcher.ProvisioningBridge;
import org.quorate.launcher.StartException;
import org.quorate.provisioning.JoinOptions;
import org.quorate.provisioning.JoinRequest;
import org.quorate.provisioning.Outcome;
import org.quorate.provisioning.Progress;
import org.quorate.provisioning.ProvisioningException;
import org.quorate.provisioning.Request;
import org.quorate.provisioning.operation.Provisioner;

/** The {@code pvecm} commands that change the cluster membership of this node: create, add, leave and the hidden worker. */
final class MembershipCommands {
    private MembershipCommands() {}

    /** Executes a request for the node in the selected home, prints the outcome, and returns the exit code. */
    static int execute(Request request, PvecmOptions options, Progress progress) throws StartException {
        return execute(request, JoinOptions.NONE, options, progress);
    }

    /** Executes a request, with the options if it is a join. */
    static int execute(Request request, JoinOptions join, PvecmOptions options, Progress progress)
            throws StartException {
        var provisioner = new Provisioner(new SocketNode(options.home()), LinkCheck::findings, new TerminalPrompts());
        try {
            Outcome outcome;
            if (request instanceof JoinRequest add && join.keepGuests() && ProxmoxHome.isOfPackage(options.home())) {
                outcome = provisioner.joinBelowProxmox(add, join, progress);
            } else {
                ProxmoxHome.refuse(
                        options.home(),
                        "use 'create', 'add' or 'delnode' of /usr/bin/pvecm, or the web interface"
                                + (request instanceof JoinRequest ? "; to join with guests, add --keep-guests" : ""));
                outcome = provisioner.execute(request, join, progress);
            }
            System.out.println(options.json() ? outcome.json() : outcome.text());
            return 0;
        } catch (ProvisioningException e) {
            throw ProvisioningBridge.translate(e);
        }
    }

    /** Returns a callback that prints warnings to standard error. */
    static Progress warnings(String command) {
        return warning -> System.err.println(command + ": warning: " + warning);
    }
}
