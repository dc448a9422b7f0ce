package org.quorate.access.ldap;

import com.unboundid.ldap.sdk.Filter;
import com.unboundid.ldap.sdk.LDAPConnection;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.ResultCode;
import com.unboundid.ldap.sdk.SearchRequest;
import com.unboundid.ldap.sdk.SearchScope;
import java.util.ArrayList;
import java.util.Optional;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Component;
import org.quorate.access.Realm;
import org.quorate.spi.access.RealmException;
import org.quorate.spi.access.RealmPasswords;

/** Realms of the types {@code ldap} and {@code ad}: whoever can log in to the directory is who he says. */
@Component(property = {RealmPasswords.TYPE + "=ldap", RealmPasswords.TYPE + "=ad"})
public final class DirectoryPasswords implements RealmPasswords {
    private static final int MOST_SECONDS = 3;

    @Override
    public boolean isRight(Realm realm, String user, String password) throws RealmException {
        if (password.isEmpty()) {
            return false; // a directory takes it for nobody, who may come in
        }
        var failures = new ArrayList<String>();
        for (var name : Stream.of("server1", "server2")
                .map(realm::value)
                .flatMap(Optional::stream)
                .toList()) {
            try (var connection = Server.of(realm, name).connect()) {
                return isRight(realm, connection, user, password);
            } catch (LDAPException e) {
                failures.add(name + ": " + e.getMessage());
            }
        }
        throw new RealmException(failures.isEmpty() ? "has no server1" : String.join("; ", failures));
    }

    private static boolean isRight(Realm realm, LDAPConnection connection, String user, String password)
            throws LDAPException, RealmException {
        var name = realm.type().equals("ad")
                ? Optional.of(user + "@" + required(realm, "domain"))
                : find(realm, connection, user);
        if (name.isEmpty()) {
            return false;
        }
        try {
            connection.bind(name.get(), password);
            return true;
        } catch (LDAPException e) {
            if (e.getResultCode().equals(ResultCode.INVALID_CREDENTIALS)) {
                return false;
            }
            throw e;
        }
    }

    /** The entry of a user; of several none. */
    private static Optional<String> find(Realm realm, LDAPConnection connection, String user)
            throws LDAPException, RealmException {
        var searcher = realm.value("bind_dn");
        if (searcher.isPresent()) {
            connection.bind(searcher.get(), realm.value(SECRET).orElse(""));
        }
        var filter = Filter.createEqualityFilter(required(realm, "user_attr"), user);
        var more = realm.value("filter");
        var request = new SearchRequest(
                required(realm, "base_dn"),
                SearchScope.SUB,
                more.isEmpty() ? filter : Filter.createANDFilter(filter, Filter.create(more.get())),
                SearchRequest.NO_ATTRIBUTES);
        request.setTimeLimitSeconds(MOST_SECONDS);
        var result = connection.search(request);
        var found = result.getSearchEntries();
        return found != null && found.size() == 1 ? Optional.of(found.getFirst().getDN()) : Optional.empty();
    }

    private static String required(Realm realm, String property) throws RealmException {
        return realm.value(property).orElseThrow(() -> new RealmException("has no " + property));
    }
}
