/** The routes for the files of the cluster file system, their history, and corosync.conf. */
@NullMarked
package org.quorate.rest.files;

import org.jspecify.annotations.NullMarked;
