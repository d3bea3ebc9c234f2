package io.holdfast.actor.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.code.ActorClasses;
import io.holdfast.host.link.Scheduler;
import io.holdfast.host.objects.Directory;
import io.holdfast.host.objects.SchemaBudget;
import io.holdfast.journal.format.TypeSchemas;
import io.holdfast.journal.tools.ExportLine.SchemasLine;
import io.holdfast.journal.tools.ExportReader;
import io.holdfast.journal.tools.ExportWriter;
import io.holdfast.schema.ClassSchema;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Promise;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class SchemaRegistryTest {
  private static <T> T fake(Class<T> type, InvocationHandler answers) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, answers));
  }

  private static TypeSchemas typeOf(String name, int bytes) {
    return new TypeSchemas(name, 1, List.of(Value.of("x".repeat(bytes))), 0);
  }

  @Test
  void aThousandNewTypesTakeTwoExchanges() {
    List<Promise<List<TypeSchemas>>> exchanges = new ArrayList<>();
    Directory leader = fake(Directory.class, (proxy, method, arguments) -> {
      if (method.getName().equals("askLeader")) {
        exchanges.add(Promise.promise());
        return exchanges.get(exchanges.size() - 1).future();
      }
      return method.getName().equals("partitions") ? 1 : null;
    });
    ActorClasses classes = new ActorClasses();
    new SchemaRegistry(classes, leader, fake(Scheduler.class, (proxy, ask, task) -> ((Supplier<?>) task[0]).get()))
        .open();

    for (int i = 0; i < 1_000; i++) {
      classes.schemas().note("type" + i, ClassSchema.parse(DictValue.of()));
    }
    assertThat(exchanges).hasSize(1);
    exchanges.get(0).complete(List.of());
    assertThat(exchanges).as("the other types follow at once").hasSize(2);
    exchanges.get(1).complete(List.of());
    assertThat(exchanges).as("what the leader did not store waits for the next second").hasSize(2);
  }

  @Test
  void aRecordGivesBackTheRoomOfTheOneThatItReplaces() {
    SchemaBudget budget = new SchemaBudget();
    int count = 0;
    for (; budget.fits(typeOf("type" + count, 500_000)); count++) {
      budget.put(typeOf("type" + count, 500_000));
    }
    assertThat(count).isBetween(16, 33);
    assertThat(budget.fits(typeOf("type0", 500_000))).isTrue();
    budget.put(typeOf("type0", 0));
    assertThat(budget.fits(typeOf("type" + count, 500_000))).isTrue();
  }

  @Test
  void theFingerprintsOfARollbackAreExportedAndCountTowardsTheLimit() throws Exception {
    SchemasLine line = new SchemasLine(new TypeSchemas("cart", 1, List.of(), 1, List.of(1L << 47)));
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    ExportWriter export = new ExportWriter(bytes);
    export.write(line);
    export.flush();
    assertThat(new ExportReader(new ByteArrayInputStream(bytes.toByteArray())).next()).isEqualTo(line);
    assertThat(new SchemaBudget().fits(new TypeSchemas("cart", 1, List.of(), 1, Collections.nCopies(1 << 24, 1L))))
        .isFalse();
  }
}
