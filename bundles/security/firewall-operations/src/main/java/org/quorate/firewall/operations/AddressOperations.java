package org.quorate.firewall.operations;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.pve.edit.DigestParameter;
import org.quorate.pve.formats.FirewallDocument;
import org.quorate.pve.formats.FirewallFile;
import org.quorate.spi.operation.ApiCompatibility;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.Route;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/**
 * The operations on aliases and IP sets, which the cluster and the guests have.
 *
 * @param <T> the parameters that select the file
 */
public abstract class AddressOperations<T> extends FirewallOperations<T> {
    private static final String ALIAS = "name of the alias";
    private static final String SET = "name of the IP set";
    private static final String NETWORK = "address or network";
    private static final String MEMBER = "address, network or alias";
    private static final String NOMATCH = "exclude the address from the set";

    /** One word of a file; the compiler checks its meaning. */
    public record Address(
            @Field(value = NETWORK, pattern = "[A-Za-z0-9_.:/-]+", rule = "an address or network, such as 192.0.2.0/24")
            String text) {}

    AddressOperations(ApiCompatibility compatibility) {
        super(compatibility);
    }

    @Operation("List the address aliases of $OWNER.")
    @Route("GET $ROUTE/aliases")
    @Command("firewall $NOUN alias list $ID")
    @Allowed(value = AUDIT, path = PLACE)
    public List<FirewallReplies.Alias> aliases(T target) {
        return new Aliases(file(target)).list();
    }

    @Operation("Add an address alias for $OWNER.")
    @Route("POST $ROUTE/aliases")
    @Command("firewall $NOUN alias add $ID {name} {cidr}")
    @Allowed(value = MODIFY, path = PLACE)
    public void addAlias(T target, @Field(ALIAS) ObjectName name, @Field(NETWORK) Address cidr, Comment comment)
            throws InterruptedException {
        new Aliases(file(target)).add(name.text(), cidr.text(), comment.text());
    }

    @Operation("Show an address alias of $OWNER.")
    @Route("GET $ROUTE/aliases/{name}")
    @Command("firewall $NOUN alias show $ID {name}")
    @Allowed(value = AUDIT, path = PLACE)
    public FirewallReplies.Alias alias(T target, @Field(ALIAS) ObjectName name) {
        return new Aliases(file(target)).read(name.text());
    }

    @Operation("Replace the address and the comment of an alias of $OWNER.")
    @Route("PUT $ROUTE/aliases/{name}")
    @Command("firewall $NOUN alias set $ID {name} {cidr}")
    @Allowed(value = MODIFY, path = PLACE)
    public void setAlias(
            T target,
            @Field(ALIAS) ObjectName name,
            @Field(NETWORK) Address cidr,
            @Field("new name") Optional<ObjectName> rename,
            Comment comment,
            DigestParameter digest)
            throws InterruptedException {
        new Aliases(file(target))
                .replace(name.text(), rename.map(ObjectName::text), cidr.text(), comment.text(), digest);
    }

    @Operation("Remove an unused address alias of $OWNER.")
    @Route("DELETE $ROUTE/aliases/{name}")
    @Command("firewall $NOUN alias remove $ID {name}")
    @Allowed(value = MODIFY, path = PLACE)
    public void removeAlias(T target, @Field(ALIAS) ObjectName name, DigestParameter digest)
            throws InterruptedException {
        new Aliases(file(target)).remove(name.text(), digest);
    }

    @Operation("List the IP sets of $OWNER.")
    @Route("GET $ROUTE/ipset")
    @Command("firewall $NOUN ipset list $ID")
    @Allowed(value = AUDIT, path = PLACE)
    public List<FirewallReplies.IpSet> sets(T target) {
        return file(target)
                .list(
                        FirewallDocument::sets,
                        (set, digest) ->
                                new FirewallReplies.IpSet(set.name(), FirewallReplies.present(set.comment()), digest));
    }

    @Operation("Add or rename an IP set of $OWNER.")
    @Route("POST $ROUTE/ipset")
    @Command("firewall $NOUN ipset add $ID {name}")
    @Allowed(value = MODIFY, path = PLACE)
    public void saveSet(
            T target,
            @Field(SET) ObjectName name,
            @Field("existing set that gets the name and the comment") Optional<ObjectName> rename,
            Comment comment,
            DigestParameter digest)
            throws InterruptedException {
        new Sections(file(target), NameKind.SET)
                .save(name.text(), rename.map(ObjectName::text), comment.comment(), digest);
    }

