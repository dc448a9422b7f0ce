package org.quorate.shell.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import org.apache.felix.gogo.runtime.CommandProcessorImpl;
import org.apache.felix.gogo.runtime.CommandProxy;
import org.apache.felix.gogo.runtime.threadio.ThreadIOImpl;
import org.apache.felix.service.command.CommandSession;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.config.cmap.KeyMap;
import org.quorate.shell.command.LogCommands;
import org.quorate.shell.corosync.Cmapctl;
import org.quorate.spi.command.Audited;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.command.SessionVariables;

class AuditingProxyTest {
    private final ThreadIOImpl threadIO = new ThreadIOImpl();
    private final CommandProcessorImpl processor = new CommandProcessorImpl(threadIO);
    private final List<String> logged = new ArrayList<>();
    private CommandSession session;

    /** Commands that need no cluster. */
    public static final class Commands {
        /** Succeeds. */
        @Audited
        public String change(String what) {
            return what + " is changed";
        }

        /** Fails with an exception. */
        @Audited
        public void delnode(String name) throws CommandFailedException {
            throw new CommandFailedException(name + " does not exist");
        }

        /** Takes a secret. */
        @Audited(arguments = 1)
        public void put(String path, String text) throws CommandFailedException {
            throw new CommandFailedException("cannot write " + text + " to " + path);
        }

        /** Fails with an exit code instead of an exception. */
        @Audited
        public ProgramResult refuse() {
            return ProgramResult.failed("no");
        }
    }

    @BeforeEach
    void start() {
        threadIO.start();
        session = processor.createSession(
                InputStream.nullInputStream(), new ByteArrayOutputStream(), new ByteArrayOutputStream());
        session.put("SCOPE", "pvecm:*");
        session.put(SessionVariables.USER, "anna@pve");
    }

    @AfterEach
    void stop() {
        session.close();
        processor.stop();
        threadIO.stop();
    }

    private void add(String scope, Object target, String name) {
        processor.addCommand(scope, target, name);
        var proxy = new AuditingProxy(
                scope,
                name,
                new CommandProxy(target, name),
                (user, action, outcome) -> logged.add(user + " " + action + ": " + outcome));
        processor.addCommand(scope, proxy, name, 1);
    }

    @Test
    void aChangeIsRecordedWithItsUserAndArguments() throws Exception {
        add("test", new Commands(), "change");
        assertThat(session.execute("change votes")).isEqualTo("votes is changed");
        assertThat(logged).containsExactly("anna@pve test:change votes: done");
    }

    @Test
    void failedAttemptsAreRecorded() throws Exception {
        add("pvecm", new Commands(), "delnode");
        add("test", new Commands(), "refuse");
        assertThatThrownBy(() -> session.execute("(pvecm:delnode 'n3')")).isInstanceOf(CommandFailedException.class);
        assertThatThrownBy(() -> session.execute("delnode n4")).isInstanceOf(CommandFailedException.class);
        session.execute("refuse");
        assertThat(logged)
                .containsExactly(
                        "anna@pve pvecm:delnode n3: failed",
                        "anna@pve pvecm:delnode n4: failed",
                        "anna@pve test:refuse: failed");
    }

    @Test
    void fileContentIsNotRecorded() {
        add("tree", new Commands(), "put");
        assertThatThrownBy(() -> session.execute("tree:put priv/key secret"))
                .isInstanceOf(CommandFailedException.class);
        assertThat(logged).containsExactly("anna@pve tree:put priv/key ...: failed");
    }

    @Test
    void passwordOptionsAreRecordedWithoutTheirValues() {
        List<Object> arguments = List.of("100", "--cipassword", "a", "-password=b\nc", "--name", "web");
        assertThat(AuditPolicy.recorded("test", "change", new Commands(), arguments))
                .contains(List.of("100", "--cipassword", "***", "-password=***", "--name", "web"));
    }

    @Test
    void onlyTheChangingOverloadIsRecorded() throws Exception {
        add("log", new LogCommands(), "level");
        session.execute("log:level; log:level audit.test; log:level audit.test INHERIT");
        assertThat(logged).containsExactly("anna@pve log:level audit.test INHERIT: done");
    }

    @Test
    void optionsDecideForCorosyncPrograms() {
        var cmapctl = new Cmapctl(new KeyMap());
        assertThat(cmapctl.auditedArguments(List.of("-g", "totem.token"))).isEmpty();
        assertThat(cmapctl.auditedArguments(List.of("-s", "totem.key", "str", "secret")))
                .contains(List.of("-s", "totem.key", "...", "..."));
    }

    @Test
    void felixCommandsAreRecordedWithoutCredentials() {
        assertThat(AuditPolicy.recorded(
                        "felix", "install", new Object(), List.of("https://ann:secret@example.org/a.jar")))
                .contains(List.of("https://***@example.org/a.jar"));
        assertThat(AuditPolicy.recorded("felix", "lb", new Object(), List.of())).isEmpty();
    }

    @Test
    void helpFindsTheTarget() {
        var commands = new Commands();
        add("test", commands, "change");
        assertThat(session.get("test:change"))
                .isInstanceOfSatisfying(
                        AuditingProxy.class,
                        proxy -> assertThat(proxy.getTarget()).isSameAs(commands));
    }
}
