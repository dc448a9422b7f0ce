/** Checks {@code etc/quorate.json} against the bundles' Metatype descriptions before the framework starts. */
@NullMarked
package org.quorate.launcher.settings;

import org.jspecify.annotations.NullMarked;
