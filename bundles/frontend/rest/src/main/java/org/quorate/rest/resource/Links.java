package org.quorate.rest.resource;

import jakarta.ws.rs.FormParam;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.quorate.provisioning.Link;
import org.quorate.spi.rest.Field;

/** The addresses of a node in the networks of the cluster; {@code ADDRESS}, or as Proxmox VE writes it {@code address=ADDRESS,...}. */
public final class Links {
    private static final String WHAT = "address of the node on this link";
    private static final String PATTERN = "(address=)?[0-9A-Za-z.:%_-]{1,255}(,priority=[0-9]{1,3})?";
    private static final String RULE = "an address or a host name";

    @FormParam("link0")
    @Field(value = WHAT, pattern = PATTERN, rule = RULE, optional = true)
    private @Nullable String link0;

    @FormParam("link1")
    @Field(value = WHAT, pattern = PATTERN, rule = RULE, optional = true)
    private @Nullable String link1;

    @FormParam("link2")
    @Field(value = WHAT, pattern = PATTERN, rule = RULE, optional = true)
    private @Nullable String link2;

    @FormParam("link3")
    @Field(value = WHAT, pattern = PATTERN, rule = RULE, optional = true)
    private @Nullable String link3;

    @FormParam("link4")
    @Field(value = WHAT, pattern = PATTERN, rule = RULE, optional = true)
    private @Nullable String link4;

    @FormParam("link5")
    @Field(value = WHAT, pattern = PATTERN, rule = RULE, optional = true)
    private @Nullable String link5;

    @FormParam("link6")
    @Field(value = WHAT, pattern = PATTERN, rule = RULE, optional = true)
    private @Nullable String link6;

    @FormParam("link7")
    @Field(value = WHAT, pattern = PATTERN, rule = RULE, optional = true)
    private @Nullable String link7;

    /** By number of the link. */
    SortedMap<Integer, String> addresses() {
        var addresses = new TreeMap<Integer, String>();
        links().forEach((number, link) -> addresses.put(number, link.address()));
        return addresses;
    }

    /** Returns the links by number, with their priorities. */
    SortedMap<Integer, Link> links() {
        var links = new TreeMap<Integer, Link>();
        given().forEach((number, text) -> links.put(number, Link.parse(text).orElseThrow())); // PATTERN was checked
        return links;
    }

    private SortedMap<Integer, String> given() {
        var links = Arrays.asList(link0, link1, link2, link3, link4, link5, link6, link7);
        var given = new TreeMap<Integer, String>();
        for (int number = 0; number < links.size(); number++) {
            var link = links.get(number);
            if (link != null) {
                given.put(number, link);
            }
        }
        return given;
    }
}
