package org.quorate.rest.response;

import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;
import java.util.Map;
import org.quorate.spi.operation.OperationException;

/** Maps exceptions to responses. An unexpected exception is logged, and the client receives status 500 without details. */
public final class FailureMapper implements ExceptionMapper<Throwable> {
    private static final System.Logger LOG = System.getLogger(FailureMapper.class.getName());

    private static final int FAILED = 500;

    @Override
    public Response toResponse(Throwable failure) {
        if (failure instanceof OperationException refusal) {
            return new ApiException(refusal.kind().status(), String.valueOf(refusal.getMessage()), refusal.errors())
                    .getResponse();
        }
        if (failure instanceof WebApplicationException known) {
            return known.getResponse();
        }
        LOG.log(System.Logger.Level.ERROR, "a request failed", failure);
        return Response.status(FAILED)
                .entity(new ResponseBody(null, "internal error; see the log of this node", Map.of()))
                .build();
    }
}
