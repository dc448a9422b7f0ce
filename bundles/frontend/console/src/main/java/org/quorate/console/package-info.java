/** The files of the console, and the servlet that hands them out. What they show comes from the REST API. */
@NullMarked
package org.quorate.console;

import org.jspecify.annotations.NullMarked;
