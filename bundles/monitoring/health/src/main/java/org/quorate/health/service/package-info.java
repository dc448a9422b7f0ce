/** Runs health checks and collects their findings. */
@NullMarked
package org.quorate.health.service;

import org.jspecify.annotations.NullMarked;
