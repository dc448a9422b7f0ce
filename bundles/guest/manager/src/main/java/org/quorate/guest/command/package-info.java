/** The shell commands {@code qm:*}, {@code pct:*} and {@code pvenode:*}. The services that they call check privileges and parameters. */
@NullMarked
package org.quorate.guest.command;

import org.jspecify.annotations.NullMarked;
