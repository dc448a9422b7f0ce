/** Tests of the history with a tree in memory. */
@NullMarked
package org.quorate.history.service;

import org.jspecify.annotations.NullMarked;
