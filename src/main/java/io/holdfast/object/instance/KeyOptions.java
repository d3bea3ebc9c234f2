package io.holdfast.object.instance;

import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * What only a deployment of {@code perKey} can declare.
 *
 * @param indexes the paths of each
 * @param refusals null unless the deployment names any
 */
@ApiStatus.Internal
public record KeyOptions(List<Tasks> tasks, List<List<String>> indexes, List<Class<? extends Throwable>> refusals) {
  public static final KeyOptions NONE = new KeyOptions(List.of(), List.of(), null);

  /** @param atOnce how many may run on each host; empty for the default */
  public record Tasks(Class<?> type, Object implementation, OptionalInt atOnce) {
  }

  public KeyOptions with(Tasks more) {
    return new KeyOptions(joined(tasks, List.of(more)), indexes, refusals);
  }

  public KeyOptions withIndex(List<String> paths) {
    return new KeyOptions(tasks, joined(indexes, List.of(paths)), refusals);
  }

  public KeyOptions withRefusals(List<Class<? extends Throwable>> more) {
    return new KeyOptions(tasks, indexes, refusals == null ? more : joined(refusals, more));
  }

  private static <T> List<T> joined(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }
}
