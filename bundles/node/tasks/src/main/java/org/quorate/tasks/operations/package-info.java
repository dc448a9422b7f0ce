/** The routes and commands that list tasks, and show their status and log. */
@NullMarked
package org.quorate.tasks.operations;

import org.jspecify.annotations.NullMarked;
