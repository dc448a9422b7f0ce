/** Tasks. */
@NullMarked
package org.quorate.tasks.service;

import org.jspecify.annotations.NullMarked;
