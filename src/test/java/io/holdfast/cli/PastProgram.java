package io.holdfast.cli;

import io.holdfast.kit.CommandRun;
import io.holdfast.kit.HostJvm;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Runs the {@link PastClass}es of one language with one build. See {@code src/test/released/past}.
 *
 * @param work has the directories {@code data}, {@code v1} and {@code v2}
 * @param python the interpreter; null for the classes in Java
 */
record PastProgram(Path work, String classPath, String python, Map<String, String> environment) {
  static final Path TABLE = Path.of("src/test/released/past").toAbsolutePath();
  static final String V04 = "49d6d624";
  static final String FAILS = "fails";

  /** Records a release. Arguments: its checkout, its commit, java or python, and an empty directory. */
  public static void main(String[] arguments) throws Exception {
    new PastProgram(Path.of(arguments[3]), arguments[0] + "/target/holdfast-run.jar",
        arguments[2].equals("java") ? null : "python3", Map.of("PYTHONPATH", arguments[0] + "/clients/python"))
        .record(arguments[1]);
  }

  List<PastClass> classes(String release) {
    return PastClass.all(python == null, release.equals(V04));
  }

  String language() {
    return python == null ? "java" : "python";
  }

  /** Returns the answers of the release, by the class and the question. */
  Map<String, String> recorded(String release) throws IOException {
    return answers(file(release, ".txt"));
  }

  /** Returns the answers of this build, with those classes and the data of the release. */
  Map<String, String> replay(String release, List<String> ids) throws Exception {
    run(List.of("tar", "-xzf", file(release, ".tar.gz").toString(), "data"));
    build(classes(release).stream().filter(each -> ids.contains(each.id())).toList(), 2, true);
    return answer(ids);
  }

  private Map<String, String> answer(List<String> ids) throws Exception {
    Files.write(work.resolve("rows"), ids);
    play("v2", "answer");
    return answers(work.resolve("answers"));
  }

  private void record(String release) throws Exception {
    List<String> ids = classes(release).stream().map(PastClass::id).toList();
    Files.write(work.resolve("rows"), ids);
    build(classes(release), 1, false);
    play("v1", "store");
    build(classes(release), 2, false);
    play("v2", "change");
    Files.createDirectories(TABLE.resolve(release));
    run(List.of("tar", "--sort=name", "--owner=0", "--group=0", "--exclude=*lock", "--exclude=*.java", "-I", "gzip -9n",
        "-cf", file(release, ".tar.gz").toString(), "rows", "v2", "data"));
    Map<List<String>, String> questions = new HashMap<>();
    answer(ids).forEach((cell, answer) -> questions.merge(
        List.of(cell.split(" ")[0], answer.startsWith(FAILS) ? FAILS : answer), cell.split(" ")[1],
        (some, next) -> some + "," + next));
    Files.write(file(release, ".txt"), questions.entrySet().stream()
        .map(each -> String.join(" ", each.getKey().get(0), each.getValue(), each.getKey().get(1))).sorted().toList());
  }

  private void build(List<PastClass> classes, int version, boolean isCurrent) throws Exception {
    Path home = Files.createDirectory(work.resolve("v" + version));
    List<String> javac = new ArrayList<>(List.of("javac", "-J-XX:TieredStopAtLevel=1", "-g:none", "-parameters",
        "-proc:none", "-cp", classPath, "-d", home.toString(), TABLE.resolve("Past.java").toString()));
    for (PastClass each : classes) {
      Path source = home.resolve(each.id() + (python == null ? ".java" : ".py"));
      javac.add(Files.writeString(source, each.source(version, isCurrent)).toString());
    }
    if (python == null) {
      run(javac);
    }
  }

  private void play(String version, String step) throws Exception {
    if (python == null) {
      run(java(version, "Past", step));
      return;
    }
    try (CommandRun host = CommandRun.program(work, environment, java(version, "io.holdfast.Main",
        "serve", "--bridge", "127.0.0.1:0", "--python", "off", "--http", "127.0.0.1:0", "--authkey-file",
        Files.writeString(work.resolve("key"), "the-key-of-classes-with-a-past").toString()))) {
      run(List.of(python, TABLE.resolve("past.py").toString(), host.awaitLine("READY "), version, step));
      host.terminate().ended();
    }
  }

  private List<String> java(String version, String... arguments) {
    List<String> java = HostJvm.java();
    java.set(java.indexOf("-cp") + 1, classPath + File.pathSeparator + version);
    return Stream.concat(java.stream(), Stream.of(arguments)).toList();
  }

  private void run(List<String> command) throws Exception {
    CommandRun.program(work, environment, command).output(CommandRun.BUILD_S);
  }

  private Path file(String release, String ending) {
    return TABLE.resolve(release).resolve(language() + ending);
  }

  private static Map<String, String> answers(Path file) throws IOException {
    Map<String, String> answers = new TreeMap<>();
    for (String line : Files.readAllLines(file)) {
      String[] words = line.split(" ", 3);
      Stream.of(words[1].split(",")).forEach(question -> answers.put(words[0] + " " + question, words[2]));
    }
    return answers;
  }
}
