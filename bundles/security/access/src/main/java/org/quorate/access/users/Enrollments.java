package org.quorate.access.users;

import static org.quorate.access.users.FactorFile.JSON;

import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.SecondFactors;
import org.quorate.access.UserConfig;
import org.quorate.access.UserConfig.Kind;
import org.quorate.access.files.TreeFiles;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Changes {@code priv/tfa.cfg}, and keeps the mark {@code x} in the {@code keys} field of {@code user.cfg} consistent with it. */
@Component
public final class Enrollments implements SecondFactors {
    /** 80 bits, the shortest secret that authenticator apps commonly generate. */
    private static final int MIN_SECRET_BYTES = 10;

    /** All users share one file of limited size. */
    private static final int MAX_FACTORS = 16;

    private final TreeFiles files;
    private final FactorStore store;
    private final CurrentAccounts accounts;
    private final InstantSource clock;

    private interface Edit {
        FactorState apply(FactorState current) throws AccessRefusedException;
    }

    /** Creates the service. */
    @Activate
    public Enrollments(@Reference ClusterTree tree, @Reference CurrentAccounts accounts) {
        this(tree, accounts, InstantSource.system());
    }

    Enrollments(ClusterTree tree, CurrentAccounts accounts, InstantSource clock) {
        this.accounts = accounts;
        this.files = new TreeFiles(tree);
        this.store = new FactorStore(tree);
        this.clock = clock;
    }

    @Override
    public Map<String, Enrollment> enrollments() throws AccessRefusedException {
        var file = store.read();
        var all = new TreeMap<String, Enrollment>();
        file.userIds().forEach(user -> all.put(user, file.user(user).enrollment(clock.instant())));
        return all;
    }

    @Override
    public Optional<String> addTotp(String user, String description, String uri, String code)
            throws AccessRefusedException, InterruptedException {
        var totp = Totp.ofUri(uri);
        if (totp.secretBytes() < MIN_SECRET_BYTES) {
            throw new IllegalArgumentException("the secret must have at least 16 characters");
        }
        var now = clock.instant();
        var step = totp.stepOf(code, now);
        if (step.isEmpty()) {
            return Optional.empty();
        }
        var id = UUID.randomUUID().toString();
        var data = JSON.createObjectBuilder()
                .add(TOTP, uri)
                .add("last-count", step.getAsLong())
                .build();
        change(user, state -> {
            if (state.factors().entries().size() >= MAX_FACTORS) {
                throw new AccessRefusedException(user + " has " + MAX_FACTORS + " second factors; remove one first");
            }
            return new FactorState(
                    state.factors().withNew(TOTP, id, description, now.getEpochSecond(), data), state.counters());
        });
        return Optional.of(id);
    }

    @Override
    public List<String> addRecoveryKeys(String user) throws AccessRefusedException, InterruptedException {
        var keys = RecoveryKeys.generate();
        change(user, state -> {
            if (!state.factors().recovery().unused().isEmpty()) {
                throw new AccessRefusedException(user + " has recovery keys; delete the factor 'recovery' first");
            }
            return new FactorState(
                    state.factors().withRecovery(RecoveryKeys.of(keys, clock.instant())), state.counters());
        });
        return keys;
    }

    @Override
    public boolean update(String user, String id, Optional<String> description, Optional<Boolean> enabled)
            throws AccessRefusedException, InterruptedException {
        var before = change(user, state -> {
            var entry = state.factors().find(id);
            if (entry.isEmpty()) {
                return state;
            }
            if (entry.get().index() < 0 || entry.get().json().isEmpty()) {
                throw new AccessRefusedException("factor '" + id + "' cannot be changed, only deleted");
            }
            var next = JSON.createObjectBuilder(entry.get().json());
            description.ifPresent(text -> next.add("description", text));
            enabled.ifPresent(flag -> next.add("enable", flag));
            return new FactorState(state.factors().replace(entry.get(), next.build()), state.counters());
        });
        return before.find(id).isPresent();
    }

    @Override
    public boolean remove(String user, String id) throws AccessRefusedException, InterruptedException {
        var before = change(
                user,
                state -> state.factors()
                        .find(id)
                        .map(state.factors()::without)
                        .map(rest -> rest.entries().isEmpty()
                                ? new FactorState(UserFactors.NONE, state.counters()).unlock()
                                : new FactorState(rest, state.counters()))
                        .orElse(state));
        return before.find(id).isPresent();
    }

    @Override
    public boolean unlock(String user) throws AccessRefusedException, InterruptedException {
        var before = change(user, FactorState::unlock);
        return before.isTotpLocked() || before.lockedUntil(clock.instant()).isPresent();
    }

    /** Returns the factors before the change. In this order of writes, a failure never leaves the mark without a factor. */
    private UserFactors change(String user, Edit edit) throws AccessRefusedException, InterruptedException {
        try (var _ = store.lock()) {
            var config = accounts.get().config();
            var fields = config.entries(Kind.USER).get(user);
            if (fields == null) {
                throw new AccessRefusedException("user " + user + " does not exist");
            }
            var before = store.state(user);
            var next = edit.apply(before);
            var keys = fields.getOrDefault("keys", "");
            boolean enrolled = !next.factors().entries().isEmpty();
            if (!enrolled && !before.factors().entries().isEmpty() && FactorPolicy.isReference(keys)) {
                mark(config, user, fields, "");
            }
            store.write(user, next);
            if (enrolled && keys.isEmpty()) {
                mark(config, user, fields, "x");
            }
            return before.factors();
        } catch (TreeException e) {
            throw new AccessRefusedException(String.valueOf(e.getMessage()));
        }
    }

    private void mark(UserConfig config, String user, Map<String, String> fields, String keys)
            throws TreeException, InterruptedException {
        var next = new HashMap<>(fields);
        next.put("keys", keys);
        files.put(AccountFiles.USERS, config.with(Kind.USER, user, next).bytes());
    }
}
