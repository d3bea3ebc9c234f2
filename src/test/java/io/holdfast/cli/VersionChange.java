package io.holdfast.cli;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * One row of the table of {@link VersionChangesIT}: two versions of a list of fields, and what each makes of the
 * other's values. The fields are those of a state, of a record in entries and results, and the parameters of calls.
 *
 * @param forwards what the second version makes of the values of the first, with one sign for each {@link Column}
 * @param backwards the same after a rollback. So a row that adds something also removes it
 */
record VersionChange(String name, Shape first, Shape second, String forwards, String backwards) {
  /** It gives the right value, and preflight says nothing. */
  static final char RIGHT = '=';
  /** It gives the right value, but preflight reports it, because other values of that schema would not fit. */
  static final char DOUBTED = '?';
  /** It declines, and preflight reports it. */
  static final char DECLINES = 'x';
  /** Java declines, and Python gives the right value, because its callers ask the host for later names. */
  private static final char JAVA_DECLINES = 'j';

  /** The places, by the names that preflight gives them. */
  enum Column {
    STATE("state"), RECORD("entry", "outcome"), WAITING("message", "reminder", "task", "continuation"),
    CALL("arguments"), RESULT("result"), CHANGES("changes");

    final List<String> places;

    Column(String... places) {
      this.places = List.of(places);
    }

    /** Returns true if the deployed class writes the value, and a program of the replaced version reads it. */
    boolean isReadByClient() {
      return this == RESULT || this == CHANGES;
    }
  }

  private static final Member SKU = Member.of("sku", "text", "\"tea\"");
  private static final Member COUNT = Member.of("count", "number", "2");
  private static final Member AMOUNT = Member.of("amount", "number", "2");
  private static final Member CENTS = Member.of("cents", "number", "7");
  private static final Member COLOR = Member.of("color", "Color", "Color.RED");
  private static final Member PAYMENT = Member.of("payment", "Payment", "new Card(1)");
  private static final Shape BASE = Shape.of(SKU, COUNT);

  static List<VersionChange> all() {
    Shape defaulted = Shape.of(SKU, COUNT, CENTS.byDefault("7"));
    Shape set = Shape.of(SKU, COUNT, CENTS.byDefault("7").writing("9"));
    Shape required = Shape.of(SKU, COUNT, CENTS);
    Shape marked = Shape.of(SKU, AMOUNT.formerly("count"));
    Shape renamed = Shape.of(SKU, AMOUNT);
    Shape reordered = Shape.of(COUNT, SKU);
    Member label = SKU.byDefault("\"none\"");
    Member price = CENTS.byDefault("1");
    Shape retyped = Shape.of(SKU, Member.of("count", "text", "\"two\""));
    Shape deep = BASE.nested();
    Shape colors = Shape.of(COLOR).constants("GREEN", "RED");
    Shape ruby = Shape.of(Member.of("color", "Color", "Color.RUBY"));
    Shape payments = Shape.of(PAYMENT).union("Cash", "Card");
    Shape visa = Shape.of(Member.of("payment", "Payment", "new Visa(1)"));
    return List.of(
        row("======", "===?==", "add_default", BASE, defaulted),
        row("======", "=xxx==", "add_and_set", BASE, set),
        row("xxxxxx", "=xxx==", "add_required", BASE, required),
        row("======", "====jx", "rename_marked", BASE, marked),
        row("xxx?xx", "xxx?xx", "rename", BASE, renamed),
        row("===x==", "===x==", "reorder", BASE, reordered),
        row("===x==", "===x==", "reorder_defaults", Shape.of(label, price), Shape.of(price, label)),
        row("xxxxxx", "xxxxxx", "retype", BASE, retyped),
        row("======", "===?==", "nested_add_default", deep, defaulted.nested()),
        row("======", "xxxx==", "nested_add_and_set", deep, set.nested()),
        row("xxxxxx", "xxxx==", "nested_add_required", deep, required.nested()),
        row("======", "====jx", "nested_rename_marked", deep, marked.nested()),
        row("xxxxxx", "xxxxxx", "nested_rename", deep, renamed.nested()),
        row("======", "======", "nested_reorder", deep, reordered.nested()),
        row("xxxxxx", "xxxxxx", "nested_retype", deep, retyped.nested()),
        row("======", "===???", "constant_add", colors, colors.constants("BLUE", "GREEN", "RED")),
        row("======", "xxxxxx", "constant_add_and_use", colors,
            Shape.of(COLOR.writing("Color.BLUE")).constants("BLUE", "GREEN", "RED")),
        row("======", "====jx", "constant_rename_marked", colors, ruby.constants("GREEN", "RUBY<RED")),
        row("xxxxxx", "xxxxxx", "constant_rename", colors, ruby.constants("GREEN", "RUBY")),
        row("======", "===???", "member_add", payments, payments.union("Gift", "Cash", "Card")),
        row("======", "xxxxxx", "member_add_and_use", payments,
            Shape.of(PAYMENT.writing("new Gift(1)")).union("Gift", "Cash", "Card")),
        row("======", "====jx", "member_rename_marked", payments, visa.union("Cash", "Visa<Card")),
        row("xxxxxx", "xxxxxx", "member_rename", payments, visa.union("Cash", "Visa")),
        row("======", "======", "operation_rename_marked", BASE, BASE.operation("accept<take")),
        row("==xx==", "==xx==", "operation_rename", BASE, BASE.operation("accept")));
  }

  private static VersionChange row(String forwards, String backwards, String name, Shape first, Shape second) {
    return new VersionChange(name, first, second, forwards, backwards);
  }

  /** Returns the sign for values that a class of this version, 1 or 2, reads. */
  char expected(int reader, Column column, boolean isJava) {
    char sign = (reader == 2 ? forwards : backwards).charAt(column.ordinal());
    return sign != JAVA_DECLINES ? sign : isJava ? DECLINES : RIGHT;
  }

  /**
   * A field. Its values are expressions in Java.
   *
   * @param name followed by {@code <} and the former name, if it is marked as renamed
   * @param expects what it has if the value of the other version was read correctly
   * @param fallback its default; null for none
   */
  record Member(String name, String type, String writes, String expects, String fallback) {
    static Member of(String name, String type, String value) {
      return new Member(name, type, value, value, null);
    }

    Member byDefault(String value) {
      return new Member(name, type, writes, expects, value);
    }

    Member writing(String value) {
      return new Member(name, type, value, expects, fallback);
    }

    Member formerly(String old) {
      return new Member(name + "<" + old, type, writes, expects, fallback);
    }
  }

  /** One version: its fields, those of the record Line, the constants of Color, and the members of Payment. */
  record Shape(List<Member> fields, List<Member> line, List<String> colors, List<String> payments, String operation) {
    static Shape of(Member... fields) {
      return new Shape(List.of(fields), List.of(), List.of(), List.of(), "take");
    }

    /** Moves the fields into the records of a list. */
    Shape nested() {
      Function<Function<Member, String>, String> list = value ->
          fields.stream().map(value).collect(Collectors.joining(", ", "List.of(new Line(", "))"));
      return new Shape(List.of(new Member("lines", "lines", list.apply(Member::writes), list.apply(Member::expects),
          null)), fields, colors, payments, operation);
    }

    Shape constants(String... names) {
      return new Shape(fields, line, List.of(names), payments, operation);
    }

    Shape union(String... names) {
      return new Shape(fields, line, colors, List.of(names), operation);
    }

    Shape operation(String name) {
      return new Shape(fields, line, colors, payments, name);
    }
  }
}
