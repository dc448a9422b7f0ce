package org.quorate.access.users;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.commons.codec.digest.Sha2Crypt;
import org.quorate.access.AccessControl;
import org.quorate.access.files.TreeFiles;
import org.quorate.tree.TreeException;

/**
 * {@code priv/shadow.cfg}: a line {@code NAME:HASH:} for each user, the hash as {@code crypt(3)} has it for SHA-256 or SHA-512. Users of
 * the realm {@code pve} stand there without it, as Proxmox VE writes them.
 */
final class Passwords {
    static final String FILE = "priv/shadow.cfg";
    static final Pattern HASH =
            Pattern.compile("\\$[56]\\$(rounds=[0-9]{4,7}\\$)?[./0-9A-Za-z]{1,16}\\$[./0-9A-Za-z]{43,86}");

    private static final String REALM = "@pve";

    /** Of a user who has no password: comparing takes as long. */
    private static final String NOBODY = "$5$nobody$";

    private final TreeFiles files;
    private final Realms realms;

    Passwords(TreeFiles files, Realms realms) {
        this.realms = realms;
        this.files = files;
    }

    /** Whether the tree says something of it, and be it that there is none, as {@code !} does. */
    boolean has(String user) {
        var start = name(user) + ":";
        return files.text(FILE).lines().anyMatch(line -> line.startsWith(start));
    }

    /** Returns whether the user's line holds a password hash, rather than a lock such as {@code !}. */
    boolean hasHash(String user) {
        return hash(user).isPresent();
    }

    boolean isRight(String user, String password) {
        var known = hash(user);
        byte[] text = password.getBytes(UTF_8);
        if (text.length == 0 || text.length > AccessControl.LONGEST_PASSWORD) {
            return false;
        }
        var stored = known.orElse(NOBODY);
        var given =
                stored.startsWith("$6$") ? Sha2Crypt.sha512Crypt(text, stored) : Sha2Crypt.sha256Crypt(text, stored);
        return MessageDigest.isEqual(given.getBytes(UTF_8), stored.getBytes(UTF_8));
    }

    private Optional<String> hash(String user) {
        var start = name(user) + ":";
        return files.text(FILE)
                .lines()
                .filter(line -> line.startsWith(start))
                .map(line -> line.substring(start.length()).replaceFirst(":.*", ""))
                .filter(HASH.asMatchPredicate())
                .findFirst();
    }

    void set(String user, String password) throws TreeException, InterruptedException {
        var start = name(user) + ":";
        var hash = Sha2Crypt.sha256Crypt(password.getBytes(UTF_8), null, new SecureRandom());
        files.replaceLine(FILE, start, start + hash + ":");
    }

    void forget(String user) throws TreeException, InterruptedException {
        files.removeLine(FILE, name(user) + ":");
    }

    /** Returns the name of the user's line. {@code root@pam@pve} keeps its realm, or it would share the line of {@code root@pam}. */
    String name(String user) {
        var bare = user.endsWith(REALM) ? user.substring(0, user.length() - REALM.length()) : user;
        return bare.contains("@") && realms.of(bare).isPresent() ? user : bare;
    }
}
