package org.quorate.rest.resource;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.access.AccessControl;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.Accounts;
import org.quorate.access.AuditLog;
import org.quorate.access.Ticket;
import org.quorate.access.UserConfig;
import org.quorate.config.KnownNodes;
import org.quorate.rest.response.ApiException;
import org.quorate.spi.operation.JsonName;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** {@code /access/ticket}: login with a password and a second factor. */
@Component(service = TicketResource.class)
@JakartarsResource
@Path("access/ticket")
public final class TicketResource {
    private static final int REFUSED = 401;
    private static final String PROGRAM = "rest";

    private final AccessControl access;
    private final AuditLog audit;
    private final KnownNodes nodes;
    private final Accounts accounts;

    /** A ticket, or with {@code NeedTFA} a challenge. {@code cap} is always empty; {@code clustername} is omitted on a standalone node. */
    public record Login(
            String username,
            String ticket,
            @JsonName("CSRFPreventionToken") String csrfToken,
            Map<String, Object> cap,
            Optional<String> clustername,
            @JsonName("NeedTFA") Optional<Boolean> needsFactor)
            implements Reply {}

    /** Creates the resource. */
    @Activate
    public TicketResource(
            @Reference AccessControl access,
            @Reference AuditLog audit,
            @Reference KnownNodes nodes,
            @Reference Accounts accounts) {
        this.accounts = accounts;
        this.access = access;
        this.audit = audit;
        this.nodes = nodes;
    }

    /** Returns nothing; clients use it to check that the API is up. */
    @GET
    @Allowed(Allowed.WORLD)
    public void ping() {
        // the status code is the result
    }

    /** Creates a ticket. A user with a second factor gets a challenge first, unless the request has {@code otp}. */
    @POST
    @Allowed(Allowed.WORLD)
    public Login login(
            @FormParam("username") @Field("user name, with or without the realm") String username,
            @FormParam("password")
                    @Field(
                            value = "password or valid ticket; with tfa-challenge, totp:CODE or recovery:KEY",
                            longest = 4096)
                    String password,
            @FormParam("realm") @Field(value = "realm of the user", optional = true) @Nullable String realm,
            @FormParam("otp")
                    @Field(value = "TOTP code or recovery key, to log in with one request", optional = true)
                    @Nullable
                    String otp,
            @FormParam("tfa-challenge")
                    @Field(value = "the ticket of a reply with NeedTFA", longest = 1024, optional = true)
                    @Nullable
                    String challenge,
            @FormParam("new-format") @Field(value = "ignored", optional = true) @Nullable Boolean newFormat,
            @Context HttpServletRequest request)
            throws InterruptedException {
        var user = realm == null || hasRealm(username, realm) ? username : username + "@" + realm;
        var from = request.getRemoteAddr();
        try {
            var ticket = challenge == null || challenge.isEmpty()
                    ? access.beginLogin(user, password, from)
                    : access.completeLogin(user, challenge, password, from);
            if (ticket.isChallenge() && otp != null && !otp.isEmpty()) {
                ticket = access.completeLogin(user, ticket.text(), otp, from);
            }
            if (!ticket.isChallenge() && !password.startsWith(Ticket.START)) { // a renewal is not a new login
                audit.accepted(PROGRAM, user, from);
            }
            return new Login(
                    ticket.user(),
                    ticket.text(),
                    ticket.csrfToken(),
                    Map.of(),
                    nodes.clusterName(),
                    ticket.isChallenge() ? Optional.of(true) : Optional.empty());
        } catch (AccessRefusedException e) {
            var why = String.valueOf(e.getMessage());
            audit.refused(PROGRAM, user, from, why);
            throw new ApiException(REFUSED, why);
        }
    }

    /** An {@code @} begins the realm, unless it is part of a name in the given realm, as in {@code ann@example.org}. */
    private boolean hasRealm(String username, String realm) {
        if (!username.contains("@")) {
            return false;
        }
        var users = accounts.present().entries(UserConfig.Kind.USER);
        return users.containsKey(username) || !users.containsKey(username + "@" + realm);
    }
}
