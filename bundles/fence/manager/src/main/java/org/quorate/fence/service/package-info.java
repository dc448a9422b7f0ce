/**
 * Switches nodes by their devices, and looks at these from time to time, so that a wrong password is found on a quiet day.
 *
 * <p>An agent that is exchanged ends what it has begun: each call keeps the object that it began with.
 */
@NullMarked
package org.quorate.fence.service;

import org.jspecify.annotations.NullMarked;
