package io.holdfast.host.cluster;

import io.holdfast.host.objects.LocalObjects;
import io.holdfast.host.objects.LostObjects;
import io.holdfast.host.objects.RecipeObjects;
import io.holdfast.host.objects.WindDown;
import io.holdfast.host.session.Connections;
import io.holdfast.host.session.Ledgers;
import io.vertx.core.Future;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus;

/** What the core needs of its host. These parts are made after the core, which asks for none before it is opened. */
@ApiStatus.Internal
public interface LocalParts extends RecipeObjects.HostSide {
  LocalObjects objects();

  RecipeObjects recipeObjects();

  WindDown windDown();

  LostObjects lostObjects();

  Connections sessions();

  Ledgers ledgers();

  /** The names of all objects that those of this node and its clients refer to. */
  Future<Set<String>> needed();

  /** An id that nobody can guess. */
  String newId();
}
