/** The routes and commands of the inventory. */
@NullMarked
package org.quorate.inventory.command;

import org.jspecify.annotations.NullMarked;
