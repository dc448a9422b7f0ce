package org.quorate.rest.accounts;

import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.SecurityContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.Accounts;
import org.quorate.access.UserConfig;
import org.quorate.access.UserConfig.Kind;
import org.quorate.rest.accounts.AccountReplies.CreatedToken;
import org.quorate.rest.accounts.AccountReplies.ListedToken;
import org.quorate.rest.accounts.AccountReplies.Token;
import org.quorate.rest.response.ApiException;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** {@code /access/users/USER/token}: the API tokens of a user. */
@Component(service = TokensResource.class)
@JakartarsResource
@Path("access/users/{userid}/token")
public final class TokensResource {
    private final Accounts accounts;

    /** Creates the resource. */
    @Activate
    public TokensResource(@Reference Accounts accounts) {
        this.accounts = accounts;
    }

    /** Lists the tokens of a user, without their secrets. */
    @GET
    @Allowed(Allowed.USERS)
    public List<ListedToken> list(
            @PathParam("userid")
                    @Field(value = "user ID, such as joe@pve", pattern = Names.USER, rule = Names.USER_RULE)
                    String user,
            @Context SecurityContext context) {
        Rights.of(accounts, context).requireSelfOrManage(accounts.present(), user);
        var tokens = new ArrayList<ListedToken>();
        var start = user + UserConfig.TOKEN;
        accounts.present().entries(Kind.TOKEN).forEach((id, fields) -> {
            if (id.startsWith(start)) {
                tokens.add(new ListedToken(id.substring(start.length()), Token.of(fields)));
            }
        });
        return tokens;
    }

    private static Map<String, String> fields(UserConfig file, String id) {
        var fields = file.entries(Kind.TOKEN).get(id);
        if (fields == null) {
            throw Edits.missing("token", id);
        }
        return fields;
    }

    /** Returns a token without its secret. */
    @GET
    @Path("{tokenid}")
    @Allowed(Allowed.USERS)
    public Token token(
            @PathParam("userid")
                    @Field(value = "user ID, such as joe@pve", pattern = Names.USER, rule = Names.USER_RULE)
                    String user,
            @PathParam("tokenid") @Field(value = "token name", pattern = Names.TOKEN, rule = Names.TOKEN_RULE)
                    String token,
            @Context SecurityContext context) {
        Rights.of(accounts, context).requireSelfOrManage(accounts.present(), user);
        return Token.of(fields(accounts.present(), user + UserConfig.TOKEN + token));
    }

    /** Creates a token. Only this reply contains its secret. */
    @POST
    @Path("{tokenid}")
    @Allowed(Allowed.USERS)
    public CreatedToken add(
            @PathParam("userid")
                    @Field(value = "user ID, such as joe@pve", pattern = Names.USER, rule = Names.USER_RULE)
                    String user,
            @PathParam("tokenid") @Field(value = "token name", pattern = Names.TOKEN, rule = Names.TOKEN_RULE)
                    String token,
            @BeanParam TokenFields given,
            @Context SecurityContext context)
            throws InterruptedException {
        var rights = Rights.of(accounts, context);
        var id = user + UserConfig.TOKEN + token;
        var fields = given.over(Map.of("expire", "0", "privsep", "1"));
        rights.change(present -> {
            rights.requireIssue(present, id);
            if (!present.entries(Kind.USER).containsKey(user)) {
                throw Edits.missing("user", user);
            }
            if (present.entries(Kind.TOKEN).containsKey(id)) {
                throw ApiException.invalid("tokenid", "already exists");
            }
            return present.with(Kind.TOKEN, id, fields);
        });
        try {
            return new CreatedToken(id, Token.of(fields), accounts.renewSecret(id));
        } catch (AccessRefusedException e) {
            Edits.change(accounts, present -> present.without(Kind.TOKEN, id));
            throw ApiException.conflict(e.getMessage());
        }
    }

    /** Updates a token. Omitted fields and the secret are unchanged. */
    @PUT
    @Path("{tokenid}")
    @Allowed(Allowed.USERS)
    public Token change(
            @PathParam("userid")
                    @Field(value = "user ID, such as joe@pve", pattern = Names.USER, rule = Names.USER_RULE)
                    String user,
            @PathParam("tokenid") @Field(value = "token name", pattern = Names.TOKEN, rule = Names.TOKEN_RULE)
                    String token,
            @BeanParam TokenFields given,
            @Context SecurityContext context)
            throws InterruptedException {
        var rights = Rights.of(accounts, context);
        var id = user + UserConfig.TOKEN + token;
        rights.change(present -> {
            rights.requireIssue(present, id);
            return present.with(Kind.TOKEN, id, given.over(fields(present, id)));
        });
        return Token.of(fields(accounts.present(), id));
    }

    /** Revokes a token. */
    @DELETE
    @Path("{tokenid}")
    @Allowed(Allowed.USERS)
    public void remove(
            @PathParam("userid")
                    @Field(value = "user ID, such as joe@pve", pattern = Names.USER, rule = Names.USER_RULE)
                    String user,
            @PathParam("tokenid") @Field(value = "token name", pattern = Names.TOKEN, rule = Names.TOKEN_RULE)
                    String token,
            @Context SecurityContext context)
            throws InterruptedException {
        var rights = Rights.of(accounts, context);
        var id = user + UserConfig.TOKEN + token;
        rights.change(present -> {
            rights.requireSelfOrManage(present, user);
            fields(present, id);
            return present.without(Kind.TOKEN, id);
        });
    }
}
