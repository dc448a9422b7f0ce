package org.quorate.shell.ssh;

import java.util.List;
import org.apache.sshd.common.util.buffer.Buffer;
import org.apache.sshd.common.util.buffer.ByteArrayBuffer;
import org.apache.sshd.server.auth.UserAuthFactory;
import org.apache.sshd.server.auth.keyboard.InteractiveChallenge;
import org.apache.sshd.server.auth.keyboard.KeyboardInteractiveAuthenticator;
import org.apache.sshd.server.auth.keyboard.UserAuthKeyboardInteractive;
import org.apache.sshd.server.auth.keyboard.UserAuthKeyboardInteractiveFactory;
import org.apache.sshd.server.session.ServerSession;
import org.jspecify.annotations.Nullable;
import org.quorate.access.Ticket;

/** One keyboard-interactive login. It asks for the password and then, if the user has a second factor, for a code. SSHD's own asks only once. */
final class InteractiveLogin extends UserAuthKeyboardInteractive implements KeyboardInteractiveAuthenticator {
    private final Users users;

    /** Set while the client is being asked for a code. */
    private @Nullable Ticket challenge;

    private InteractiveLogin(Users users) {
        this.users = users;
    }

    static UserAuthFactory factory(Users users) {
        return new UserAuthKeyboardInteractiveFactory() {
            @Override
            public UserAuthKeyboardInteractive createUserAuth(ServerSession session) {
                return new InteractiveLogin(users);
            }
        };
    }

    @Override
    protected @Nullable Boolean doInitialAuth(
            ServerSession session, String name, KeyboardInteractiveAuthenticator ignored, Buffer request)
            throws Exception {
        return super.doInitialAuth(session, name, this, request);
    }

    /** Returns null while the login continues. */
    @Override
    protected @Nullable Boolean doValidateAuthResponse(
            ServerSession session, String name, KeyboardInteractiveAuthenticator ignored, Buffer response)
            throws Exception {
        var accepted = super.doValidateAuthResponse(session, name, this, response);
        if (challenge == null) {
            return accepted;
        }
        var request = new ByteArrayBuffer();
        request.putString(""); // language
        request.putString(""); // submethods
        return doInitialAuth(session, name, this, request);
    }

    @Override
    public InteractiveChallenge generateChallenge(ServerSession session, String name, String language, String methods) {
        var question = new InteractiveChallenge();
        question.setInteractionName("");
        question.setInteractionInstruction("");
        question.setLanguageTag("");
        question.addPrompt(challenge == null ? "Password: " : "TOTP code or recovery key: ", false);
        return question;
    }

    @Override
    public boolean authenticate(ServerSession session, String name, List<String> responses) {
        var pending = challenge;
        challenge = null;
        if (responses.size() != 1) {
            return false;
        }
        var ticket = pending == null
                ? users.beginLogin(name, responses.getFirst(), session)
                : users.completeLogin(pending, responses.getFirst(), session);
        challenge = ticket.filter(Ticket::isChallenge).orElse(null);
        return ticket.isPresent() && challenge == null;
    }
}
