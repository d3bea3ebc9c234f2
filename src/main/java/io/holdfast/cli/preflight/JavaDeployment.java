package io.holdfast.cli.preflight;

import io.holdfast.actor.Actors;
import io.holdfast.actor.code.EntryForm;
import io.holdfast.actor.java.DryReader;
import io.holdfast.cli.preflight.Findings.Severity;
import io.holdfast.cli.preflight.NewCode.Declared;
import io.holdfast.cli.preflight.NewCode.Objection;
import io.holdfast.cli.preflight.NewCode.Sample;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.NoSuchOperation;
import io.holdfast.model.binding.RecordForm;
import io.holdfast.model.call.ParameterNames;
import io.holdfast.schema.ClassSchema;
import io.holdfast.schema.Warnings;
import io.holdfast.server.settings.Terminal;
import io.holdfast.server.settings.UsageException;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jetbrains.annotations.ApiStatus;

/** New classes in Java, which are loaded into this process. */
@ApiStatus.Internal
public final class JavaDeployment implements NewCode {
  private final DryReader reader;
  private final List<Declared> declared = new ArrayList<>();

  /** @throws UsageException if a host would refuse a class, or could not make an instance of it */
  public JavaDeployment(Actors actors, Vertx vertx) {
    try {
      RecordForm.configured();
      reader = actors.dryReader(vertx);
    } catch (RuntimeException | LinkageError e) {
      throw new UsageException("preflight: a class cannot be deployed or instantiated: "
          + Terminal.oneLine(reason(e)));
    }
    reader.classes().forEach(each -> declared.add(new Declared(each.name(), true, true, each.state.version(),
        each.schema().map(ClassSchema::toValue), reader.entriesOf(each.name()).values().stream()
            .collect(Collectors.toMap(EntryForm::name, EntryForm::hasTextKeys)),
        each.rules().changesTo().isPresent())));
    reader.tasks().forEach(each -> declared.add(new Declared(each.name, true, false, 1,
        each.schema().map(ClassSchema::toValue), Map.of(), false)));
  }

  @Override
  public List<Declared> declared() {
    return declared;
  }

  @Override
  public void remember(String type, List<Value> schemas) {
    schemas.forEach(each -> reader.schemas().note(type, ClassSchema.parse(each)));
  }

  @Override
  public List<List<Objection>> read(List<Sample> samples) {
    return samples.stream().map(this::objections).toList();
  }

  private List<Objection> objections(Sample sample) {
    try {
      return Warnings.during(() -> read(sample)).stream().map(risk -> new Objection(Severity.LOSS, risk)).toList();
    } catch (NoSuchOperation gone) {
      return List.of(new Objection(Severity.STUCK, "the " + sample.reader() + " '" + sample.name() + "' is gone; keep "
          + "it, or mark its successor @Formerly(\"" + sample.name() + "\")"));
    } catch (Exception | AssertionError | LinkageError | StackOverflowError declined) { // of the user's class, too
      return List.of(new Objection(Severity.STUCK, reason(declined)));
    }
  }

  private static String reason(Throwable why) {
    return why instanceof HoldfastException || why instanceof IllegalArgumentException
        || why instanceof IllegalStateException ? String.valueOf(why.getMessage()) : why.toString();
  }

  private void read(Sample one) {
    switch (one.reader()) {
      case "state" -> reader.readState(one.type(), one.version(), (DictValue) one.value());
      case "entry" -> reader.readEntry(one.type(), one.name(), one.version(), one.value());
      case "task" -> reader.readTask(one.type(), one.name(), arguments(one), one.sender());
      default -> reader.readCall(one.type(), one.name(), arguments(one));
    }
  }

  private static Value arguments(Sample call) {
    Value args = call.value();
    if (call.slot().orElse(null) instanceof IntValue slot && args instanceof ListValue list) {
      List<Value> all = new ArrayList<>(list.items());
      all.set((int) slot.value(), DryReader.UNKNOWN);
      args = Value.list(all);
    }
    return ParameterNames.attach(args, call.names().orElse(List.of()));
  }
}
