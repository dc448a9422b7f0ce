package org.quorate.access.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.quorate.access.Realm;
import org.quorate.spi.access.RealmException;
import org.quorate.spi.access.RealmPasswords;

/**
 * The realm {@code pam}: passwords of the machine, checked by the program that PAM has for it, {@code unix_chkpwd(8)}. It says yes only to
 * root about others than its caller. The password goes to its standard input.
 */
@Component(property = RealmPasswords.TYPE + "=pam")
public final class MachinePasswords implements RealmPasswords {
    private static final Path PROGRAM = Path.of("/usr/sbin/unix_chkpwd");
    private static final Pattern USER = Pattern.compile("[a-z_][a-z0-9_-]{0,31}");
    private static final long PATIENCE_SECONDS = 10;

    private final Path program;

    /** With the program of this machine. */
    @Activate
    public MachinePasswords() {
        this(PROGRAM);
    }

    MachinePasswords(Path program) {
        this.program = program;
    }

    @Override
    public boolean isRight(Realm realm, String user, String password) throws RealmException, InterruptedException {
        if (!USER.matcher(user).matches() || password.isEmpty() || password.indexOf('\0') >= 0) {
            return false;
        }
        if (!Files.isExecutable(program)) {
            throw new RealmException(program + " is missing, so system passwords cannot be checked");
        }
        try {
            var check = new ProcessBuilder(program.toString(), user, "nonull")
                    .redirectOutput(Redirect.DISCARD)
                    .redirectError(Redirect.DISCARD)
                    .start();
            hand(password, check);
            if (!check.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
                check.destroyForcibly();
                throw new RealmException(program + " timed out");
            }
            return check.exitValue() == 0;
        } catch (IOException e) {
            throw new RealmException(program + ": " + e.getMessage());
        }
    }

    private static void hand(String password, Process check) {
        try (var input = check.getOutputStream()) {
            input.write((password + '\0').getBytes(UTF_8));
        } catch (IOException _) {
            // ended before it read all, for example as the machine does not have this user: its exit status tells
        }
    }
}
