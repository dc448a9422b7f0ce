/** WebSockets as blocking channels. They are opened by operations, after the guards have admitted the request. */
@NullMarked
package org.quorate.rest.websocket;

import org.jspecify.annotations.NullMarked;
