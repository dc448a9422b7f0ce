package org.quorate.access.users;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.Caller;
import org.quorate.access.LocalCredentials;
import org.quorate.access.RootCaller;
import org.quorate.tree.TreeException;

/**
 * Signs local credentials with the ticket key, so that a request can be forwarded to another node. If that key is unusable, or cannot be
 * created without quorum, a key in memory signs, which only this node accepts.
 */
@Component(service = {LocalCredentials.class, SignedCredentials.class})
public final class SignedCredentials implements LocalCredentials {
    /** Applies in both directions, because the clocks of nodes may differ. */
    private static final Duration VALIDITY = Duration.ofMinutes(5);

    private static final Pattern FORM =
            Pattern.compile("(" + PREFIX + "(read|write):([0-9]{1,12})):([0-9A-Za-z_-]{1,2048})");
    private static final String ALGORITHM = "SHA256withRSA";
    private static final int BITS = 2048;

    private final TicketKeys keys;
    private final InstantSource clock;
    private volatile @Nullable KeyPair fallback;

    /** Creates the service. */
    @Activate
    public SignedCredentials(@Reference TicketKeys keys) {
        this(keys, InstantSource.system());
    }

    SignedCredentials(TicketKeys keys, InstantSource clock) {
        this.keys = keys;
        this.clock = clock;
    }

    /** Issues a credential; {@code modifies} permits requests other than GET. */
    public String issue(boolean modifies) throws GeneralSecurityException, InterruptedException {
        var now = clock.instant();
        var text = PREFIX + (modifies ? "write:" : "read:") + now.getEpochSecond();
        try {
            var credential = sign(text, keys.signing(now));
            verify(credential, modifies); // the public key may be missing or damaged
            return credential;
        } catch (TreeException | GeneralSecurityException | AccessRefusedException _) {
            return sign(text, fallbackKey());
        }
    }

    private synchronized PrivateKey fallbackKey() throws GeneralSecurityException {
        var pair = fallback;
        if (pair == null) {
            var generator = KeyPairGenerator.getInstance("RSA");
            generator.initialize(BITS);
            pair = generator.generateKeyPair();
            fallback = pair;
        }
        return pair.getPrivate();
    }

    private static String sign(String text, PrivateKey key) throws GeneralSecurityException {
        var signature = Signature.getInstance(ALGORITHM);
        signature.initSign(key);
        signature.update(text.getBytes(US_ASCII));
        return text + ":" + Base64.getUrlEncoder().withoutPadding().encodeToString(signature.sign());
    }

    @Override
    public Caller verify(String credential, boolean modifies) throws AccessRefusedException {
        var parts = FORM.matcher(credential);
        if (!parts.matches() || !isSigned(parts.group(1), parts.group(4))) {
            throw new AccessRefusedException("invalid local credential");
        }
        var issued = Instant.ofEpochSecond(Long.parseLong(parts.group(3)));
        if (Duration.between(issued, clock.instant()).abs().compareTo(VALIDITY) > 0) {
            throw new AccessRefusedException("the local credential has expired; check the clocks of the nodes");
        }
        if (modifies && !parts.group(2).equals("write")) {
            throw new AccessRefusedException("the local credential permits only reading");
        }
        return new RootCaller();
    }

    private boolean isSigned(String text, String encoded) {
        try {
            byte[] signed = Base64.getUrlDecoder().decode(encoded);
            var own = fallback;
            if (own != null && isSigned(text, signed, own.getPublic())) {
                return true;
            }
            for (var key : keys.verifying()) {
                if (isSigned(text, signed, key)) {
                    return true;
                }
            }
            return false;
        } catch (GeneralSecurityException | IllegalArgumentException _) {
            return false;
        }
    }

    private static boolean isSigned(String text, byte[] signed, PublicKey key) throws GeneralSecurityException {
        var signature = Signature.getInstance(ALGORITHM);
        signature.initVerify(key);
        signature.update(text.getBytes(US_ASCII));
        try {
            return signature.verify(signed);
        } catch (SignatureException _) {
            return false; // the signature has another length than this key
        }
    }
}
