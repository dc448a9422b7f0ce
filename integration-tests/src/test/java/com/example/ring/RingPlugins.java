package com.example.ring;

import java.io.IOException;
import java.net.DatagramSocket;
import java.nio.ByteBuffer;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.group.GroupListener;
import org.quorate.group.GroupMember;
import org.quorate.group.MembershipChange;
import org.quorate.group.ProcessGroups;
import org.quorate.spi.transport.FrameReceiver;
import org.quorate.spi.transport.Transport;
import org.quorate.spi.transport.TransportSession;
import org.quorate.spi.transport.TransportSettings;

/** Components with ordinary mistakes. */
public final class RingPlugins {
    private RingPlugins() {}

    /** Binds the configured port, which the active transport holds. */
    @Component(property = Transport.NAME + "=sameport")
    public static final class SamePort implements Transport {
        @Override
        public TransportSession open(TransportSettings settings, FrameReceiver receiver) throws IOException {
            new DatagramSocket(settings.local().addresses().get(0)).close();
            throw new IOException("the port was free");
        }
    }

    /** Never closes its group. */
    @Component(service = {})
    public static final class Member implements GroupListener {
        private static final System.Logger LOG = System.getLogger(Member.class.getName());

        /** Fails if an earlier instance is still a member. */
        @Activate
        public Member(@Reference ProcessGroups groups) {
            groups.join("unclosed", this);
        }

        @Override
        public void membershipChanged(MembershipChange change) {
            LOG.log(System.Logger.Level.WARNING, "joined the unclosed group");
        }

        @Override
        public void delivered(GroupMember sender, ByteBuffer message) {}

        @Override
        public void expelled(String reason) {}
    }
}
