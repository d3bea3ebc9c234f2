package io.holdfast.types;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.ObjectKit;
import io.holdfast.types.collection.ArrayObject;
import io.holdfast.types.collection.DictObject;
import io.holdfast.types.collection.ListObject;
import io.holdfast.types.collection.SetObject;
import io.holdfast.types.state.Bulk;
import io.holdfast.value.Value;
import java.util.List;
import org.junit.jupiter.api.Test;

class RangeBeforeTest {
  private static Value page(int offset, Object... items) {
    return Value.tuple(Value.of(offset), Value.from(List.of(items)));
  }

  @Test
  void aPageOfLargeItemsIsShortenedAtItsBeginning() {
    ObjectKit list = ObjectKit.of(ListObject.class);
    ObjectKit set = ObjectKit.of(SetObject.class);
    ObjectKit dict = ObjectKit.of(DictObject.class);
    String large = "x".repeat((int) Bulk.HEAVIEST / 2);
    for (String item : List.of(large + 0, large + 1, "small")) {
      list.callAnonymously("append", item).result();
      set.callAnonymously("add", item).result();
      dict.callAnonymously("set", item, large).result();
    }
    assertThat(List.of(list.callAnonymously("range_before").result(), set.callAnonymously("range_before").result(),
        dict.callAnonymously("range_before", 3, 10, true).result())).containsOnly(page(1, large + 1, "small"));
  }

  @Test
  void nothingIsBeforeTheFirstItem() {
    ObjectKit array = ObjectKit.of(ArrayObject.class, "typecode", "i");
    array.callAnonymously("extend", List.of(4, 5, 6)).result();
    assertThat(array.callAnonymously("range_before", 2).result()).isEqualTo(page(0, 4, 5));
    assertThat(array.callAnonymously("range_before", 0).result()).isEqualTo(page(0));
  }
}
