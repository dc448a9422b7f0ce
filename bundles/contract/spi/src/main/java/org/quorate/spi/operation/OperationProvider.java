package org.quorate.spi.operation;

import org.osgi.annotation.versioning.ConsumerType;

/**
 * A service whose public {@link Operation} methods become routes and commands. It is activated by its first call, and is then called from
 * several threads.
 *
 * <p>A parameter with {@link org.quorate.spi.rest.Field} is supplied by the caller. Its type is one of these, or an {@code Optional} of one:
 *
 * <ul>
 *   <li>{@code String}, {@code int}, {@code long}, {@code boolean} (false by default), or their wrappers
 *   <li>an enum, whose constants are written in lower case with hyphens
 *   <li>a record with one component, such as {@link Vmid}; the component's {@code Field} and the constructor validate the value
 *   <li>{@code List<String>}, for a parameter that may be repeated
 * </ul>
 *
 * <p>A parameter without that annotation is a {@link org.quorate.access.Caller}, an {@link OperationContext}, {@link OpenParameters},
 * {@link Subpaths}, an {@code InputStream} with the request body or standard input, or a record that groups further parameters.
 *
 * <p>A method refuses a call with {@link OperationException}. Any checked exception but an {@code IOException} counts as a conflict, and the
 * caller receives its message.
 */
@ConsumerType
public interface OperationProvider {}
