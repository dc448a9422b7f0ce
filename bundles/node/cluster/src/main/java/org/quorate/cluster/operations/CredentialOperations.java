package org.quorate.cluster.operations;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.CertificatesException;
import org.quorate.access.Invitation;
import org.quorate.access.Invitations;
import org.quorate.access.MadeCertificate;
import org.quorate.access.NodeCertificates;
import org.quorate.cluster.operations.ConfigReplies.IssuedToken;
import org.quorate.cluster.operations.ConfigReplies.LinkAddress;
import org.quorate.config.AuthKey;
import org.quorate.node.demand.Demands;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.operation.Alias;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Default;
import org.quorate.spi.operation.Name;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Route;
import org.quorate.spi.rest.Field;

/** Creates join tokens, certificates and the cluster key. */
@Component
public final class CredentialOperations implements OperationProvider {

    private final ClusterServices services;
    private final RestApiWait restApi;

    /** Creates the operations. */
    @Activate
    public CredentialOperations(BundleContext context, @Reference Demands demands) {
        restApi = new RestApiWait(context.getProperty(RestApiWait.LISTEN));
        services = new ClusterServices(demands);
    }

    @Operation("Create a join token for one node, and show the command to run there.")
    @Route(value = "POST /cluster/config/token", view = "issued")
    @Command("cluster|pvecm token")
    public Invitation token(
            OperationContext context,
            @Field(value = "minutes until the token expires", least = 1, most = Invitations.MAX_MINUTES)
                    @Alias("m")
                    @Default("60")
                    int minutes)
            throws AccessRefusedException, CommandFailedException, InterruptedException {
        if (!context.isCommand() && services.find(Invitations.class).isEmpty()) {
            throw new OperationException(
                    OperationException.Kind.UNAVAILABLE,
                    "the API is starting, or the node runs without --rest; try again, or run 'pvecm token' for the reason");
        }
        Invitations invitations =
                restApi.await(() -> services.find(Invitations.class).orElse(null));
        return invitations.invite(Duration.ofMinutes(minutes));
    }

    static IssuedToken issued(Invitation result) {
        return new IssuedToken(
                result.address(),
                result.fingerprint(),
                result.token(),
                result.expires().getEpochSecond(),
                result.links().entrySet().stream()
                        .map(link -> new LinkAddress(link.getKey(), link.getValue()))
                        .toList());
    }

    @Operation("Create this node's certificate and the cluster CA if they are missing.")
    @Command("cluster|pvecm updatecerts")
    public List<MadeCertificate> updateCertificates(
            @Field("always create a new node certificate") @Alias("f") boolean force,
            @Field("print only errors") @Alias("s") boolean silent,
            @Field("replace the link /etc/ssh/ssh_known_hosts with a local copy") @Name("unmerge-known-hosts")
                    boolean unmerge)
            throws CertificatesException, CommandFailedException, InterruptedException {
        var certificates = services.ofFeature(NodeCertificates.class, "access");
        if (unmerge) {
            KnownHosts.unmerge(KnownHosts.FILE);
        }
        var made = certificates.update(force);
        return silent ? List.of() : made;
    }

    @Operation("Write a new cluster key to a file that only its owner can read.")
    @Command("cluster|pvecm keygen {file}")
    public static void keygen(
            @Field("key size in bytes") @Alias("s") @Default("" + AuthKey.USUAL_BYTES) int size,
            @Field("overwrite an existing file") @Alias("f") boolean force,
            @Field("absolute path of the file") LocalFile file)
            throws CommandFailedException {
        try {
            AuthKey.generate(file.path(), size, force);
        } catch (IOException e) {
            throw new CommandFailedException("keygen: " + e.getMessage());
        }
    }
}
