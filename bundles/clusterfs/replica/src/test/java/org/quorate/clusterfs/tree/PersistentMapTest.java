package org.quorate.clusterfs.tree;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PersistentMapTest {
    @Test
    void behavesAsASortedMapWhateverIsDoneToIt() {
        var random = new Random(11);
        var expected = new TreeMap<Integer, Integer>();
        var map = PersistentMap.<Integer, Integer>empty();
        for (int i = 0; i < 20_000; i++) {
            int key = random.nextInt(500);
            if (random.nextInt(5) < 2) {
                expected.remove(key);
                map = map.without(key);
            } else {
                expected.put(key, i);
                map = map.with(key, i);
            }
            assertThat(map.get(key)).isEqualTo(expected.get(key));
            assertThat(map.size()).isEqualTo(expected.size());
            if (i % 100 == 0) {
                assertThat(map.values()).containsExactlyElementsOf(expected.values());
                assertThat(map.valuesFrom(key))
                        .containsExactlyElementsOf(expected.tailMap(key).values());
                assertThat(map.lastKey()).isEqualTo(expected.isEmpty() ? null : expected.lastKey());
            }
        }
    }

    @Test
    void anOlderMapIsNotTouchedByLaterChanges() {
        var map = PersistentMap.<Integer, String>empty().with(1, "a").with(2, "b");
        var later = map.with(1, "c").without(2).with(3, "d");
        assertThat(map.values()).containsExactly("a", "b");
        assertThat(later.values()).containsExactly("c", "d");
    }

    @Test
    void oneThatIsMadeAtOnceIsAsShallowAsCanBeAndTakesChanges() {
        for (int size = 0; size < 130; size++) {
            var values = IntStream.range(0, size).boxed().toList();
            var map = PersistentMap.of(values, value -> 2 * value);
            assertThat(map.values()).containsExactlyElementsOf(values);
            assertThat(map.size()).isEqualTo(size);
            assertThat(map.height()).isEqualTo(Integer.SIZE - Integer.numberOfLeadingZeros(size));
            assertThat(values).allMatch(value -> value.equals(map.get(2 * value)));
            assertThat(map.with(-1, -1).without(0).values()).startsWith(-1).hasSize(Math.max(1, size));
        }
    }

    @Test
    void staysShallowWhenKeysComeInOrder() {
        var map = PersistentMap.<Integer, Integer>empty();
        for (int i = 0; i < 100_000; i++) {
            map = map.with(i, i);
        }
        assertThat(map.get(77_777)).isEqualTo(77_777);
        assertThat(map.height()).isLessThanOrEqualTo(24); // 1.44 log2(100 000)
    }

    @Test
    void theDifferenceOfTwoMapsIsFoundWithoutVisitingWhatTheyShare() {
        var random = new Random(3);
        var compared = new AtomicInteger();
        record Key(int number, AtomicInteger compared) implements Comparable<Key> {
            @Override
            public int compareTo(Key other) {
                compared.incrementAndGet();
                return Integer.compare(number, other.number);
            }
        }
        var map = PersistentMap.<Key, Object>empty();
        for (int round = 0; round < 300; round++) {
            var before = map;
            int changes = round == 1 ? 20_000 : random.nextInt(6);
            for (int change = 0; change < changes; change++) {
                var key = new Key(random.nextInt(10_000), compared);
                map = random.nextInt(3) == 0 ? map.without(key) : map.with(key, new Object());
            }
            var expected = new HashSet<>();
            before.values().forEach(expected::add);
            map.values().forEach(value -> {
                if (!expected.remove(value)) {
                    expected.add(value);
                }
            });

            var forward = new ArrayList<>();
            var backward = new HashSet<>();
            compared.set(0);
            map.forEachDifference(before, forward::add);
            assertThat(compared.get()).isLessThanOrEqualTo(50 * changes);
            before.forEachDifference(map, backward::add);

            assertThat(forward).hasSameSizeAs(expected);
            assertThat(new HashSet<>(forward)).isEqualTo(expected).isEqualTo(backward);
        }
    }
}
