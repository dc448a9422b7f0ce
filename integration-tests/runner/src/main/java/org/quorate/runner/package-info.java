/**
 * Lists and runs JUnit tests for the scheduler in {@code .ci}. Unlike Surefire and JUnit's console launcher, it reports each result at once,
 * so a failure is known even if the scheduler stops the JVM at its deadline.
 */
@NullMarked
package org.quorate.runner;

import org.jspecify.annotations.NullMarked;
