/** The routes that read guests, and those of their replication and backup jobs. */
@NullMarked
package org.quorate.rest.guest;

import org.jspecify.annotations.NullMarked;
