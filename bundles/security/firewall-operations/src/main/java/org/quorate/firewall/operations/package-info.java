/** The routes and commands that edit the firewall files. */
@NullMarked
package org.quorate.firewall.operations;

import org.jspecify.annotations.NullMarked;
