package org.quorate.access.users;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.metatype.annotations.Designate;
import org.quorate.access.AccessControl;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.Caller;
import org.quorate.access.Ticket;
import org.quorate.access.UserConfig;
import org.quorate.access.files.TreeFiles;
import org.quorate.spi.access.RealmPasswords;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Users of the tree. */
@Component(configurationPid = AccessSettings.PID)
@Designate(ocd = AccessSettings.class)
public final class UserDirectory implements AccessControl {
    private static final System.Logger LOG = System.getLogger(UserDirectory.class.getName());

    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final String FAILURE = "authentication failure";
    private static final Pattern USER = Pattern.compile(UserConfig.ANY_USER_ID);
    private static final Pattern TOKEN =
            Pattern.compile("((" + UserConfig.ANY_USER_ID + ")!" + UserConfig.NAME + ")=([!-~]{1,128})");

    private final ClusterTree tree;
    private final CurrentAccounts accounts;
    private final FactorStore factors;
    private final FactorVerifier verifier;
    private final Passwords passwords;
    private final Realms realms;
    private final Secrets secrets;
    private final RootGrants grants;
    private final TicketKeys keys;
    private final Attempts attempts = new Attempts();
    private final KnownOrigins origins;
    private final InstantSource clock;
    private final CsrfTokens csrfTokens;
    private volatile TicketFormat format = TicketFormat.of(AccessSettings.AUTO);

    /** Over the tree of this node. */
    @Activate
    public UserDirectory(@Reference ClusterTree tree, @Reference TicketKeys keys, @Reference TokenUpgrade upgrade) {
        this(tree, InstantSource.system(), keys, upgrade.grants());
    }

    UserDirectory(ClusterTree tree) {
        this(tree, InstantSource.system());
    }

    UserDirectory(ClusterTree tree, InstantSource clock) {
        this(tree, clock, new TicketKeys(tree), new RootGrants(tree, new CurrentAccounts(tree)));
    }

    UserDirectory(ClusterTree tree, InstantSource clock, TicketKeys keys, RootGrants grants) {
        this.grants = grants;
        this.tree = tree;
        this.clock = clock;
        var files = new TreeFiles(tree);
        this.realms = new Realms(files);
        this.passwords = new Passwords(files, realms);
        this.accounts = grants.accounts();
        this.factors = new FactorStore(tree);
        this.verifier = new FactorVerifier(factors);
        this.secrets = new Secrets(files);
        this.origins = new KnownOrigins(files);
        this.keys = keys;
        this.csrfTokens = new CsrfTokens(files);
    }

    @Activate
    @Modified
    void configure(AccessSettings settings) {
        format = TicketFormat.of(settings.ticket_format());
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC, updated = "addRealm")
    void addRealm(RealmPasswords service, Map<String, ?> properties) {
        realms.add(service, properties);
    }

    void removeRealm(RealmPasswords service) {
        realms.remove(service);
    }

    @Override
    public Ticket login(String user, String password, String from) throws AccessRefusedException, InterruptedException {
        var ticket = beginLogin(user, password, from);
        if (ticket.isChallenge()) {
            throw new AccessRefusedException(
                    FAILURE + ": " + user + " has a second factor, and this login method cannot ask for it");
        }
        return ticket;
    }

    @Override
    public Ticket beginLogin(String user, String password, String from)
            throws AccessRefusedException, InterruptedException {
        var now = clock.instant();
        if (password.startsWith(Ticket.START)) {
            return renewed(user, password, now);
        }
        var origin = admit(user, from, now);
        boolean known = USER.matcher(user).matches() && isActive(user, now);
        boolean right = isRight(user, known, password, from);
        if (!known || !right) {
            throw failed(origin, now);
        }
        var challenge = challenge(user);
        return challenge.isPresent() ? ticket(user, challenge, now) : succeeded(user, origin, now);
    }

