package org.quorate.shell.ssh;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.sshd.common.AttributeRepository.AttributeKey;
import org.apache.sshd.common.config.keys.AuthorizedKeyEntry;
import org.apache.sshd.common.config.keys.PublicKeyEntryResolver;
import org.apache.sshd.common.session.Session;
import org.apache.sshd.common.session.SessionListener;
import org.apache.sshd.server.auth.password.PasswordAuthenticator;
import org.apache.sshd.server.auth.pubkey.PublickeyAuthenticator;
import org.apache.sshd.server.session.ServerSession;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.AccessControl;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.AuditLog;
import org.quorate.access.Caller;
import org.quorate.access.Ticket;
import org.quorate.access.UserConfig;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/**
 * Authenticates SSH users: cluster users who can grant themselves every privilege, by password and second factor, and {@code root@pam}
 * (also {@code root}) by a key in {@code priv/authorized_keys}. Successful and failed logins go to the cluster log.
 */
@Component(service = Users.class)
public final class Users implements PasswordAuthenticator, PublickeyAuthenticator, SessionListener {
    private static final System.Logger LOG = System.getLogger(Users.class.getName());
    private static final String PROGRAM = "ssh";
    private static final String NEEDED = "Permissions.Modify";

    /** Options of a key that are looked at. */
    static final Set<String> HEEDED = Set.of("from", "expiry-time");

    /** Of a session: whose keys were refused. A client offers all it has, and may come in with the last one. */
    private static final AttributeKey<Refusal> REFUSED = new AttributeKey<>();

    private record Refusal(String user, String reason) {}

    /** Of a session: the user whose password or key was accepted last. */
    private static final AttributeKey<Caller> CALLER = new AttributeKey<>();

    private final AccessControl access;
    private final ClusterTree tree;
    private final AuditLog audit;

    /** Those that these know. */
    @Activate
    public Users(@Reference AccessControl access, @Reference ClusterTree tree, @Reference AuditLog audit) {
        this.access = access;
        this.tree = tree;
        this.audit = audit;
    }

    /** As the cluster names them. */
    static String withRealm(String user) {
        return user.contains("@") ? user : user + "@pam";
    }

    private static String from(Session session) {
        return session.getRemoteAddress() instanceof InetSocketAddress client
                ? client.getAddress().getHostAddress()
                : "nowhere";
    }

    @Override
    public boolean authenticate(String name, String password, ServerSession session) {
        var user = withRealm(name);
        return attempt(user, session, () -> access.login(user, password, from(session)))
                .isPresent();
    }

    /** Checks a password. Returns a challenge if a second factor must follow, and empty if the login is refused. */
    Optional<Ticket> beginLogin(String name, String password, ServerSession session) {
        var user = withRealm(name);
        return attempt(user, session, () -> access.beginLogin(user, password, from(session)));
    }

    /** Checks a second factor. Returns empty if the login is refused. */
    Optional<Ticket> completeLogin(Ticket challenge, String response, ServerSession session) {
        var user = challenge.user();
        return attempt(user, session, () -> access.completeLogin(user, challenge.text(), response, from(session)));
    }

    private interface LoginStep {
        Ticket run() throws AccessRefusedException, InterruptedException;
    }

    private Optional<Ticket> attempt(String user, ServerSession session, LoginStep step) {
        try {
            var ticket = step.run();
            if (!ticket.isChallenge()) {
                session.setAttribute(CALLER, requireShell(access.ofTicket(ticket.text())));
            }
            return Optional.of(ticket);
        } catch (AccessRefusedException e) {
            audit.refused(PROGRAM, user, from(session), String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return Optional.empty();
    }

    @Override
    public boolean authenticate(String name, PublicKey key, ServerSession session) {
        var user = withRealm(name);
        boolean isKnown = user.equals(UserConfig.ROOT) && isKnown(key, session);
        if (!isKnown) {
            session.setAttribute(REFUSED, new Refusal(user, "none of the offered keys is authorized"));
            return false;
        }
        try {
            session.setAttribute(CALLER, access.ofUser(user));
            return true;
        } catch (AccessRefusedException e) {
            session.setAttribute(REFUSED, new Refusal(user, String.valueOf(e.getMessage())));
            return false;
        }
    }

    private static Caller requireShell(Caller caller) throws AccessRefusedException {
        if (!caller.isRootEquivalent()) {
            throw new AccessRefusedException("the shell needs " + NEEDED + " on /");
        }
        return caller;
    }

    /**
     * Closes an authenticated session, with all its channels, if its user may no longer use the shell.
     *
     * @return whether the session may continue
     */
    boolean revalidate(Session session) {
        var caller = session.getAttribute(CALLER);
        if (caller == null || !session.isOpen()) {
            return false;
        }
        try {
            requireShell(access.revalidate(caller));
            return true;
        } catch (AccessRefusedException e) {
            session.close(true);
            audit.refused(PROGRAM, caller.getName(), from(session), "session closed: " + e.getMessage());
            return false;
        }
    }

    private boolean isKnown(PublicKey key, ServerSession session) {
        try {
            var file = new String(tree.content("priv/authorized_keys"), StandardCharsets.UTF_8);
            return PublickeyAuthenticator.fromAuthorizedEntries(
                            "priv/authorized_keys", session, entries(file), PublicKeyEntryResolver.IGNORING)
                    .authenticate(session.getUsername(), key, session);
        } catch (TreeException e) {
            return false; // no file, no keys
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            LOG.log(Level.WARNING, "ssh: priv/authorized_keys cannot be read: {0}", e.getMessage());
            return false;
        }
    }

    /**
     * Those that open a shell. One whose options limit it to a command, or in a way that is not looked at here, is only for the SSH server of the
     * machine.
     */
    private static List<AuthorizedKeyEntry> entries(String file) {
        var entries = new ArrayList<AuthorizedKeyEntry>();
        int number = 0;
        for (var line : file.lines().toList()) {
            number++;
            try {
                var entry = AuthorizedKeyEntry.parseAuthorizedKeyEntry(line);
                if (entry != null && HEEDED.containsAll(entry.getLoginOptions().keySet())) {
                    entries.add(entry);
                }
            } catch (IllegalArgumentException e) {
                LOG.log(
                        Level.WARNING,
                        "ssh: priv/authorized_keys: line {0} is not a public key",
                        number); // it may be a secret
            }
        }
        return entries;
    }

    @Override
    public void sessionEvent(Session session, Event event) {
        if (event == Event.Authenticated) {
            audit.accepted(PROGRAM, withRealm(session.getUsername()), from(session));
        }
    }

    @Override
    public void sessionClosed(Session session) {
        var refusal = session.getAttribute(REFUSED);
        if (refusal != null && !session.isAuthenticated()) {
            audit.refused(PROGRAM, refusal.user(), from(session), refusal.reason());
        }
    }
}
