/** What a bundle needs that adds to the REST API. */
@NullMarked
package org.quorate.example.rest;

import org.jspecify.annotations.NullMarked;
