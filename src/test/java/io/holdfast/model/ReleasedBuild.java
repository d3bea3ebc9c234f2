package io.holdfast.model;

import io.holdfast.kit.Release;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;

/** Loads one build of Holdfast and a program for it, beside the build under test. They share the libraries. */
final class ReleasedBuild extends URLClassLoader {
  static {
    registerAsParallelCapable();
  }

  private ReleasedBuild(URL build, Path program) throws IOException {
    super(new URL[] {build, program.toUri().toURL()}, ReleasedBuild.class.getClassLoader());
  }

  static ReleasedBuild latest(Path program) throws IOException {
    return new ReleasedBuild(Release.LATEST.file("host.jar").toUri().toURL(), program);
  }

  static ReleasedBuild present(Path program) throws IOException {
    return new ReleasedBuild(JavaValues.class.getProtectionDomain().getCodeSource().getLocation(), program);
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
