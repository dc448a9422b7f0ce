package __package__.cluster;

import __package__.api.Appliance;
import java.io.DataOutputStream;
import java.io.IOException;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.peer.PeerConnection;
import org.quorate.peer.PeerService;

/** Answers calls from other nodes. Two versions of the product run during a rollout, so a changed protocol needs a new name. */
@Component(property = PeerService.NAME + "=" + StateService.SERVICE)
public final class StateService implements PeerService {
    static final String SERVICE = "__name__-state-1";

    private final Appliance appliance;

    @Activate
    public StateService(@Reference Appliance appliance) {
        this.appliance = appliance;
    }

    @Override
    public void serve(PeerConnection connection) throws IOException, InterruptedException {
        new DataOutputStream(connection.output()).writeUTF(appliance.state());
    }
}
