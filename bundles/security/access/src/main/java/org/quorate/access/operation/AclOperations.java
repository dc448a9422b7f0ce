package org.quorate.access.operation;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.Accounts;
import org.quorate.access.Caller;
import org.quorate.access.UserConfig;
import org.quorate.access.UserConfig.Kind;
import org.quorate.access.operation.AccountReplies.AclEntry;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Route;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** Manages the access control list. */
@Component
public final class AclOperations implements OperationProvider {
    private static final String MODIFY = "Permissions.Modify";

    /** The privilege that substitutes for {@link #MODIFY} below each of these paths. */
    private static final Map<String, String> SUBSTITUTES =
            Map.of("/vms/", "VM.Allocate", "/storage/", "Datastore.Allocate", "/pool/", "Pool.Allocate");

    private final Accounts accounts;

    /** Creates the provider. */
    @Activate
    public AclOperations(@Reference Accounts accounts) {
        this.accounts = accounts;
    }

    @Operation("List the ACL, with one entry per path, subject and role.")
    @Route("GET /access/acl")
    @Command("acl list")
    @Command("pveum acl list")
    @Allowed(value = "Sys.Audit", path = Edits.PLACE)
    public List<AclEntry> list() {
        return accounts.present().rules().stream().map(AclEntry::of).toList();
    }

    @Operation("Grant roles on a path.\nEach role applies to each user, group and token.")
    @Route("PUT /access/acl")
    @Command(value = "acl add {path}", fixed = "delete")
    @Command("pveum acl modify {path}")
    @Allowed(Allowed.USERS)
    public void change(
            OperationContext context, AclEdit edit, @Field("remove the entries instead of adding them") boolean delete)
            throws AccessRefusedException, InterruptedException {
        var before = accounts.present();
        new Rights(accounts, context.caller()).change(present -> {
            requireGrant(
                    context.caller(),
                    present,
                    edit.path().normalized(),
                    edit.roles().names(),
                    edit.propagate());
            edit.requireExisting(present, accounts.knownRoles().keySet());
            var next = present;
            for (var rule : edit.rules()) {
                next = delete ? next.without(rule) : next.with(rule);
            }
            return next;
        });
        edit.warnings(before, delete, accounts.knownRoles().getOrDefault("Administrator", Set.of()))
                .forEach(warning -> context.warn("warning: " + warning));
    }

    @Operation("Revoke roles on a path.")
    @Command("acl remove {path}")
    @Command("pveum acl delete {path}")
    public void revoke(OperationContext context, AclEdit edit) throws AccessRefusedException, InterruptedException {
        change(context, edit, true);
    }

    /** With a substitute privilege, the caller can only pass on what it has itself. */
    private void requireGrant(Caller caller, UserConfig file, String path, Set<String> roles, boolean propagates) {
        if (new Rights(accounts, caller).mayEditAcl(path)) {
            return;
        }
        if (SUBSTITUTES.entrySet().stream()
                .noneMatch(area -> path.startsWith(area.getKey()) && caller.may(area.getValue(), path))) {
            throw OperationException.forbidden(MODIFY + " on " + path);
        }
        var custom = file.entries(Kind.ROLE);
        var builtIn = accounts.knownRoles();
        for (var role : roles) {
            var defined = custom.getOrDefault(role, Map.of()).getOrDefault("privs", "");
            var privileges = builtIn.getOrDefault(role, UserConfig.words(defined));
            // A role without privileges takes inherited ones away, as NoAccess does.
            if (privileges.isEmpty()
                    || !privileges.stream()
                            .allMatch(privilege -> caller.may(privilege, path)
                                    && (!propagates || caller.may(privilege, path + "/*")))) {
                throw OperationException.forbidden(
                        MODIFY + " on " + path + " for role " + role + ", which is not within your own privileges");
            }
        }
    }
}
