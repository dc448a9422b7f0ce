/** Lets a Declarative Services component run only while its node is quorate, or on one node of the cluster. */
@Export
@Version("1.0.0")
@NullMarked
package org.quorate.condition;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
