package io.holdfast.host.link;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.holdfast.value.Value;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MessageTest {
  private record Part(int number, Boolean flag) {
  }

  @Message.Topic("sample")
  private record Sample(String text, List<Part> parts, Part added) implements Message<Part> {
  }

  @Test
  void aRecordIsTheListOfItsComponentsWithoutTheNullsAtItsEnd() {
    Sample sample = new Sample("a", List.of(new Part(1, true), new Part(2, null)), null);
    List<Value> wire = List.of(Value.of("a"), Value.from(List.of(List.of(1, true), List.of(2))));
    assertThat(MessageCodec.components(sample)).isEqualTo(wire);
    assertThat(MessageCodec.read(Sample.class, wire)).isEqualTo(sample);
    assertThat(new Question<>(3, sample).operation()).isEqualTo("sample@3");
  }

  @Test
  void whatALaterVersionAddsIsIgnoredAndNoneIsNull() {
    Sample sample = new Sample("a", List.of(), null);
    assertThat(MessageCodec.readAnswer(sample, Value.from(List.of(1, false, "new")))).isEqualTo(new Part(1, false));
    assertThat(MessageCodec.readAnswer(sample, Value.none())).isNull();
  }

  /** Hosts of other versions read these. Add a message, or a last component; change nothing else. */
  @Test
  void topicsAndPositionsStay() {
    assertThat(new ClassFileImporter().importPaths("target/classes/io/holdfast/host",
        "target/classes/io/holdfast/actor/host").stream()
        .filter(type -> type.isAnnotatedWith(Message.Topic.class)).map(JavaClass::reflect)
        .map(kind -> MessageCodec.topic(kind, 0) + shape(kind) + " "
            + shape(argument(kind.getGenericInterfaces()[0])))
        .map(String::strip).sorted()).containsExactlyElementsOf("""
        actors.calls(query)
        actors.failed(query)
        actors.free-keys(prefix, asked)
        actors.history(query)
        actors.offered(version)
        actors.slice(slice, reader)
        actors.states(query)
        actors.states-as(query, reader)
        actors.turns(query)
        backup.end(backup, partition)
        backup.forget(archive)
        backup.hold(backup, partition) [(path, bytes)]
        backup.keep(backup, partition)
        backup.read(backup, partition, offset)
        backup.release(backup, partition)
        backup.report(archive, everyMs, ageMs, copied[], snapshots[], problem)
        classes.convert(batch)
        classes.describe(types[], known[]) [(type, doc, operations[(name, doc, reads)], schema)]
        erase.copies(id) (state, percent, detail, deleted[])
        erase.first-mark() (index, shortfall)
        erase.mark(isFirst)
        found.accept(proposal[]) []
        found.prepare(ballot, quorum[], seeds[]) []
        layout.actors(type)
        layout.begin(partitions)
        layout.exchange(layout)
        messages.ask-floor() (floor, waiting[], isComplete)
        messages.floor(partition, floor)
        migration.admit(type, fingerprint) (name, revision, schemas[], storedVersion, downgraders[])
        migration.begin(type, to)
        migration.class(type, onlyAdmitted) (version, downgrades, fingerprint)
        move.commit(shipment, objects[(name, madeWallMs)], token, cause)
        move.part(shipment, part(records[], isCut)) [(name, why)]
        move.sessions(sessions[(id, floor)])
        name.age(name) (madeWallMs, type)
        name.claim(name)
        name.lose(name)
        name.moved(names[], from)
        name.needed() []
        name.own(names[])
        name.release(name)
        name.yield(name, node, type)
        node.goodbye(lastCall)
        node.hello(peer)
        node.leave(term)
        node.next(voter, term)
        node.vote(cluster, voters[])
        objects.list(query)
        overview.classes() []
        overview.end(client, by)
        overview.objects(names[]) []
        overview.view()
        owner(term, cluster, isLate) []
        owner.decides()
        partition.move(kind, who, voters[])
        pauses.change(name, isPaused) (revision, names[(name, wallMs)])
        pauses.exchange(pauses(revision, names[(name, wallMs)])) (revision, names[(name, wallMs)])
        pauses.store(pauses(revision, names[(name, wallMs)]))
        quotas.use()
        schemas.exchange(revisions, unstored[(name, schema)]) \
        [(name, revision, schemas[], storedVersion, downgraders[])]
        schemas.stored(type(name, revision, schemas[], storedVersion, downgraders[]))
        session.attach(id, clientCLIENT)
        session.check(partition, ids[]) [(floor, isAway, clientCLIENT, silentMs)]
        session.detached(id, floor, wasConnection)
        session.displaced(id)
        session.end(id, floor)
        session.ended(id, floor)
        session.enlist(ids[]) (ended[], away[], floors[])
        session.find(id) SESSION
        session.floors(floors[(id, floor)])
        session.hint(ids[])
        session.inherit(sessions[SESSION], floors[(id, floor)], ended[(id, floor)])
        session.last(id, floor)
        session.open(sessions[SESSION], areNew)
        session.presence(id, isAway)
        session.settle(id, operation, calls[])
        session.settle-here(id, operation, calls[])
        session.settle-in(id, operation, calls[])
        tasks.pace(all[(step, key, amount, ageMs, throttledMs, rate(limit, perMs))]) [(slots, waitMs, refusedForMs)]
        tasks.throttled(group)
        """.replace("CLIENT", "(name, language, address, oneTask)")
        .replace("SESSION", "(id, secret, leaseMs, user, connections, client(name, language, address, oneTask))")
        .lines().toList());
  }

  private static Type argument(Type generic) {
    return ((ParameterizedType) generic).getActualTypeArguments()[0];
  }

  private static String shape(Type type) {
    if (type instanceof ParameterizedType) {
      return "[" + shape(argument(type)) + "]";
    }
    Class<?> plain = (Class<?>) type;
    return !plain.isRecord() || Value.class.isAssignableFrom(plain) ? "" : Stream.of(plain.getRecordComponents())
        .map(each -> each.getName() + shape(each.getGenericType())).collect(Collectors.joining(", ", "(", ")"));
  }
}
