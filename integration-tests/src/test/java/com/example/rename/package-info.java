/** A plugin with references to nodes. */
@NullMarked
package com.example.rename;

import org.jspecify.annotations.NullMarked;
