package io.holdfast.model;

import io.holdfast.journal.format.Protocol;
import io.holdfast.model.binding.RecordForm;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;

/** Loads one build of Holdfast and a program for it, beside the build under test. They share the libraries. */
final class ReleasedBuild extends URLClassLoader {
  private static final String SETTING = "holdfast.valueForms";

  static {
    registerAsParallelCapable();
  }

  private ReleasedBuild(URL build, Path program) throws IOException {
    super(new URL[] {build, program.toUri().toURL()}, ReleasedBuild.class.getClassLoader());
  }

  static ReleasedBuild of(String commit, Path program) throws IOException {
    return new ReleasedBuild(Path.of("src/test/released", commit, "host.jar").toUri().toURL(), program);
  }

  /**
   * Another copy of the present build, which has read this setting. It writes the log protocol of the given release, as
   * it would in a cluster with a voter of that release.
   */
  static synchronized ReleasedBuild present(String valueForms, String besideCommit, Path program) throws Exception {
    RecordForm.configured(); // so that the build under test has read its own
    ReleasedBuild build = new ReleasedBuild(RecordForm.class.getProtectionDomain().getCodeSource().getLocation(),
        program);
    String protocol = Protocol.class.getName();
    try (ReleasedBuild release = of(besideCommit, program);
        InputStream code = release.findResource(protocol.replace('.', '/') + ".class").openStream()) {
      byte[] bytes = code.readAllBytes();
      build.defineClass(protocol, bytes, 0, bytes.length);
    }
    System.setProperty(SETTING, valueForms);
    try {
      Class.forName(RecordForm.class.getName(), true, build);
    } finally {
      System.clearProperty(SETTING);
    }
    return build;
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (!name.startsWith("io.holdfast.")) {
      return super.loadClass(name, resolve);
    }
    synchronized (getClassLoadingLock(name)) {
      Class<?> loaded = findLoadedClass(name);
      return loaded != null ? loaded : findClass(name);
    }
  }

  @Override
  public URL getResource(String name) {
    URL own = findResource(name);
    return own != null ? own : super.getResource(name);
  }
}
