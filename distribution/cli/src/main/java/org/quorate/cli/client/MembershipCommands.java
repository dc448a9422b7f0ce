package org.quorate.cli.client;

import org.quorate.cli.netcheck.LinkCheck;
import org.quorate.launcher.ProvisioningBridge;
import org.quorate.launcher.StartException;
import org.quorate.provisioning.Progress;
import org.quorate.provisioning.ProvisioningException;
import org.quorate.provisioning.Request;
import org.quorate.provisioning.operation.Provisioner;

/** The {@code pvecm} commands that change the cluster membership of this node: create, add, leave and the hidden worker. */
final class MembershipCommands {
    private MembershipCommands() {}

    /** Executes a request for the node in the selected home, prints the outcome, and returns the exit code. */
    static int execute(Request request, PvecmOptions options, Progress progress) throws StartException {
        ProxmoxHome.refuse(options.home(), "use 'create', 'add' or 'delnode' of /usr/bin/pvecm, or the web interface");
        var provisioner = new Provisioner(new SocketNode(options.home()), LinkCheck::findings, new TerminalPrompts());
        try {
            var outcome = provisioner.execute(request, progress);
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
