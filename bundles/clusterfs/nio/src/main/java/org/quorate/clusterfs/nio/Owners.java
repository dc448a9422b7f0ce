package org.quorate.clusterfs.nio;

import java.io.IOException;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.UserPrincipal;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.attribute.UserPrincipalNotFoundException;

/** Whose the files are: all belong to one user and one group, and nobody else is known. */
final class Owners extends UserPrincipalLookupService {
    static final Owner USER = new Owner("root");
    static final Owner GROUP = new Owner("www-data");

    /** By name, as everywhere in Java. */
    record Owner(String getName) implements GroupPrincipal {
        @Override
        public String toString() {
            return getName;
        }
    }

    /** As on the mount, root's group may be asked for where the other one is. */
    static boolean isKnown(UserPrincipal principal) {
        return principal.getName().equals(USER.getName()) || principal.getName().equals(GROUP.getName());
    }

    @Override
    public UserPrincipal lookupPrincipalByName(String name) throws IOException {
        return lookup(name, USER);
    }

    @Override
    public GroupPrincipal lookupPrincipalByGroupName(String group) throws IOException {
        return group.equals(USER.getName()) ? USER : lookup(group, GROUP);
    }

    private static Owner lookup(String name, Owner only) throws IOException {
        if (!name.equals(only.getName())) {
            throw new UserPrincipalNotFoundException(name);
        }
        return only;
    }
}
