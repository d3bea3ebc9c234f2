package io.holdfast.cli;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Entries;
import io.holdfast.actor.RetryAfter;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.Formerly;
import io.holdfast.model.Internal;
import io.holdfast.model.JavaValues;
import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.holdfast.model.StateVersion;
import io.vertx.core.Future;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * An actor that puts a text such as {@code TASKS-late} into each of its parts. Its stored calls wait or fail until a
 * file exists, and then append their texts to it. Version 2 stores cents, and has renamed the operations. Keep
 * {@code src/test/python/dossiers} the same.
 */
public abstract class Dossier extends Actor<Dossier.Fee> {
  static volatile Path gate;

  final Entries<Long, Fee> fees = entries("fees", Long.class, Fee.class);

  public record Fee(String text, long amount) {
    static Fee inCents(Object stored) {
      Fee old = JavaValues.toJava(JavaValues.toValue(stored), Fee.class);
      return new Fee(old.text, 100 * old.amount);
    }
  }

  @SharedType("dossier")
  public interface FirstDossier {
    Future<String> fill(String label);

    @Internal(false)
    Future<String> note(String text);

    @Operation(reads = true)
    Future<List<String>> texts();

    Future<Void> end();
  }

  @SharedType("dossier")
  @StateVersion(2)
  public interface SecondDossier {
    @Formerly("fill")
    Future<String> load(String label);

    @Formerly("note")
    Future<String> jot(String text);

    @Operation(reads = true)
    Future<List<String>> texts();

    Future<Void> end();
  }

  public interface Errands {
    String errand(String text);
  }

  public static final class GatedErrands implements Errands {
    @Override
    public String errand(String text) {
      return pass(text, new RetryAfter(Duration.ofHours(1), "shut"));
    }
  }

  private static String pass(String text, RuntimeException whileShut) {
    if (!Files.exists(gate)) {
      throw whileShut;
    }
    try {
      Files.writeString(gate, text + "\n", StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text + "-continued";
  }

  static Future<String> pass(String text) {
    return Future.succeededFuture(pass(text, text.startsWith("FAILED") ? new IllegalStateException("shut")
        : new Unavailable("shut")));
  }

  @Override
  protected Fee initial() {
    return new Fee("", 0);
  }

  Future<List<String>> textsWith(long amount) {
    return fees.ascending(10).map(all -> Stream.concat(Stream.of(state()), all.stream().map(Map.Entry::getValue))
        .map(fee -> fee.text + (fee.amount == amount ? "" : " in a wrong unit")).toList());
  }

  public Future<Void> end() {
    delete();
    return Future.succeededFuture();
  }

  public static final class DossierInEuros extends Dossier implements FirstDossier {
    @Override
    public Future<String> fill(String label) {
      if (Files.exists(gate)) {
        return Future.succeededFuture("ran again");
      }
      setState(new Fee("STATE-" + label, 5));
      fees.put(1L, new Fee("ENTRIES-" + label, 5));
      remind("due", Duration.ZERO, FirstDossier::note, "REMINDERS-" + label);
      request(FirstDossier.class, "slow", FirstDossier::note, "MESSAGES-" + label).then(FirstDossier::note);
      request(FirstDossier.class, "bad", FirstDossier::note, "FAILED_MESSAGES-" + label).then(FirstDossier::note);
      task(Errands.class, Errands::errand, "TASKS-" + label).then(FirstDossier::note);
      return Future.succeededFuture("ANSWERS-" + label);
    }

    @Override
    public Future<String> note(String text) {
      return pass(text);
    }

    @Override
    public Future<List<String>> texts() {
      return textsWith(5);
    }
  }

  @StateVersion(2)
  public static final class DossierInCents extends Dossier implements SecondDossier {
    public DossierInCents() {
      fees.upgradeWith((version, old) -> Fee.inCents(old));
    }

    @Override
    protected Fee upgrade(long version, Map<String, Object> old) {
      return Fee.inCents(old);
    }

    @Override
    public Future<String> load(String label) {
      return Future.succeededFuture("ran again");
    }

    @Override
    public Future<String> jot(String text) {
      return pass(text);
    }

    @Override
    public Future<List<String>> texts() {
      return textsWith(500);
    }
  }
}
