/** Generates the committed files that follow from declarations in the source, and checks that they are current. */
@NullMarked
package org.quorate.integration.reference;

import org.jspecify.annotations.NullMarked;
