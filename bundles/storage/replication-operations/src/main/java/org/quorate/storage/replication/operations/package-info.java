/** The routes and commands of storage replication. */
@NullMarked
package org.quorate.storage.replication.operations;

import org.jspecify.annotations.NullMarked;