    @Override
    public Ticket completeLogin(String user, String challenge, String response, String from)
            throws AccessRefusedException, InterruptedException {
        var now = clock.instant();
        var origin = admit(user, from, now);
        if (!isChallengeOf(user, challenge, now)
                || !isActive(user, now)
                || challenge(user).isEmpty()
                || !verifier.verify(policy(user), response, now)) {
            throw failed(origin, now);
        }
        return succeeded(user, origin, now);
    }

    private Origin admit(String user, String from, Instant now) throws AccessRefusedException {
        var origin = Origin.of(user, from);
        if (attempts.isLocked(origin, origins.has(origin), now)) {
            throw new AccessRefusedException("too many failed logins; wait a minute");
        }
        return origin;
    }

    private AccessRefusedException failed(Origin origin, Instant now) {
        attempts.failed(origin, now);
        return new AccessRefusedException(FAILURE);
    }

    private Ticket succeeded(String user, Origin origin, Instant now)
            throws AccessRefusedException, InterruptedException {
        attempts.succeeded(origin);
        origins.add(origin);
        return ticket(user, Optional.empty(), now);
    }

    /** An expired ticket, which a browser may still have, does not count as a failed login. */
    private Ticket renewed(String user, String ticket, Instant now)
            throws AccessRefusedException, InterruptedException {
        if (!user.equals(userOf(ticket, now)) || !isActive(user, now)) {
            throw new AccessRefusedException(FAILURE);
        }
        requireVerifiableFactors(user);
        return ticket(user, Optional.empty(), now);
    }

    private FactorPolicy policy(String user) throws AccessRefusedException {
        var account = permissions().users().get(user);
        var realm = realms.of(user);
        if (account == null || realm.isEmpty()) {
            throw new AccessRefusedException(FAILURE);
        }
        return new FactorPolicy(user, account.keys(), realm.get());
    }

    /** Returns the factors that the user can present; empty if the password is sufficient. */
    private Optional<String> challenge(String user) throws AccessRefusedException {
        var policy = policy(user);
        try {
            return policy.challenge(factors.read());
        } catch (AccessRefusedException e) {
            throw new AccessRefusedException(FAILURE + ": " + e.getMessage());
        }
    }

    private void requireVerifiableFactors(String user) throws AccessRefusedException {
        var policy = policy(user);
        try {
            policy.checkTicket(factors.read());
        } catch (AccessRefusedException e) {
            throw new AccessRefusedException(FAILURE + ": " + e.getMessage());
        }
    }

    private Ticket ticket(String user, Optional<String> challenge, Instant now)
            throws AccessRefusedException, InterruptedException {
        try {
            var key = keys.signing(now);
            var text = challenge.isPresent()
                    ? Tickets.challenge(user, challenge.get(), now, key)
                    : Tickets.issue(user, now, key, format);
            return new Ticket(user, text, csrfToken(text));
        } catch (GeneralSecurityException | TreeException e) {
            throw new AccessRefusedException("cannot create a ticket: " + e.getMessage());
        }
    }

    private boolean isChallengeOf(String user, String challenge, Instant now) {
        try {
            return Tickets.isChallengeOf(user, challenge, now, keys.verifying());
        } catch (GeneralSecurityException e) {
            LOG.log(System.Logger.Level.WARNING, "tickets cannot be verified: {0}", e.getMessage());
            return false;
        }
    }

    /** Who is not known is not asked for elsewhere, and takes as long as who has another password. */
    private boolean isRight(String user, boolean known, String password, String from)
            throws AccessRefusedException, InterruptedException {
        if (!known) {
            return passwords.isRight(user, password);
        }
        if (realms.isLocal(user)) {
            return passwords.has(user)
                    ? passwords.isRight(user, password) && realms.admits(user, from)
                    : realms.isRight(user, password, from);
        }
        // Only the directory knows whether the account still exists. A stored password is ignored; a lock is not.
        boolean locked = passwords.has(user) && !passwords.hasHash(user);
        return !locked && realms.isRight(user, password, from);
    }

    private boolean isActive(String user, Instant now) {
        var account = permissions().users().get(user);
        return account != null && account.isActive(now.getEpochSecond());
    }

    private Permissions permissions() {
        return accounts.get();
    }

