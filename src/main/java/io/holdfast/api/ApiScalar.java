package io.holdfast.api;

import io.holdfast.model.ScalarKind;
import io.holdfast.model.Schema;
import org.jetbrains.annotations.ApiStatus;

/**
 * The types without parts, as plain JSON has them. A standard format is only named if every value has it, because
 * generated clients parse by it.
 */
@ApiStatus.Internal
public enum ApiScalar {
  TEXT("string", null, "text"),
  FLAG("boolean", null, ScalarKind.FLAG),
  INT32("integer", "int32", ScalarKind.WHOLE),
  WHOLE("integer", "int64", ScalarKind.WHOLE),
  FLOAT("number", "float", ScalarKind.REAL),
  REAL("number", "double", ScalarKind.REAL),
  BYTES("string", "byte", "bytes in base64"),
  DECIMAL("string", "decimal", ScalarKind.DECIMAL),
  MOMENT("string", "date-time", "a time with an offset, such as 2026-12-15T09:30:00Z"),
  /** Python's {@code datetime}. */
  ANY_TIME("string", null, "a time with or without an offset, such as 2026-12-15T09:30:00+01:00"),
  ZONED("string", null, ScalarKind.ZONED),
  LOCAL("string", "date-time-local", "a time without an offset, such as 2026-12-15T09:30:00"),
  DATE("string", "date", ScalarKind.DATE),
  TIME("string", null, ScalarKind.TIME),
  MONTH("string", null, ScalarKind.MONTH),
  /** The standard format {@code duration} has neither fractions nor a sign. */
  DURATION("string", null, "a duration, such as PT1M30S"),
  PERIOD("string", null, ScalarKind.PERIOD),
  ID("string", "uuid", ScalarKind.ID);

  final String jsonType;
  final String format; // null for none
  final String words;

  ApiScalar(String jsonType, String format, String words) {
    this.jsonType = jsonType;
    this.format = format;
    this.words = words;
  }

  ApiScalar(String jsonType, String format, ScalarKind kind) {
    this(jsonType, format, kind.form(Schema.ANY));
  }

  /**
   * Returns the scalar that these keywords of a class's schema describe, or null.
   *
   * @param hasOffset whether a time always has one
   */
  static ApiScalar of(String type, String format, boolean hasOffset) {
    return switch (format) {
      case "int32" -> INT32;
      case "float" -> FLOAT;
      case "bytes" -> BYTES;
      case "decimal" -> DECIMAL;
      case "date-time" -> hasOffset ? MOMENT : ANY_TIME;
      case "date-time-zoned" -> ZONED;
      case "date-time-local" -> LOCAL;
      case "date" -> DATE;
      case "time" -> TIME;
      case "year-month" -> MONTH;
      case "duration" -> DURATION;
      case "period" -> PERIOD;
      case "uuid" -> ID;
      default -> switch (type) {
        case "string" -> TEXT;
        case "boolean" -> FLAG;
        case "integer" -> WHOLE;
        case "number" -> REAL;
        default -> null;
      };
    };
  }

  boolean isText() {
    return jsonType.equals("string");
  }
}
