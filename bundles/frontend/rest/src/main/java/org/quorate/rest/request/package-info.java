/** What comes before a method of a resource is called: who calls, with which parameters, and may they. */
@NullMarked
package org.quorate.rest.request;

import org.jspecify.annotations.NullMarked;
