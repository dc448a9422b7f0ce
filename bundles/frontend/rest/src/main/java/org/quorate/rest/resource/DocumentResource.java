package org.quorate.rest.resource;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.rest.request.ApiDocument;
import org.quorate.rest.response.UnwrappedBody;
import org.quorate.spi.rest.Allowed;

/** {@code /openapi}: the OpenAPI document. */
@Component(service = DocumentResource.class)
@JakartarsResource
@Path("openapi")
public final class DocumentResource {
    private final ApiDocument document;

    /** Creates the resource. */
    @Activate
    public DocumentResource(@Reference ApiDocument document) {
        this.document = document;
    }

    /** Returns the document, from which clients and tests can be generated. */
    @GET
    @Allowed(Allowed.WORLD)
    public UnwrappedBody document() {
        return new UnwrappedBody(document.content());
    }
}
