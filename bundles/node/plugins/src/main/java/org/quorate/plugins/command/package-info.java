/** The routes and commands for plugins. */
@NullMarked
package org.quorate.plugins.command;

import org.jspecify.annotations.NullMarked;
