package org.quorate.quorum.disk.vote;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;
import org.quorate.group.GroupMember;

class AnnouncementsTest {
    @Test
    void aProblemDiscardsTheLastWriteWhichMayBeOnAPreviousDisk() {
        var sender = new GroupMember(2, 1);
        try (var announcements = new Announcements((_, _) -> {
            throw new AssertionError("nothing is sent");
        })) {
            announcements.delivered(sender, ByteBuffer.allocate(17).put(0, (byte) 1));
            announcements.delivered(sender, ByteBuffer.wrap(new byte[] {2, 'x'}));
            assertThat(announcements.problems()).containsEntry(2, "x");
            assertThat(announcements.take()).isEmpty();
        }
    }
}
