/** Runs tasks as child processes, each with a log file in {@code log/tasks}. */
@NullMarked
package org.quorate.tasks.service;

import org.jspecify.annotations.NullMarked;
