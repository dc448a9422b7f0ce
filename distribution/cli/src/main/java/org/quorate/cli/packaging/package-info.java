/** Programs that the build and the scripts of the Debian package run. */
@NullMarked
package org.quorate.cli.packaging;

import org.jspecify.annotations.NullMarked;