    /** Empty if the ticket is not good. */
    private String userOf(String ticket, Instant now) {
        try {
            return Tickets.user(ticket, now, keys.verifying(), format).orElse("");
        } catch (GeneralSecurityException e) {
            LOG.log(System.Logger.Level.WARNING, "tickets cannot be verified: {0}", e.getMessage());
            return "";
        }
    }

    @Override
    public Caller ofTicket(String ticket) throws AccessRefusedException {
        if (ticket.startsWith(Ticket.CHALLENGE_START)) {
            throw new AccessRefusedException("invalid ticket: the login needs a second factor");
        }
        var now = clock.instant();
        var user = userOf(ticket, now);
        if (user.isEmpty() || !isActive(user, now)) {
            throw new AccessRefusedException("invalid ticket");
        }
        requireVerifiableFactors(user);
        return new KnownCaller(user, user, permissions());
    }

    @Override
    public Caller ofUser(String user) throws AccessRefusedException {
        return active(user, new KnownCaller.External());
    }

    private Caller active(String user, KnownCaller.Credential credential) throws AccessRefusedException {
        if (!isActive(user, clock.instant())) {
            throw new AccessRefusedException(user + " is disabled, has expired or does not exist");
        }
        return new KnownCaller(user, user, permissions(), credential);
    }

    @Override
    public Caller revalidate(Caller caller) throws AccessRefusedException {
        if (!(caller instanceof KnownCaller known)) {
            throw new AccessRefusedException(caller.getName() + " was not authenticated by this service");
        }
        return switch (known.credential()) {
            case KnownCaller.Secret(var secret, var _) -> ofToken(known.token() + "=" + secret);
            case KnownCaller.External _ -> ofUser(known.user());
            case KnownCaller.Password password -> {
                var current = active(known.user(), password);
                requireVerifiableFactors(known.user());
                yield current;
            }
        };
    }

    @Override
    public String csrfToken(String ticket) {
        return csrfTokens.issue(ticket, format);
    }

    @Override
    public boolean isCsrfToken(String ticket, String token) {
        return csrfTokens.isValid(ticket, token, format, clock.instant());
    }

    @Override
    public Caller ofToken(String token) throws AccessRefusedException {
        var now = clock.instant();
        var parts = TOKEN.matcher(token);
        if (parts.matches()) {
            var current = permissions();
            var id = parts.group(1);
            var entry = current.tokens().get(id);
            if (entry != null
                    && entry.isActive(now.getEpochSecond())
                    && isActive(parts.group(2), now)
                    && secrets.isRight(id, parts.group(3))) {
                return new KnownCaller(
                        parts.group(2),
                        id,
                        current,
                        new KnownCaller.Secret(parts.group(3), grants.has(id, parts.group(3))));
            }
        }
        throw new AccessRefusedException("invalid token");
    }

    @Override
    public void setPassword(String user, String password) throws AccessRefusedException, InterruptedException {
        if (!USER.matcher(user).matches() || !permissions().users().containsKey(user)) {
            throw new AccessRefusedException(
                    "there is no user " + user + "; add 'user:" + user + ":1:0::::::' to user.cfg first");
        }
        if (!realms.isLocal(user)) {
            throw new AccessRefusedException("the cluster stores no passwords for realm " + UserConfig.realmOf(user)
                    + "; change the password of " + user
                    + (user.endsWith("@pam") ? " with 'passwd' on each node" : " in that realm's directory"));
        }
        int length = password.getBytes(UTF_8).length;
        if (length < SHORTEST_PASSWORD || length > LONGEST_PASSWORD) {
            throw new AccessRefusedException(
                    "a password must have " + SHORTEST_PASSWORD + " to " + LONGEST_PASSWORD + " bytes, not " + length);
        }
        try (var _ = new TreeFiles(tree).lock(AccountFiles.LOCK, PATIENCE, Passwords.FILE)) {
            passwords.set(user, password);
        } catch (TreeException e) {
            throw new AccessRefusedException(String.valueOf(e.getMessage()));
        }
    }
}
