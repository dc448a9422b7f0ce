package org.quorate.cluster.operations;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.quorate.provisioning.Link;
import org.quorate.spi.operation.Alias;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.rest.Field;

/** The addresses of a node in the networks of the cluster. */
public record Links(
        @Field("address of the node on link 0") @Alias("ring0_addr")
        Optional<Address> link0,

        @Field("address of the node on link 1") @Alias("ring1_addr")
        Optional<Address> link1,

        @Field("address of the node on link 2") Optional<Address> link2,
        @Field("address of the node on link 3") Optional<Address> link3,
        @Field("address of the node on link 4") Optional<Address> link4,
        @Field("address of the node on link 5") Optional<Address> link5,
        @Field("address of the node on link 6") Optional<Address> link6,
        @Field("address of the node on link 7") Optional<Address> link7) {
    private static final String RULE = "an address or a host name";

    /** {@code ADDRESS}, or {@code address=ADDRESS,priority=N} as in Proxmox VE. Only {@code pvecm addnode} accepts an empty one. */
    public record Address(
            @Field(
                    value = "address",
                    pattern = "((address=)?[0-9A-Za-z.:%_-]{1,255}(,priority=[0-9]{1,3})?)?",
                    rule = RULE)
            String text) {}

    /** Returns the links by number, with their priorities. */
    SortedMap<Integer, Link> links() {
        var links = new TreeMap<Integer, Link>();
        given().forEach((number, text) -> links.put(
                number,
                Link.parse(text).orElseThrow(() -> OperationException.invalid("link" + number, "must be " + RULE))));
        return links;
    }

    /** Returns a modifiable map of the parameters, by link number. */
    SortedMap<Integer, String> given() {
        var links = List.of(link0, link1, link2, link3, link4, link5, link6, link7);
        var given = new TreeMap<Integer, String>();
        IntStream.range(0, links.size())
                .forEach(number -> links.get(number).ifPresent(link -> given.put(number, link.text())));
        return given;
    }
}
