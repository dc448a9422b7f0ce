/** Generates man pages and bash completion from the picocli model during the build. */
@NullMarked
package org.quorate.cli.reference;

import org.jspecify.annotations.NullMarked;
