/** Plugins for the extension points of the ring. */
@NullMarked
package com.example.ring;

import org.jspecify.annotations.NullMarked;
