package org.quorate.rest.accounts;

import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.SecurityContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.Accounts;
import org.quorate.access.SecondFactors;
import org.quorate.rest.response.ApiException;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** {@code /access/users/USER/unlock-tfa}: the lock that follows too many wrong codes. */
@Component(service = FactorLockResource.class)
@JakartarsResource
@Path("access/users/{userid}/unlock-tfa")
public final class FactorLockResource {
    private final Accounts accounts;
    private final SecondFactors factors;

    /** Creates the resource. */
    @Activate
    public FactorLockResource(@Reference Accounts accounts, @Reference SecondFactors factors) {
        this.accounts = accounts;
        this.factors = factors;
    }

    /** Unlocks the second factors of a user, and returns whether they were locked. */
    @PUT
    @Allowed(Allowed.USERS)
    public boolean unlock(
            @PathParam("userid")
                    @Field(value = "user ID, such as joe@pve", pattern = Names.USER, rule = Names.USER_RULE)
                    String user,
            @Context SecurityContext context)
            throws InterruptedException {
        Rights.of(accounts, context).requireManage(accounts.present(), user);
        FactorsResource.requireUser(accounts, user);
        try {
            return factors.unlock(user);
        } catch (AccessRefusedException e) {
            throw ApiException.conflict(e.getMessage());
        }
    }
}
