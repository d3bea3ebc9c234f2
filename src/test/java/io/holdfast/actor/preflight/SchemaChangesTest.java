package io.holdfast.actor.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.schema.ClassSchema;
import io.holdfast.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Changes of a class that no stored value shows. */
class SchemaChangesTest {
  @ParameterizedTest
  @CsvSource({"lon lat,1,2", "height lat lon,1,2", "lat lon,1,0", "lat lon height,1,0", "y x,1,0", "lon lat,2,0"})
  void aReorderedNamedTupleCausesAWarningForStatesAndForEntries(String names, long version, int warnings) {
    Findings report = new Findings(List.of());
    new SchemaChanges(new NewCode.Declared("ship", false, true, version, Optional.empty(), Map.of(), false),
        withTuple("lat lon", 1), withTuple(names, version)).addOfStored(report);

    assertThat(report.lines()).filteredOn(line -> line.contains("lat' has moved")).hasSize(warnings);
    assertThat(report.warnings()).isEqualTo(warnings);
    assertThat(report.problems()).isZero();
  }

  private static ClassSchema withTuple(String names, long version) {
    List<String> all = List.of(names.split(" "));
    Map<String, Object> tuple = Map.of("prefixItems", all.stream().map(any -> Map.of()).toList(), "x-positions", all);
    return ClassSchema.parse(Value.from(Map.of("version", version, "entries", Map.of("ports", tuple),
        "state", Map.of("properties", Map.of("at", tuple)))));
  }
}
