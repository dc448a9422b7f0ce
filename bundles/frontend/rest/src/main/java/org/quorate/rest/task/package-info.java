/** REST resources that list tasks and return their status and log. */
@NullMarked
package org.quorate.rest.task;

import org.jspecify.annotations.NullMarked;
