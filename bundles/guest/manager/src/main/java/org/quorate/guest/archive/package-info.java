/** The file format of guest backups. */
@NullMarked
package org.quorate.guest.archive;

import org.jspecify.annotations.NullMarked;
