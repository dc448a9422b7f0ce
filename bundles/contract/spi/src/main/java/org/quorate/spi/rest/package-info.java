/**
 * What a resource of the REST API says about its methods. A resource is a service with the annotations of the Jakarta REST whiteboard
 * ({@code @JakartarsResource}, {@code @Path}); its paths are below {@code /api2/json}. What it returns, maps, lists, texts and numbers,
 * becomes {@code data}. Callers, parameters and permissions are checked before a method is called, by these annotations.
 */
@Export
@Version("1.0.0")
@NullMarked
package org.quorate.spi.rest;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
