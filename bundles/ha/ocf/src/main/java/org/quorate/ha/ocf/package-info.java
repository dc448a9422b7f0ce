/**
 * Services that have an OCF resource agent: a program that starts, stops and monitors one kind of them.
 *
 * <p>What an agent starts outlives it, and this process, too. So nothing here waits for the end of an output, and only an
 * agent that does not answer is ended together with the processes below it.
 */
@NullMarked
package org.quorate.ha.ocf;

import org.jspecify.annotations.NullMarked;
