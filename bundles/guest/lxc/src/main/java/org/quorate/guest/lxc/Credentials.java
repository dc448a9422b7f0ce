package org.quorate.guest.lxc;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.Sha2Crypt;

/** The password and SSH keys of a new container's root user. No message contains them, and no program of the container runs. */
final class Credentials {
    private static final String PASSWORD = "password";
    private static final String KEYS = "ssh-public-keys";
    private static final String AUTHORIZED_KEYS = "/root/.ssh/authorized_keys";

    /** The limit of musl's crypt(3), which Alpine uses. */
    private static final int MAX_PASSWORD_BYTES = 256;

    private static final Pattern KEY =
            Pattern.compile("(^|\\s)(ssh|ecdsa|sk)-[\\w@.-]+\\s+AAAA[A-Za-z0-9+/]{40,}={0,2}(\\s|$)");
    private static final Pattern ROOT_ACCOUNT = Pattern.compile("(?m)^root:[^:\\n]*:");
    private static final Pattern ROOT_HASH = Pattern.compile("(?m)^root:[^:\\n]*:[^:\\n]*:");

    private final String password;
    private final List<String> keys = new ArrayList<>();

    /** Validates the values. An empty one changes nothing. */
    Credentials(Map<String, String> values) throws SettingException {
        for (var name : values.keySet()) {
            Syntax.oneOf("a credential", name, PASSWORD, KEYS);
        }
        password = values.getOrDefault(PASSWORD, "");
        if (password.getBytes(UTF_8).length > MAX_PASSWORD_BYTES || !password.matches("\\P{Cntrl}*")) {
            throw new SettingException(
                    "password must have at most " + MAX_PASSWORD_BYTES + " bytes, and no control characters");
        }
        var lines = values.getOrDefault(KEYS, "").replace("\uFEFF", "").lines().toList();
        for (int index = 0; index < lines.size(); index++) {
            var line = lines.get(index).strip();
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            }
            if (!KEY.matcher(line).find()) {
                throw new SettingException("line " + (index + 1) + " of " + KEYS
                        + " is not an OpenSSH public key; give one key per line, as in id_ed25519.pub");
            }
            keys.add(new String(line.getBytes(UTF_8), ISO_8859_1));
        }
    }

    /** Replaces the template's password, and adds the keys to those of the template. */
    void write(ContainerRoot root) throws IOException {
        if (!password.isEmpty()) {
            writePassword(root);
        }
        if (!keys.isEmpty()) {
            Files.setPosixFilePermissions(
                    root.createDirectories(Path.of("/root/.ssh")), PosixFilePermissions.fromString("rwx------"));
            root.rewrite(
                    AUTHORIZED_KEYS,
                    Stream.concat(root.read(AUTHORIZED_KEYS).orElse("").lines(), keys.stream())
                            .distinct()
                            .collect(Collectors.joining("\n", "", "\n")));
        }
    }

    private void writePassword(ContainerRoot root) throws IOException {
        var account = ROOT_ACCOUNT.matcher(root.read("/etc/passwd").orElse(""));
        if (!account.find()) {
            throw new IOException("the template has no regular file /etc/passwd with the user root; omit the password");
        }
        // An empty date of the last change turns password aging off.
        var entry = "root:" + Sha2Crypt.sha512Crypt(password.getBytes(UTF_8), null, new SecureRandom()) + "::";
        var shadow = root.read("/etc/shadow").orElse("");
        var old = ROOT_HASH.matcher(shadow);
        root.rewrite(
                "/etc/shadow",
                old.find() ? old.replaceFirst(Matcher.quoteReplacement(entry)) : entry + ":::::\n" + shadow);
        root.rewrite("/etc/passwd", account.replaceFirst("root:x:"));
    }
}
