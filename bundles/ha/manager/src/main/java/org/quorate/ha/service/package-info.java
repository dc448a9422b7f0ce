/** High availability on a node: reads and writes the tree, calls runtimes and fences. All decisions are made in {@code org.quorate.ha.manager}. */
@NullMarked
package org.quorate.ha.service;

import org.jspecify.annotations.NullMarked;
