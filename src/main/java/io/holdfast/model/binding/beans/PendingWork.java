package io.holdfast.model.binding.beans;

import com.fasterxml.jackson.databind.util.ClassUtil;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Recognises the types that stand for data that is yet to be computed. Their getters show none of that data. */
final class PendingWork {
  private static final String OF_PUBLISHER =
      "nobody subscribes to a publisher inside another value. Return the publisher itself, or a List";
  /** The getters of these classes show how they work, and never their data. */
  private static final Pattern OF_LIBRARY = Pattern.compile("(java|reactor|io\\.smallrye|io\\.reactivex)\\..*");
  /** By the name of a supertype, so that Holdfast needs none of the libraries. */
  private static final List<Map.Entry<Pattern, String>> REASONS = List.of(
      reason("org\\.reactivestreams\\.Publisher|java\\.util\\.concurrent\\.Flow\\$Publisher"
          + "|io\\.smallrye\\.mutiny\\.Uni|io\\.reactivex\\.(rxjava\\d\\.core\\.)?\\w+Source", OF_PUBLISHER),
      reason("java\\.util\\.concurrent\\.Future|kotlinx\\.coroutines\\.Job",
          "nobody waits for this kind of future. Return a CompletionStage, or a Future of Vert.x"),
      reason("kotlinx\\.coroutines\\.flow\\.Flow",
          "only a coroutine can collect a Flow. Return asPublisher() of kotlinx.coroutines, or a List"),
      reason("kotlin\\.sequences\\.Sequence", "nobody iterates over a Sequence. Return its iterator() or toList()"));

  private PendingWork() {
  }

  private static Map.Entry<Pattern, String> reason(String supertypes, String text) {
    return Map.entry(Pattern.compile(supertypes), text);
  }

  /** Whether it is a publisher whose getters may show data. */
  static boolean isOwnPublisher(Class<?> type) {
    return OF_PUBLISHER.equals(whyNotSent(type)) && ClassUtil.findRawSuperTypes(type, null, true).stream()
        .filter(each -> each == type || !each.isInterface() && each != Record.class)
        .noneMatch(each -> OF_LIBRARY.matcher(each.getName()).matches());
  }

  /** Returns why the data does not arrive, and what to do; null for any other type. */
  static String whyNotSent(Class<?> type) {
    List<Class<?>> supertypes = ClassUtil.findRawSuperTypes(type, null, true);
    return REASONS.stream()
        .filter(reason -> supertypes.stream().anyMatch(each -> reason.getKey().matcher(each.getName()).matches()))
        .map(Map.Entry::getValue).findFirst().orElse(null);
  }
}
