package org.quorate.pve.edit;

import java.util.function.UnaryOperator;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.Accounts;
import org.quorate.access.Caller;
import org.quorate.access.UserConfig;
import org.quorate.spi.operation.OperationException;

/** Changes {@code user.cfg} for a caller. */
public final class UserConfigChanges {
    private UserConfigChanges() {}

    /**
     * Applies a change, unless the result grants privileges beyond the caller's own. The change is tried once without the cluster-wide lock, so
     * that refused requests do not occupy it.
     */
    public static void apply(Accounts accounts, Caller caller, UnaryOperator<UserConfig> change)
            throws AccessRefusedException, InterruptedException {
        checked(accounts, caller, change, accounts.present());
        accounts.change(present -> checked(accounts, caller, change, present));
    }

    private static UserConfig checked(
            Accounts accounts, Caller caller, UnaryOperator<UserConfig> change, UserConfig present) {
        var next = change.apply(present);
        accounts.findEscalation(caller, present, next).ifPresent(reason -> {
            throw OperationException.forbidden(reason);
        });
        return next;
    }
}
