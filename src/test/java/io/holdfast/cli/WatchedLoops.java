package io.holdfast.cli;

import io.holdfast.Main;
import io.holdfast.kit.HostJvm;
import java.io.File;
import java.lang.StackWalker.StackFrame;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import reactor.blockhound.BlockHound;
import reactor.blockhound.BlockingMethod;

/**
 * The command {@code holdfast} under BlockHound. It reports each place at which an event loop uses a file, sleeps or
 * waits, however briefly. So its reports do not depend on the load of the machine, as those of Vert.x do.
 */
public final class WatchedLoops {
  /** Begins a report, which is one line on standard error. */
  static final String REPORT = "AN EVENT LOOP BLOCKS: ";
  /** BlockHound itself knows sleeps, waits, sockets and the streams of files. These use files in other ways. */
  private static final List<String> FILES = List.of(Files.class.getName(), "sun.nio.ch.FileChannelImpl",
      "sun.nio.fs.UnixFileStore");
  private static final Pattern UNAVOIDABLE = Pattern.compile(String.join("|",
      "java.lang.ClassLoader.(loadClass|getResource.*)", // Java reads a class when it is first needed
      "(?!io.holdfast).*<clinit>", // and some classes of libraries then read their settings
      "java.lang.System.exit", // nobody is served any more
      "java.lang.Thread.yield", // see SpinningIo
      "java.util.concurrent.locks.Reentrant.*Lock.*\\.lock.*", // no more than "synchronized"
      "sun.security.provider.NativePRNG.*")); // /dev/urandom never waits
  private static final Set<String> REPORTED = ConcurrentHashMap.newKeySet();

  private WatchedLoops() {
  }

  /** The command, without its arguments. */
  static List<String> command() throws URISyntaxException {
    String classPath = HostJvm.CLASS_PATH + File.pathSeparator
        + Path.of(BlockHound.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    List<String> command = HostJvm.javaFrom(classPath, "-XX:+AllowRedefinitionToAddDeleteMethods",
        "-Djdk.attach.allowAttachSelf=true");
    command.removeIf(option -> option.startsWith("-XX:SharedArchiveFile")); // with an agent, it can crash the JVM
    command.add(WatchedLoops.class.getName());
    return command;
  }

  public static void main(String[] arguments) throws ClassNotFoundException {
    BlockHound.Builder hound = BlockHound.builder().loadIntegrations().blockingMethodCallback(WatchedLoops::report)
        .nonBlockingThreadPredicate(others -> WatchedLoops::isLoop);
    for (String name : FILES) {
      for (Method method : Class.forName(name).getDeclaredMethods()) {
        if (Modifier.isPublic(method.getModifiers())) {
          hound.markAsBlocking(name, method.getName(),
              MethodType.methodType(method.getReturnType(), method.getParameterTypes()).toMethodDescriptorString());
        }
      }
    }
    hound.install();
    if (arguments[0].startsWith("{")) { // the config of a verticle
      VerticleHost.main(arguments);
    } else {
      Main.main(arguments);
    }
  }

  private static boolean isLoop(Thread thread) {
    return thread.getName().matches("vert.x-(eventloop|acceptor).*");
  }

  private static void report(BlockingMethod method) {
    List<StackFrame> stack = StackWalker.getInstance().walk(Stream::toList);
    if (stack.stream().noneMatch(frame -> UNAVOIDABLE.matcher(nameOf(frame)).matches())) {
      String place = stack.stream().skip(1).map(WatchedLoops::nameOf)
          .filter(name -> !name.matches("(java|jdk|sun|reactor)\\..*|.*WatchedLoops.*")).limit(12)
          .collect(Collectors.joining(" < "));
      if (REPORTED.add(place)) {
        System.err.println(REPORT + method + " < " + place);
      }
    }
  }

  private static String nameOf(StackFrame frame) {
    return frame.getClassName() + "." + frame.getMethodName();
  }
}
