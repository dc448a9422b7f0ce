package org.quorate.access.command;

import java.security.GeneralSecurityException;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.NodeCertificates;
import org.quorate.access.users.SignedCredentials;
import org.quorate.config.KnownNodes;
import org.quorate.node.mode.PassiveMode;
import org.quorate.spi.command.Audited;
import org.quorate.spi.command.CommandFailedException;

/**
 * Gives {@code pvesh} what it needs to call this node's REST API, as three lines: the value of {@code --rest}, the
 * certificate's fingerprint ({@code -} if there is none yet), and the credential.
 */
@Component(service = CredentialCommands.class)
@GogoCommand(
        scope = "rest",
        function = {"readaccess", "writeaccess"})
public final class CredentialCommands {
    private final @Nullable String listen;
    private final SignedCredentials credentials;
    private final NodeCertificates certificates;
    private final KnownNodes nodes;

    /** Creates the commands. */
    @Activate
    public CredentialCommands(
            BundleContext context,
            @Reference SignedCredentials credentials,
            @Reference NodeCertificates certificates,
            @Reference KnownNodes nodes) {
        this.listen = context.getProperty("quorate.rest");
        this.credentials = credentials;
        this.certificates = certificates;
        this.nodes = nodes;
    }

    /** Issues a credential for GET requests. */
    @Descriptor("Issues the credential with which pvesh reads as root@pam")
    public String readaccess() throws CommandFailedException, InterruptedException {
        return access(false);
    }

    /** Issues a credential for all requests. The audit record names the user behind the changes that follow. */
    @Audited
    @Descriptor("Issues the credential with which pvesh makes changes as root@pam")
    public String writeaccess() throws CommandFailedException, InterruptedException {
        return access(true);
    }

    private String access(boolean modifies) throws CommandFailedException, InterruptedException {
        if (listen == null) {
            int port = PassiveMode.isBelowProxmox() ? 8007 : 8006;
            throw new CommandFailedException("this node runs without the REST API; restart it with"
                    + " '--rest " + port + "', or with '--rest 127.0.0.1:" + port + "' for this machine only"
                    + " (Debian package: QUORATE_REST in /etc/default/quorate)");
        }
        try {
            var fingerprint = certificates.fingerprint(nodes.members().local().name());
            return String.join("\n", listen, fingerprint.orElse("-"), credentials.issue(modifies));
        } catch (GeneralSecurityException e) {
            throw new CommandFailedException("cannot sign a credential: " + e.getMessage());
        }
    }
}
