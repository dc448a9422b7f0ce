/** Tests of the inventory. */
@NullMarked
package org.quorate.inventory.service;

import org.jspecify.annotations.NullMarked;
