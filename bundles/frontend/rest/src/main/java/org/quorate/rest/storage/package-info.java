/** The routes that define storage, and that read its usage and content on a node. */
@NullMarked
package org.quorate.rest.storage;

import org.jspecify.annotations.NullMarked;
