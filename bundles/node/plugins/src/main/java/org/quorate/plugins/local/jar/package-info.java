/** Checks a JAR file without the framework: its integrity, its manifest and its signature. */
@NullMarked
package org.quorate.plugins.local.jar;

import org.jspecify.annotations.NullMarked;
