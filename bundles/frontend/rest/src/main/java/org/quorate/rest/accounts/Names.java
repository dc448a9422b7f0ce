package org.quorate.rest.accounts;

import org.quorate.access.Pool;
import org.quorate.access.UserConfig;

/** What the ids in {@code user.cfg} may be. */
final class Names {
    static final String USER = UserConfig.ANY_USER_ID;
    static final String USER_RULE = "a user name with a realm, such as joe@pve";
    static final String TOKEN = "[A-Za-z][A-Za-z0-9._-]{1,63}";
    static final String TOKEN_RULE = "a letter followed by letters, digits, dots, hyphens or underscores";
    static final String PLAIN = "[A-Za-z0-9._-]{1,64}";
    static final String PLAIN_RULE = "letters, digits, dots, hyphens and underscores";
    static final String LIST = "[^:\\s]*";
    static final String LIST_RULE = "a comma-separated list of names";
    static final String POOL = Pool.NAME;
    static final String POOL_RULE =
            "up to three names of letters, digits, dots, hyphens and underscores, separated by slashes";
    static final String PATH = "/[A-Za-z0-9._/-]*";
    static final String PATH_RULE = "an absolute path, such as / or /nodes/n1";

    private Names() {}
}
