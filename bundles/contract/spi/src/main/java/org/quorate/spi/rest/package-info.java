/**
 * Defines annotations for the methods of REST resources.
 *
 * <p>A resource is a service with the Jakarta REST whiteboard annotations ({@code @JakartarsResource}, {@code @Path}).
 * Its paths are below {@code /api2/json}. Its return value (maps, lists, strings and numbers) becomes {@code data} in
 * the response. Before calling a method, the server checks the caller, parameters and permissions against these
 * annotations.
 */
@Export
@Version("1.0.0")
@NullMarked
package org.quorate.spi.rest;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
