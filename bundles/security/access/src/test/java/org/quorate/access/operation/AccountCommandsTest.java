package org.quorate.access.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.access.AccessControl;
import org.quorate.access.Accounts;
import org.quorate.access.Caller;
import org.quorate.access.SecondFactors;
import org.quorate.access.UserConfig;
import org.quorate.operations.AuditTrail;
import org.quorate.operations.CommandDispatcher;
import org.quorate.operations.LocalCaller;
import org.quorate.operations.Providers;
import org.quorate.spi.operation.OperationContext;

class AccountCommandsTest {
    private final List<String> calls = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private UserConfig file = UserConfig.parse("""
    user:a@pve:1:0::::::
    token:a@pve!ci:0:1::
    group:g:::
    role:R:VM.Audit:
    role:S:Sys.Audit:
    acl:1:/vms:@g:R:
    """);

    private record Terminal(Caller caller, InputStream input, List<String> warnings) implements OperationContext {
        @Override
        public void warn(String line) {
            warnings.add(line);
        }
    }

    private <T> T fake(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (_, method, arguments) -> switch (method.getName()) {
                    case "present" -> file;
                    case "change" -> file = ((Accounts.Change) arguments[0]).of(file);
                    case "rootTokens" -> Set.of();
                    case "knownRoles" -> Map.of();
                    case "acceptsPassword" -> true;
                    case "privileges" -> Map.of("/of/" + arguments[0], Map.of());
                    case "enrollments" ->
                        Map.of(
                                "a@pve",
                                new SecondFactors.Enrollment(
                                        Stream.of("a", "recovery")
                                                .map(id -> new SecondFactors.Factor(id, "totp", "", 0, true))
                                                .toList(),
                                        false,
                                        Optional.empty()));
                    case "setPassword", "remove" -> calls.add(method.getName() + List.of(arguments));
                    default -> Optional.empty();
                }));
    }

    private @Nullable Object run(String line, String input) throws Exception {
        var accounts = fake(Accounts.class);
        var access = fake(AccessControl.class);
        var providers = Providers.of(
                new UserOperations(accounts, access),
                new AclOperations(accounts),
                new PermissionOperations(accounts),
                new FactorOperations(access, accounts, fake(SecondFactors.class)));
        var words = List.of(line.split(" ", -1));
        var terminal = new Terminal(
                new LocalCaller("admin"), new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)), warnings);
        return new CommandDispatcher(providers, new AuditTrail())
                .run(terminal, words.getFirst(), words.subList(1, words.size()));
    }

    @Test
    void passwordsComeFromStandardInput() throws Exception {
        run("user:add b@pve --password --groups g", "first secret\n");
        run("user:add c@pve", "not requested\n");
        run("pveum:passwd a@pve", "second secret\n");
        assertThat(calls).containsExactly("setPassword[b@pve, first secret]", "setPassword[a@pve, second secret]");
        assertThat(file.text()).contains("group:g:b@pve:", "user:c@pve:");
    }

    @ParameterizedTest
    @CsvSource({
        "--password=long-secret, without a value",
        "--password=no, without a value",
        "--password long-secret, without a value",
        "--password, is empty"
    })
    void aVisibleOrEmptyPasswordCreatesNoUser(String option, String message) {
        assertThatThrownBy(() -> run("user:add b@pve " + option, "")).hasMessageContaining(message);
        assertThat(file.text()).doesNotContain("b@pve");
    }

    @Test
    void permissionsAreThoseOfRootOrOfTheNamedToken() throws Exception {
        assertThat(run("user:permissions", "")).isEqualTo(Map.of("/of/root@pam", Map.of()));
        assertThat(run("pveum:user token permissions a@pve ci", "")).isEqualTo(Map.of("/of/a@pve!ci", Map.of()));
    }

    @Test
    void withoutAnIdAllFactorsAreDeleted() throws Exception {
        run("pveum:user tfa delete a@pve --id x", "");
        run("pveum:user tfa delete a@pve", "");
        assertThat(calls).containsExactly("remove[a@pve, x]", "remove[a@pve, a]", "remove[a@pve, recovery]");
    }

    @Test
    void aRevocationRemovesTheEntry() throws Exception {
        run("pveum:acl delete /vms --roles R --groups g", "");
        assertThat(file.rules()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            modify /vm/100 --roles R --users a@pve | path /vm/100 matches nothing built in; did you mean vms?
            modify /vms/100/ --roles R --users a@pve |
            modify /backup --roles R --users a@pve |
            modify /vms --roles R | nothing was changed; give --users, --groups or --tokens
            delete /storage --roles R --groups g | group g has no ACL entry with role R on /storage, so it was not revoked; see 'pveum acl list'
            delete /vms --roles R,S --groups g | group g has no ACL entry with role S on /vms, so it was not revoked; see 'pveum acl list'
            delete //vms/ --role R --group g |
            """)
    void anAclChangeWithoutEffectSucceedsWithAWarning(String line, @Nullable String warning) throws Exception {
        run("pveum:acl " + line, "");
        assertThat(warnings).isEqualTo(warning == null ? List.of() : List.of("warning: " + warning));
    }
}
