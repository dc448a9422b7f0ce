package org.quorate.spi.transport;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.osgi.annotation.bundle.Attribute;
import org.osgi.annotation.bundle.Capability;

/**
 * Declares what a {@link Transport} supports. A node rejects a {@code corosync.conf} that selects the transport and needs more.
 *
 * <p>bnd writes the declaration to the bundle's manifest as a capability in the namespace {@code org.quorate.transport}, so that it can be
 * read before the framework starts. A transport without a declaration is assumed to support everything.
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.TYPE)
@Capability(namespace = "org.quorate.transport")
public @interface TransportCapability {
    /** Returns the value of {@code totem.transport} to which the declaration applies; see {@link Transport#NAME}. */
    @Attribute
    String name();

    /** Returns the maximum number of links, from 1 to 8. The usable link numbers start at 0. */
    @Attribute
    int maxLinks();

    /** Returns whether the transport applies {@link TransportSettings#encryption()}. */
    @Attribute
    boolean encryption();

    /** Returns whether the transport accepts a {@code knet_compression_model} other than {@code none}. */
    @Attribute
    boolean compression();
}
