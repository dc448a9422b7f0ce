/** Crash-safe changes to the files in the home directory of a node. Runs on the class path, outside the OSGi framework. */
@NullMarked
package org.quorate.provisioning.home;

import org.jspecify.annotations.NullMarked;
