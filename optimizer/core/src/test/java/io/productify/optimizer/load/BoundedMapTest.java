package io.productify.optimizer.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BoundedMapTest {

  private static final int PLANS_OF_A_WEEK = 7 * 86_400 / 15;

  @Test
  void aFullMapDropsAndReportsTheLeastRecentlyUsedEntry() {
    List<String> dropped = new ArrayList<>();
    Map<Integer, String> map = BoundedMap.leastRecentlyUsed(2, dropped::add);
    map.put(1, "one");
    map.put(2, "two");
    assertThat(map.put(1, "first")).isEqualTo("one");

    map.put(3, "three");

    assertThat(map).containsExactly(Map.entry(1, "first"), Map.entry(3, "three"));
    assertThat(dropped).containsExactly("two");
  }

  /** Ten applications plan every 15 s, and one of them is replaced each week. */
  private static Map<Integer, String> afterAYear(Map<Integer, String> map) {
    for (int week = 0; week < 52; week++) {
      for (int use = 0; use < 10 * PLANS_OF_A_WEEK; use++) {
        map.computeIfAbsent(week + use % 10, String::valueOf);
      }
    }
    return map;
  }

  @Test
  void overAYearNewApplicationsTakeThePlacesOfDeletedOnes() {
    assertThat(afterAYear(BoundedMap.leastRecentlyUsed(10_000))).hasSize(11);
  }

  @Test
  void aMapOfStateKeepsThem() {
    assertThat(afterAYear(BoundedMap.keepingIdleEntries(10_000))).hasSize(61);
  }

  @Test
  void manyBusyApplicationsMakeNoSlowOneIdle() {
    Map<Integer, String> map = BoundedMap.leastRecentlyUsed(10_000);
    map.put(-1, "asks every hour");
    for (int use = 0; use < 2000 * 240; use++) {
      map.computeIfAbsent(use % 2000, String::valueOf);
    }

    map.put(-2, "new");

    assertThat(map).containsKey(-1);
  }
}
