package io.holdfast.kit;

import io.holdfast.model.SharedType;
import io.vertx.core.Future;

/** The operations of {@link NotebookActor}. */
@SharedType("notebook")
public interface Notebook {
  /** Replaces a page. */
  Future<Void> write(long page, String text);

  /** Returns a page. */
  Future<String> read(long page);
}
