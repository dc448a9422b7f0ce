package org.quorate.firewall.operations;

import java.util.List;
import org.quorate.pve.edit.DigestParameter;
import org.quorate.pve.formats.FirewallDocument;
import org.quorate.pve.formats.FirewallDocument.Entry;
import org.quorate.spi.operation.OperationException;

/** Reads and edits the entries of one IP set. */
record SetMembers(RuleFile file, String set) {
    List<FirewallReplies.SetMember> list() {
        return file.list(this::members, SetMembers::reply);
    }

    FirewallReplies.SetMember read(String cidr) {
        return file.list(document -> require(document, cidr), SetMembers::reply).getFirst();
    }

    void add(String cidr, boolean excluded, String comment) throws InterruptedException {
        file.edit(DigestParameter.ANY, editor -> {
            if (!find(editor.document(), cidr).isEmpty()) {
                throw OperationException.invalid(
                        "cidr", "address '" + cidr + "' already exists in " + NameKind.SET.describe(set));
            }
            file.write(editor, editor.addLine(NameKind.SET.section(), set), (excluded ? "!" : "") + cidr, comment);
        });
    }

    void replace(String cidr, boolean excluded, String comment, DigestParameter digest) throws InterruptedException {
        file.edit(
                digest,
                editor -> require(editor.document(), cidr)
                        .forEach(member ->
                                editor.setLine(member.line(), (excluded ? "!" : "") + address(member), comment)));
    }

    void remove(String cidr, DigestParameter digest) throws InterruptedException {
        file.edit(
                digest,
                editor -> require(editor.document(), cidr)
                        .reversed()
                        .forEach(member -> editor.removeLine(member.line())));
    }

    private List<Entry> members(FirewallDocument document) {
        return document.sets().stream()
                .filter(section -> section.name().equalsIgnoreCase(set))
                .findFirst()
                .orElseThrow(() -> NameKind.SET.missing(set, file.path()))
                .items();
    }

    private List<Entry> find(FirewallDocument document, String cidr) {
        return members(document).stream()
                .filter(member -> withoutHostPrefix(address(member)).equalsIgnoreCase(withoutHostPrefix(cidr)))
                .toList();
    }

    private List<Entry> require(FirewallDocument document, String cidr) {
        var found = find(document, cidr);
        if (found.isEmpty()) {
            throw OperationException.notFound("address '" + cidr + "' in " + NameKind.SET.describe(set));
        }
        return found;
    }

    private static String withoutHostPrefix(String cidr) {
        return cidr.replaceFirst(cidr.contains(":") ? "/128$" : "/32$", "");
    }

    private static String address(Entry member) {
        return member.value().replaceFirst("^!", "");
    }

    private static FirewallReplies.SetMember reply(Entry member, String digest) {
        return new FirewallReplies.SetMember(
                address(member), member.value().startsWith("!"), FirewallReplies.present(member.comment()), digest);
    }
}
