package org.quorate.shell.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.felix.gogo.runtime.CommandProcessorImpl;
import org.apache.felix.gogo.runtime.CommandProxy;
import org.apache.felix.gogo.runtime.threadio.ThreadIOImpl;
import org.apache.felix.service.command.CommandSession;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.status.ClusterLog;
import org.quorate.status.LogRecord;

class AuditTest {
    private final ThreadIOImpl threadIO = new ThreadIOImpl();
    private final CommandProcessorImpl processor = new CommandProcessorImpl(threadIO);
    private final NodelistCommands nodelist = new NodelistCommands();
    private final List<String> logged = new ArrayList<>();
    private Audit audit;
    private CommandSession session;

    /** What can be done without a cluster. */
    public static final class Commands {
        /** Changes something. */
        public String change(String what) {
            return what + " is changed";
        }
    }

    @BeforeEach
    void start() {
        threadIO.start();
        processor.addCommand("pvecm", nodelist, "delnode");
        audit = new Audit(processor, nodelist, new PvecmCommands(), new AccessCommands());
        audit.log = new Log(logged);
        session = processor.createSession(
                InputStream.nullInputStream(), new ByteArrayOutputStream(), new ByteArrayOutputStream());
        session.put("SCOPE", "pvecm:*");
        session.put(Audit.USER, "anna@pve");
    }

    @AfterEach
    void stop() {
        session.close();
        processor.stop();
        threadIO.stop();
    }

    @Test
    void whoeverChangesSomethingIsInTheLogWithWhatWasSaid() throws Exception {
        audit.add("test", new Commands(), "change");
        assertThat(session.execute("change votes")).isEqualTo("votes is changed");
        assertThat(logged).containsExactly("anna@pve shell test:change votes: done");
    }

    @Test
    void whoeverTriesIsThereToo() {
        assertThatThrownBy(() -> session.execute("(pvecm:delnode 'n3')")).isInstanceOf(CommandFailedException.class);
        assertThatThrownBy(() -> session.execute("delnode n4")).isInstanceOf(CommandFailedException.class);
        assertThat(logged)
                .containsExactly("anna@pve shell pvecm:delnode n3: failed", "anna@pve shell pvecm:delnode n4: failed");
    }

    @Test
    void helpFindsTheCommandBehindIt() {
        assertThat(session.get("pvecm:delnode"))
                .isInstanceOfSatisfying(
                        CommandProxy.class,
                        proxy -> assertThat(proxy.getTarget()).isSameAs(nodelist));
        audit.close();
        assertThat(session.get("pvecm:delnode")).isInstanceOf(CommandProxy.class);
        assertThat(session.get("pvecm:expected")).isNull();
    }

    private record Log(List<String> lines) implements ClusterLog {
        @Override
        public void log(int priority, String user, String tag, String message) {
            lines.add(user + " " + tag + " " + message);
        }

        @Override
        public List<LogRecord> newest(int max, Optional<String> user) {
            return List.of();
        }
    }
}
