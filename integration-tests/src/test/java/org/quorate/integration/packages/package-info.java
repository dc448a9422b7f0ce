/** Tests of the Debian packages, in containers with systemd. */
@NullMarked
package org.quorate.integration.packages;

import org.jspecify.annotations.NullMarked;
