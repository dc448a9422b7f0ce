package org.quorate.group.guard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.lang.reflect.Proxy;
import org.junit.jupiter.api.Test;
import org.quorate.containment.PluginOrigin;
import org.quorate.group.GroupListener;
import org.quorate.group.ProcessGroup;

class OpenGroupsTest {
    private final OpenGroups<ProcessGroup> groups = new OpenGroups<>();
    private final GroupListener listener = proxy(GroupListener.class, () -> {});

    private static <T> T proxy(Class<T> type, Runnable onCall) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (_, _, _) -> {
            onCall.run();
            return null;
        }));
    }

    private ProcessGroup join() {
        return groups.add("g", listener, whenOut -> proxy(ProcessGroup.class, whenOut));
    }

    @Test
    void aClosedGroupIsNotKeptAndDoesNotAffectItsSuccessor() {
        var first = join();
        assertThatIllegalArgumentException().isThrownBy(this::join).withMessageContaining("already a member");
        first.close();
        assertThat(groups.all().size()).isZero();
        join();
        first.close();
        assertThat(groups.all().size()).isOne();
    }

    @Test
    void onlyTheGroupsOfTheStoppedVersionAreClosed() {
        join();
        var owner = PluginOrigin.of(listener);
        groups.release("com.example.other", owner.version());
        groups.release(owner.name(), "2.0.0");
        assertThat(groups.all().size()).isOne();
        groups.release(owner.name(), owner.version());
        assertThat(groups.all().size()).isZero();
    }
}
