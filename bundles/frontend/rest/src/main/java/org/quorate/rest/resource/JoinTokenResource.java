package org.quorate.rest.resource;

import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.Invitations;
import org.quorate.rest.response.ApiException;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.rest.Field;

/** {@code /cluster/config/token}: join tokens, as from {@code pvecm token}. Proxmox VE has no such route. */
@Component(service = JoinTokenResource.class)
@JakartarsResource
@Path("cluster/config/token")
public final class JoinTokenResource {
    private static final int UNAVAILABLE = 503;

    /** Registered only once the API is listening. */
    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable Invitations invitations;

    /** A token, and the node to contact with it; {@code expires} is in seconds since 1970. */
    public record IssuedToken(String address, String fingerprint, String token, long expires, List<LinkAddress> links)
            implements Reply {}

    /** The address of this node on a link. The joining node needs an address in the same network. */
    public record LinkAddress(int link, String address) implements Reply {}

    /** Creates a token that admits one node. */
    @POST
    public IssuedToken create(
            @FormParam("minutes")
                    @DefaultValue("60")
                    @Field(
                            value = "minutes until the token expires",
                            least = 1,
                            most = Invitations.MAX_MINUTES,
                            optional = true)
                    int minutes)
            throws InterruptedException {
        var service = invitations;
        if (service == null) {
            throw new ApiException(UNAVAILABLE, "the API is starting; try again");
        }
        try {
            var invitation = service.invite(Duration.ofMinutes(minutes));
            return new IssuedToken(
                    invitation.address(),
                    invitation.fingerprint(),
                    invitation.token(),
                    invitation.expires().getEpochSecond(),
                    invitation.links().entrySet().stream()
                            .map(link -> new LinkAddress(link.getKey(), link.getValue()))
                            .toList());
        } catch (AccessRefusedException e) {
            throw ApiException.conflict(e.getMessage());
        }
    }
}
