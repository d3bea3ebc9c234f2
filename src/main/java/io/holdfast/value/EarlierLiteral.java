package io.holdfast.value;

/**
 * Dates, times, timedeltas, UUIDs and Decimals as the first released version stored them: as the call that makes one.
 * Today they are text ({@link PythonLiteral}). Both must be the same key of a dict, so the earlier form is converted
 * wherever a value is read: from a journal, an export or a client that gives back what it got.
 */
final class EarlierLiteral {
  private EarlierLiteral() {
  }

  /** Returns the literal for an instance in the earlier form, and any other value as it is. */
  static Value converted(ForeignValue value) {
    if (!PythonLiteral.isOne(value.type()) || value.parts() instanceof StringValue) {
      return value;
    }
    PythonInstance instance = PythonInstance.of(value);
    if (instance == null || !instance.name().equals(value.type()) || instance.steps().size() > 1
        || instance.isNew() == instance.steps().isEmpty()) {
      return value;
    }
    DictValue state = instance.state();
    Value literal = instance.isNew() && state == null ? null
        : PythonLiteral.of(instance.name(), instance.arguments(), state);
    return literal == null ? value : literal;
  }
}