    @Operation("Remove an unused IP set of $OWNER.")
    @Route("DELETE $ROUTE/ipset/{name}")
    @Command("firewall $NOUN ipset remove $ID {name}")
    @Allowed(value = MODIFY, path = PLACE)
    public void removeSet(T target, @Field(SET) ObjectName name, @Field("also remove its entries") boolean force)
            throws InterruptedException {
        new Sections(file(target), NameKind.SET).remove(name.text(), force);
    }

    @Operation("List the entries of an IP set of $OWNER.")
    @Route("GET $ROUTE/ipset/{name}")
    @Command("firewall $NOUN ipset entry list $ID {name}")
    @Allowed(value = AUDIT, path = PLACE)
    public List<FirewallReplies.SetMember> members(T target, @Field(SET) ObjectName name) {
        return new SetMembers(file(target), name.text()).list();
    }

    @Operation("Add an entry to an IP set of $OWNER.")
    @Route("POST $ROUTE/ipset/{name}")
    @Command("firewall $NOUN ipset entry add $ID {name} {cidr}")
    @Allowed(value = MODIFY, path = PLACE)
    public void addMember(
            T target,
            @Field(SET) ObjectName name,
            @Field(MEMBER) Address cidr,
            @Field(NOMATCH) boolean nomatch,
            Comment comment)
            throws InterruptedException {
        new SetMembers(file(target), name.text()).add(cidr.text(), nomatch, comment.text());
    }

    @Operation("Show an entry of an IP set of $OWNER.")
    @Route("GET $ROUTE/ipset/{name}/{cidr...}")
    @Command("firewall $NOUN ipset entry show $ID {name} {cidr}")
    @Allowed(value = AUDIT, path = PLACE)
    public FirewallReplies.SetMember member(T target, @Field(SET) ObjectName name, @Field(MEMBER) Address cidr) {
        return new SetMembers(file(target), name.text()).read(cidr.text());
    }

    @Operation("Replace the flag and the comment of an entry in an IP set of $OWNER.")
    @Route("PUT $ROUTE/ipset/{name}/{cidr...}")
    @Command("firewall $NOUN ipset entry set $ID {name} {cidr}")
    @Allowed(value = MODIFY, path = PLACE)
    public void setMember(
            T target,
            @Field(SET) ObjectName name,
            @Field(MEMBER) Address cidr,
            @Field(NOMATCH) boolean nomatch,
            Comment comment,
            DigestParameter digest)
            throws InterruptedException {
        new SetMembers(file(target), name.text()).replace(cidr.text(), nomatch, comment.text(), digest);
    }

    @Operation("Remove an entry from an IP set of $OWNER.")
    @Route("DELETE $ROUTE/ipset/{name}/{cidr...}")
    @Command("firewall $NOUN ipset entry remove $ID {name} {cidr}")
    @Allowed(value = MODIFY, path = PLACE)
    public void removeMember(T target, @Field(SET) ObjectName name, @Field(MEMBER) Address cidr, DigestParameter digest)
            throws InterruptedException {
        new SetMembers(file(target), name.text()).remove(cidr.text(), digest);
    }

    @Operation("List the aliases and IP sets that the rules of $OWNER can use.")
    @Route("GET $ROUTE/refs")
    @Command("firewall $NOUN ref list $ID")
    @Allowed(value = AUDIT, path = PLACE)
    public List<FirewallReplies.AddressName> refs(
            T target,
            @Field(value = "list only this type", pattern = "alias|ipset", rule = "alias or ipset")
                    Optional<String> type) {
        var file = file(target);
        return Stream.of(FirewallFile.CLUSTER, file.path())
                .distinct()
                .flatMap(path -> names(file.document(path), path.equals(FirewallFile.CLUSTER) ? "dc" : "guest"))
                .filter(name -> type.map(name.type()::equals).orElse(true))
                .toList();
    }

    private static Stream<FirewallReplies.AddressName> names(FirewallDocument document, String scope) {
        return Stream.concat(
                document.aliases().stream()
                        .map(alias -> new FirewallReplies.AddressName(
                                "alias", alias.name(), alias.name(), scope, FirewallReplies.present(alias.comment()))),
                document.sets().stream()
                        .map(set -> new FirewallReplies.AddressName(
                                "ipset", set.name(), "+" + set.name(), scope, FirewallReplies.present(set.comment()))));
    }
}
