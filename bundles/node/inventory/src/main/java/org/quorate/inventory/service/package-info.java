/** Builds the inventory from the cluster file system and the published measurements. */
@NullMarked
package org.quorate.inventory.service;

import org.jspecify.annotations.NullMarked;
