package org.quorate.access.users;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.access.UserConfig;
import org.quorate.access.UserConfig.Kind;
import org.quorate.access.UserConfig.Rule;
import org.quorate.plugin.kit.MemoryTree;
import org.quorate.pve.edit.UserConfigChanges;

/** Counts the work of requests on sites of two sizes. Four times the accounts may cause four times the work, but not sixteen times. */
class LargeSiteTest {
    private static final int SMALL = 250;
    private static final int LARGE = 1000;
    private static final int MAX_GROWTH = 5;

    /** Leaves room for the allocations that the JIT compiler removes. */
    private static final int MAX_ALLOCATION_GROWTH = 8;

    private interface Work {
        void run(Site site) throws Exception;
    }

    /** Each tenant has a token and an ACL entry, and five guests. Ten tenants share a group and a pool. */
    private static final class Site {
        private final MemoryTree tree = new MemoryTree();
        private final int tenants;
        private final AccountFiles accounts;
        private final UserDirectory users;
        private final AccessRoutes routes;
        private long indexed;
        private long lookups;

        Site(int tenants) {
            this.tenants = tenants;
            var grants = new RootGrants(tree, new CurrentAccounts(tree, this::counting));
            accounts = new AccountFiles(tree, Set::of, grants);
            users = new UserDirectory(tree, InstantSource.system(), new TicketKeys(tree), grants);
            routes = new AccessRoutes(tree, accounts, users);
            var file = new StringBuilder("""
                    user:help@pve:1:0::::::
                    user:admin@pve:1:0::::::
                    token:admin@pve!ci:0:0::
                    role:Tenant:VM.Audit,Sys.Console:
                    role:Editor:Sys.Modify,Realm.Allocate:
                    acl:1:/:admin@pve:Administrator:
                    acl:1:/:help@pve:PVEAdmin,Editor:
                    acl:1:/pool:help@pve:Administrator:
                    acl:1:/vms:help@pve:Administrator:
                    acl:1:/nodes:@all:PVESysAdmin:
                    """);
            var secrets = new StringBuilder("admin@pve!ci s\n");
            for (int i = 0; i < tenants; i++) {
                file.append("user:u%1$d@corp:1:0::::::\ntoken:u%1$d@corp!t:0:0::\n".formatted(i))
                        .append("acl:1:/vms/%d:u%d@corp:Tenant:\n".formatted(100 + 5 * i, i));
                secrets.append("u%d@corp!t s\n".formatted(i));
            }
            for (int i = 0; i < tenants / 10; i++) {
                file.append("group:g%d:%s::\n".formatted(i, names("u%d@corp", 10 * i, 10)))
                        .append("pool:p%d::%s::\n".formatted(i, names("%d", 100 + 50 * i, 50)))
                        .append("acl:1:/pool/p%1$d:@g%1$d:Administrator:\n".formatted(i))
                        .append("acl:1:/vms/%d:@all:Tenant:\n".formatted(101 + 50 * i));
            }
            file.append("group:all:%s::\n".formatted(names("u%d@corp", 0, tenants)));
            tree.texts().put("user.cfg", file.toString());
            tree.texts().put(Secrets.FILE, secrets.toString());
            tree.texts().put("domains.cfg", "ad: corp\n\tserver1 ad.example.org\n\tdomain example.org\n");
        }

        private static String names(String format, int first, int count) {
            return IntStream.range(first, first + count)
                    .mapToObj(format::formatted)
                    .collect(Collectors.joining(","));
        }

        private Permissions counting(UserConfig config) {
            indexed++;
            return new Permissions(config) {
                @Override
                NavigableMap<String, Set<Rule>> entriesOf(String subject) {
                    lookups++;
                    return super.entriesOf(subject);
                }
            };
        }

        void call(String caller, String request) throws Exception {
            routes.call(caller.contains("!") ? users.ofToken(caller + "=s") : users.ofUser(caller), request);
        }
    }

    private record Cost(long lookups, long allocatedBytes) {
        /** The allocated bytes also count the work that bypasses the index, such as decoding the file once per user. */
        static Cost of(int tenants, Work work) throws Exception {
            var site = new Site(tenants);
            site.accounts.present();
            var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
            long start = threads.getCurrentThreadAllocatedBytes();
            work.run(site);
            return new Cost(site.lookups, threads.getCurrentThreadAllocatedBytes() - start);
        }
    }

    private static void assertLinear(Work work) throws Exception {
        var small = Cost.of(SMALL, work);
        var large = Cost.of(LARGE, work);
        assertThat(large.lookups()).isLessThanOrEqualTo(MAX_GROWTH * small.lookups());
        assertThat(large.allocatedBytes()).isLessThan(MAX_ALLOCATION_GROWTH * small.allocatedBytes());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            u7@corp      | GET users
            help@pve     | GET users full=1
            u7@corp      | GET groups
            u7@corp      | GET roles
            help@pve     | GET acl
            u7@corp      | GET permissions
            help@pve     | POST users userid=new@corp groups=all,g1
            help@pve     | DELETE users/u7@corp
            help@pve     | DELETE groups/g1
            help@pve     | PUT acl path=/vms/101 roles=PVEAdmin groups=all
            help@pve     | PUT domains/corp comment=text
            help@pve     | PUT roles/Tenant privs=VM.Audit
            u7@corp      | POST users/u7@corp/token/new
            admin@pve!ci | PUT roles/Tenant privs=VM.Audit
            """)
    void aRequestCostsLinearWork(String caller, String request) throws Exception {
        assertLinear(site -> site.call(caller, request));
    }

    @Test
    void movingGuestsCostsLinearWork() throws Exception {
        assertLinear(site -> UserConfigChanges.apply(
                site.accounts,
                site.users.ofUser("help@pve"),
                file -> file.with(Kind.POOL, "p0", Map.of("vms", Site.names("%d", 100, 5 * site.tenants)))));
    }

    @Test
    void checkingEachGuestCostsLinearWork() throws Exception {
        assertLinear(site -> {
            var tenant = site.users.ofToken("u7@corp!t=s");
            assertThat(IntStream.range(100, 100 + 5 * site.tenants)
                            .filter(id -> tenant.may("VM.Allocate", "/vms/" + id))
                            .count())
                    .isEqualTo(50);
        });
    }

    @Test
    void eachVersionIsParsedOnce() throws Exception {
        var site = new Site(LARGE);
        var lists = List.of("GET users full=1", "GET groups", "GET roles", "GET acl", "GET permissions");
        for (var request : lists) {
            site.call("help@pve", request);
            site.call("admin@pve!ci", request);
        }
        assertThat(site.indexed).isEqualTo(1);
        assertThat(site.accounts.present()).isSameAs(site.accounts.present());

        site.tree.texts().put("user.cfg", site.tree.text("user.cfg") + "acl:1:/:u7@corp:PVEAuditor:\n");
        for (var request : lists) {
            site.call("u7@corp", request);
        }
        assertThat(site.indexed).isEqualTo(2);
    }
}
