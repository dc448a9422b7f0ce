/** Tests of the task service. */
@NullMarked
package org.quorate.tasks.service;

import org.jspecify.annotations.NullMarked;
