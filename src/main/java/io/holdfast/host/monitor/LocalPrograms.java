package io.holdfast.host.monitor;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds out which programs of this machine have connected, for clients that do not say: stock Python programs all call
 * themselves MainProcess. Works on Linux, for processes that this one may look at; others are not found.
 *
 * @param proc the directory in which the kernel describes the processes: {@code /proc}
 */
record LocalPrograms(Path proc) {
  private static final String CONNECTED = "01";
  /** 127.0.0.1 as the kernel writes it, also within an IPv6 address, and ::1. */
  private static final List<String> LOOPBACK = List.of("0100007F", "0000000000000000FFFF00000100007F",
      "00000000000000000000000001000000");

  /**
   * Looks at all processes once. Blocks.
   *
   * @param ports of connections over loopback, at the end of the other program
   * @return the script or program and its process id, such as {@code worker.py 4242}, by port
   */
  Map<Integer, String> of(Set<Integer> ports) {
    Map<String, Integer> sockets = new HashMap<>();
    for (String table : List.of("tcp", "tcp6")) {
      try (var lines = Files.lines(proc.resolve("net").resolve(table), StandardCharsets.ISO_8859_1)) {
        lines.skip(1).map(line -> line.trim().split("\\s+")).forEach(row -> {
          String[] from = row[1].split(":");
          int port = Integer.parseInt(from[1], 16);
          if (row[3].equals(CONNECTED) && ports.contains(port) && LOOPBACK.contains(from[0])) {
            sockets.put("socket:[" + row[9] + "]", port);
          }
        });
      } catch (IOException | RuntimeException unknown) {
        continue; // another system, or without IPv6
      }
    }
    Map<Integer, Long> owners = new HashMap<>();
    if (!sockets.isEmpty()) {
      ProcessHandle.allProcesses().mapToLong(ProcessHandle::pid).forEach(pid -> look(pid, sockets, owners));
    }
    Map<Integer, String> programs = new HashMap<>();
    owners.forEach((port, pid) -> programs.put(port, program(pid) + " " + pid));
    return programs;
  }

  /** A forked child has the sockets of its parent, too. The parent, who opened them, has the lower id. */
  private void look(long pid, Map<String, Integer> sockets, Map<Integer, Long> owners) {
    try (DirectoryStream<Path> open = Files.newDirectoryStream(proc.resolve(pid + "/fd"))) {
      for (Path file : open) {
        Integer port = sockets.get(target(file));
        if (port != null) {
          owners.merge(port, pid, Math::min);
        }
      }
    } catch (IOException | RuntimeException endedOrForbidden) {
      return;
    }
  }

  /** A busy program closes files during the look. That must not hide its other files. */
  private static String target(Path link) {
    try {
      return Files.readSymbolicLink(link).toString();
    } catch (IOException closed) {
      return "";
    }
  }

  private String program(long pid) {
    try {
      return nameIn(Files.readString(proc.resolve(pid + "/cmdline"), StandardCharsets.UTF_8).split("\0"));
    } catch (IOException ended) {
      return "process";
    }
  }

  /** The name of a script, a module or else the program. Nothing more: arguments may contain secrets. */
  static String nameIn(String... command) {
    String program = fileName(command[0]);
    if (!program.startsWith("python")) {
      return program;
    }
    for (int i = 1; i < command.length; i++) {
      if (command[i].equals("-m") && i + 1 < command.length) {
        return command[i + 1];
      } else if (command[i].equals("-c") || command[i].equals("-")) {
        return program;
      } else if (command[i].equals("-X") || command[i].equals("-W")) {
        i++; // which have a value
      } else if (!command[i].startsWith("-")) {
        return fileName(command[i]);
      }
    }
    return program;
  }

  private static String fileName(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }
}
