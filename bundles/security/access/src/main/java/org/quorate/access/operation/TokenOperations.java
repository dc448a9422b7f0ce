package org.quorate.access.operation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.Accounts;
import org.quorate.access.Caller;
import org.quorate.access.UserConfig;
import org.quorate.access.UserConfig.Kind;
import org.quorate.access.operation.AccountReplies.CreatedToken;
import org.quorate.access.operation.AccountReplies.ListedToken;
import org.quorate.access.operation.AccountReplies.Token;
import org.quorate.access.operation.Names.TokenId;
import org.quorate.access.operation.Names.UserId;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Route;
import org.quorate.spi.operation.Unsupported;
import org.quorate.spi.rest.Allowed;

/** Manages the API tokens of a user. */
@Component
public final class TokenOperations implements OperationProvider {
    private final Accounts accounts;

    /** Creates the provider. */
    @Activate
    public TokenOperations(@Reference Accounts accounts) {
        this.accounts = accounts;
    }

    @Operation("List the API tokens of a user, without their secrets.")
    @Route("GET /access/users/{userid}/token")
    @Command("user token list {userid}")
    @Command("pveum user token list {userid}")
    @Allowed(Allowed.USERS)
    public List<ListedToken> list(Caller caller, UserId user) {
        new Rights(accounts, caller).requireSelfOrManage(accounts.present(), user.id());
        var tokens = new ArrayList<ListedToken>();
        var start = user.id() + UserConfig.TOKEN;
        var granted = accounts.rootTokens();
        accounts.present().entries(Kind.TOKEN).forEach((id, fields) -> {
            if (id.startsWith(start)) {
                tokens.add(new ListedToken(id.substring(start.length()), Token.of(fields, granted.contains(id))));
            }
        });
        return tokens;
    }

    @Operation("Show an API token without its secret.")
    @Route("GET /access/users/{userid}/token/{tokenid}")
    @Command("user token show {userid} {tokenid}")
    @Allowed(Allowed.USERS)
    public Token show(Caller caller, TokenId token) {
        new Rights(accounts, caller)
                .requireSelfOrManage(accounts.present(), token.user().id());
        return describe(token.id(), Edits.existing(accounts.present(), Kind.TOKEN, token.id()));
    }

    @Operation("Create an API token, and show its secret once.")
    @Route("POST /access/users/{userid}/token/{tokenid}")
    @Command("user token add {userid} {tokenid}")
    @Command("pveum user token add {userid} {tokenid}")
    @Allowed(Allowed.USERS)
    public CreatedToken add(Caller caller, TokenId token, TokenFields given)
            throws AccessRefusedException, InterruptedException {
        var rights = new Rights(accounts, caller);
        var id = token.id();
        var fields = given.over(Map.of("expire", "0", "privsep", "1"));
        rights.change(present -> {
            rights.requireIssue(present, id);
            rights.requireGrant(id, given.rootAccess());
            Edits.existing(present, Kind.USER, token.user().id());
            if (present.entries(Kind.TOKEN).containsKey(id)) {
                throw OperationException.invalid("tokenid", "already exists");
            }
            return present.with(Kind.TOKEN, id, fields);
        });
        try {
            var secret = accounts.renewSecret(id);
            applyGrant(id, given);
            return new CreatedToken(id, describe(id, fields), secret);
        } catch (AccessRefusedException e) {
            accounts.change(present -> present.without(Kind.TOKEN, id));
            throw e;
        }
    }

    @Operation("Change an API token.\nOmitted fields and the secret are unchanged.")
    @Route("PUT /access/users/{userid}/token/{tokenid}")
    @Command("user token set {userid} {tokenid}")
    @Command("pveum user token modify {userid} {tokenid}")
    @Allowed(Allowed.USERS)
    @Unsupported("delete")
    public Token change(Caller caller, TokenId token, TokenFields given)
            throws AccessRefusedException, InterruptedException {
        var rights = new Rights(accounts, caller);
        var id = token.id();
        rights.change(present -> {
            rights.requireIssue(present, id);
            rights.requireGrant(id, given.rootAccess());
            return present.with(Kind.TOKEN, id, given.over(Edits.existing(present, Kind.TOKEN, id)));
        });
        applyGrant(id, given);
        return describe(id, Edits.existing(accounts.present(), Kind.TOKEN, id));
    }

    private void applyGrant(String id, TokenFields given) throws AccessRefusedException, InterruptedException {
        if (given.rootAccess().isPresent()) {
            accounts.setRootAccess(id, given.rootAccess().get());
        }
    }

    private Token describe(String id, Map<String, String> fields) {
        return Token.of(fields, accounts.rootTokens().contains(id));
    }

    @Operation("Delete an API token.")
    @Route("DELETE /access/users/{userid}/token/{tokenid}")
    @Command("user token remove {userid} {tokenid}")
    @Command("pveum user token delete {userid} {tokenid}")
    @Allowed(Allowed.USERS)
    public void remove(Caller caller, TokenId token) throws AccessRefusedException, InterruptedException {
        var rights = new Rights(accounts, caller);
        var id = token.id();
        rights.change(present -> {
            rights.requireSelfOrManage(present, token.user().id());
            Edits.existing(present, Kind.TOKEN, id);
            return present.without(Kind.TOKEN, id);
        });
    }
}
