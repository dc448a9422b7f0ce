/**
 * Utilities that the bundles and the programs of a node share.
 *
 * <p>Exported for Quorate's own bundles only; not a contract.
 */
@Export(substitution = Substitution.NOIMPORT, attribute = "x-internal:=true")
@Version("1.1.0")
@NullMarked
package org.quorate.support;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.bundle.Export.Substitution;
import org.osgi.annotation.versioning.Version;
