/** The {@code plugin} shell commands. */
@NullMarked
package org.quorate.plugins.command;

import org.jspecify.annotations.NullMarked;
