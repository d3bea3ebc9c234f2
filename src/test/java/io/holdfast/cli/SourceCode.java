package io.holdfast.cli;

import java.io.File;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/** Compiles what a user might write. */
public final class SourceCode {
  private SourceCode() {
  }

  public static void compile(Path classes, String name, String code) throws Exception {
    compile(classes, name, code, List.of("-parameters"));
  }

  public static void compile(Path classes, String name, String code, List<String> options) throws Exception {
    compile(classes, Map.of(name, code), options);
  }

  /** Compiles the sources, given by the names of their classes, in one run of the compiler. */
  public static void compile(Path classes, Map<String, String> sources, List<String> options) throws Exception {
    Files.createDirectories(classes);
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    StringWriter problems = new StringWriter();
    List<JavaFileObject> files = new ArrayList<>();
    sources.forEach((name, code) -> files.add(new SimpleJavaFileObject(
        URI.create("text:///" + name.replace('.', '/') + ".java"), JavaFileObject.Kind.SOURCE) {
      @Override
      public CharSequence getCharContent(boolean ignoreEncodingErrors) {
        return code;
      }
    }));
    List<String> all = new ArrayList<>(options);
    all.addAll(List.of("-proc:none", "-d", classes.toString(), "-cp",
        classes + File.pathSeparator + System.getProperty("java.class.path")));
    boolean compiled = compiler.getTask(problems, null, null, all, null, files).call();
    if (!compiled) {
      throw new AssertionError(problems);
    }
  }
}
