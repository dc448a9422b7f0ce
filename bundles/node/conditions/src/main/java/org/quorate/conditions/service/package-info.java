/** Registers the conditions {@code quorate} and {@code leader}. */
@NullMarked
package org.quorate.conditions.service;

import org.jspecify.annotations.NullMarked;
