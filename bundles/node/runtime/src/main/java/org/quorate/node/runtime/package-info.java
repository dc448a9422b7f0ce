/**
 * The way out of a node that cannot go on, or has to start anew; and what its bundles hand over to their successors.
 *
 * <p>The launcher is on the class path and shares no class with the bundles, so what it is to do reaches it as
 * system properties. The services are there from the start of this bundle to its end. Thread safe.
 */
@NullMarked
package org.quorate.node.runtime;

import org.jspecify.annotations.NullMarked;
