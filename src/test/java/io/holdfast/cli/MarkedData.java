package io.holdfast.cli;

import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.model.Wait;
import io.holdfast.types.SharedDict;
import io.holdfast.types.SharedQueue;
import io.vertx.core.Future;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/** Stores marked texts among others in every place that a host has, removes them, and searches files for them. */
public final class MarkedData {
  /** Nearly everything goes to disk, and each snapshot brings a checkpoint. */
  public static final String SETTINGS = "{\"journal\": {\"spillBytes\": 8000}}";

  private static final Pattern MARK = Pattern.compile("GONE-[a-z]+");
  private static final int PATIENTS = 120;
  private static final int ITEMS = 400;
  private static final Duration LATER = Duration.ofDays(1);

  private final SharedObjects objects;
  private List<Long> jobs;
  private List<Long> delayed;

  public MarkedData(SharedObjects objects) {
    this.objects = objects;
  }

  private Patient patient(Object key) {
    return objects.actor(Patient.class, key.toString());
  }

  private SharedQueue<String> queue(String name) {
    return objects.queue("{" + name + "}queue", String.class);
  }

  private SharedDict<String, String> dict() {
    return objects.dict("addresses", String.class, String.class);
  }

  private static <T> List<T> each(int count, IntFunction<Future<T>> call) {
    return Future.all(IntStream.range(0, count).mapToObj(call).toList()).await().list();
  }

  /** Each third one is marked, so that each file of a queue also has items that stay. */
  private static String text(String place, int number) {
    return (number % 3 == 1 ? "GONE-" + place : "kept") + " " + number;
  }

  private static List<String> kept(int count) {
    return IntStream.range(0, count).filter(i -> i % 3 != 1).mapToObj(i -> text("", i)).toList();
  }

  /** Returns when the hosts have the texts in their scratch files, too. */
  public MarkedData store(List<Path> directories) {
    patient("GONE-name").plan("GONE-compressed").await();
    patient("asked").write("GONE-reply").await();
    each(PATIENTS, i -> patient(i).write(text("actor", i)));
    each(PATIENTS, i -> dict().set(text("key", i), text("value", i)));
    dict().set("popped", "GONE-answer").await();
    jobs = each(ITEMS, i -> queue("jobs").putJob(text("job", i)));
    delayed = each(ITEMS, i -> queue("delayed").putJob(text("delayed", i), Optional.empty(), Optional.empty(), LATER,
        SharedQueue.IfTaken.REFUSE, Duration.ZERO, Wait.none()).map(Optional::orElseThrow));
    queue("stack").put("GONE-taken").await();
    until("the texts are in scratch files", () -> {
      each(PATIENTS, i -> patient("filler " + i).write("pushes the others to disk"));
      return directories.stream().allMatch(directory -> Stream.of("job", "delayed", "actor", "name", "compressed")
          .allMatch(place -> findIn(directory).stream().anyMatch(found -> found.matches("GONE-" + place
              + " in .*scratch.*"))));
    });
    return this;
  }

  /** The session stays open, and confirms its answers with a last call. */
  public void remove() {
    patient("GONE-name").leave().await();
    for (int i = 1; i < PATIENTS; i += 3) {
      (i % 2 == 0 ? patient(i).write("moved") : patient(i).leave()).await();
      dict().delete(text("key", i)).await();
    }
    each(ITEMS / 3, i -> queue("jobs").cancelJob(jobs.get(3 * i + 1)));
    each(ITEMS / 3, i -> queue("delayed").cancelJob(delayed.get(3 * i + 1)));
    assertThat(queue("stack").get().await()).isEqualTo("GONE-taken");
    assertThat(dict().pop("popped").await()).isEqualTo("GONE-answer");
    patient("asking").write("waits for its answer").await();
    patient("asking").writeTo("asked", "moved").await();
    until("the request has its answer", () -> patient("asking").read().await().equals("[]"));
    dict().length().await();
  }

  /** All that was not removed is there. */
  public static void assertTheRestIsWhole(SharedObjects objects) {
    MarkedData data = new MarkedData(objects);
    for (int i = 0; i < PATIENTS; i++) {
      String text = i % 3 != 1 ? text("", i) : "moved";
      assertThat(data.patient(i).read().await())
          .isEqualTo(i % 6 == 1 ? "[]" : text + "[key " + text + "=value " + text + "]");
    }
    assertThat(data.dict().values().await()).containsExactlyInAnyOrderElementsOf(kept(PATIENTS));
    assertThat(data.queue("jobs").peekMany(ITEMS).await()).containsExactlyInAnyOrderElementsOf(kept(ITEMS));
    assertThat(data.queue("stack").size().await()).isZero();
    assertThat(data.queue("delayed").delayed().await()).isEqualTo(kept(ITEMS).size());
    for (var job : data.queue("delayed").delayedJobs(0, ITEMS).await()) {
      assertThat(job.item()).startsWith("kept ");
    }
  }

  /** Each mark with each file that has it, such as {@code GONE-job in journal/scratch/facts-7}. */
  public static Set<String> findIn(Path directory) {
    return findIn(directory, MARK);
  }

  public static Set<String> findIn(Path directory, Pattern text) {
    while (true) {
      Set<String> found = new TreeSet<>();
      try (Stream<Path> files = Files.walk(directory)) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          for (String each : textsIn(Files.readAllBytes(file))) {
            text.matcher(each).results().forEach(mark -> found.add(mark.group() + " in " + directory.relativize(file)));
          }
        }
        return found;
      } catch (IOException | UncheckedIOException e) {
        assertThat(e instanceof UncheckedIOException ? e.getCause() : e).as("only a file that has just gone")
            .isInstanceOf(NoSuchFileException.class);
      }
    }
  }

  /** The bytes themselves, and what is compressed in them. */
  private static List<String> textsIn(byte[] bytes) {
    List<String> texts = new ArrayList<>(List.of(new String(bytes, StandardCharsets.ISO_8859_1)));
    byte[] plain = new byte[1 << 16];
    for (int at = 0; at + 1 < bytes.length; at++) {
      if (bytes[at] == 0x78 && bytes[at + 1] == 0x01) { // the header of zlib
        Inflater inflater = new Inflater();
        try {
          inflater.setInput(bytes, at, bytes.length - at);
          texts.add(new String(plain, 0, inflater.inflate(plain), StandardCharsets.ISO_8859_1));
        } catch (DataFormatException otherBytes) {
          continue;
        } finally {
          inflater.end();
        }
      }
    }
    return texts;
  }
}
