/** The files that joining and leaving change in a home directory. */
@NullMarked
package org.quorate.launcher.home;

import org.jspecify.annotations.NullMarked;
