package io.holdfast.overview;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus;

/** Tells clients apart that have chosen the same name, by their ids. The dashboard does the same in names.js. */
@ApiStatus.Internal
public final class Namesakes {
  private final Map<String, String> firstIds = new HashMap<>();
  private final Set<String> shared = new HashSet<>();

  Namesakes(Collection<Client> clients) {
    clients.forEach(client -> add(client.client(), client.name()));
  }

  /** Among all clients that the overview mentions. */
  public Namesakes(Overview overview) {
    this(overview.clients());
    for (Overview.Held held : overview.held()) {
      held.who().holders().forEach(hold -> add(hold.client(), hold.name()));
      held.who().waiting().forEach(wait -> add(wait.client(), wait.name()));
    }
  }

  private void add(String id, String name) {
    if (!id.isEmpty() && !name.isEmpty() && !firstIds.computeIfAbsent(name, first -> id).equals(id)) {
      shared.add(name);
    }
  }

  /** The name, with the id if another client has that name, too. */
  public String label(String id, String name) {
    return !id.isEmpty() && shared.contains(name) ? name + " (" + id + ")" : name;
  }
}
