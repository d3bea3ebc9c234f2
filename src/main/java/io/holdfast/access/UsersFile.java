package io.holdfast.access;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.system.DurableFiles;
import io.holdfast.system.FileModes;
import io.holdfast.value.BadJson;
import io.holdfast.value.HandwrittenJson;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jetbrains.annotations.ApiStatus;

/**
 * The users of a host, as read from their file. The file contains keys. So it is written for its owner only, and
 * refused if anybody else can read it. Only root may let a group read its file: that is how a service, or a container
 * of Kubernetes, gets a secret that it cannot change.
 *
 * @param users by name, in the order of the file
 */
public record UsersFile(Map<String, UserEntry> users) {
  /** The longest file, in bytes. */
  public static final int MAX_BYTES = 4 << 20;
  /** The greatest number of users. */
  public static final int MOST_USERS = 10_000;
  /** A file without users. */
  public static final UsersFile EMPTY = new UsersFile(Map.of());

  private static final JsonMapper MAPPER = new JsonMapper();

  /** @throws BadUsersFile if there are too many, or two have the same key or token */
  public UsersFile {
    requireFew(users.size());
    Map<UserKey, String> owners = new HashMap<>();
    users.forEach((name, user) -> {
      String other = owners.put(user.key(), name);
      if (other != null) {
        throw new BadUsersFile("users." + name + ".key: '" + other
            + "' has the same key; give each user a key of their own");
      }
    });
    requireOwnTokens(users);
    users = Collections.unmodifiableMap(new LinkedHashMap<>(users));
  }

  private static void requireOwnTokens(Map<String, UserEntry> users) {
    Map<String, String> owners = new HashMap<>();
    users.forEach((name, user) -> user.tokens().forEach(token -> {
      String other = owners.put(token.sha256(), name);
      if (other != null) {
        throw new BadUsersFile("users." + name + ".tokens: '" + other + "' has the token '" + token.name()
            + "' already; make a new one with 'holdfast users token'");
      }
    }));
  }

  private static void requireFew(int users) {
    if (users > MOST_USERS) {
      throw new BadUsersFile("users: has " + users + " users; at most " + MOST_USERS + " are allowed");
    }
  }

  /** Returns a copy with this user, who replaces any user of the same name. */
  @ApiStatus.Internal
  public UsersFile with(UserEntry user) {
    Map<String, UserEntry> more = new LinkedHashMap<>(users);
    more.put(user.name(), user);
    return new UsersFile(more);
  }

  /** Returns a copy without this user. */
  public UsersFile without(String name) {
    Map<String, UserEntry> fewer = new LinkedHashMap<>(users);
    fewer.remove(name);
    return new UsersFile(fewer);
  }

  // ---------------------------------------------------------------- reading

  /**
   * Reads the file. Blocks.
   *
   * @param shown the file as messages name it
   * @throws BadUsersFile naming the file, the line or field, what is wrong and what is allowed
   */
  public static UsersFile read(Path file, String shown) {
    byte[] content;
    try {
      requireOwnerOnly(file, shown);
      try (InputStream in = Files.newInputStream(file)) {
        content = in.readNBytes(MAX_BYTES + 1);
      }
    } catch (NoSuchFileException e) {
      throw new BadUsersFile(shown + ": the file does not exist; create it with 'holdfast users add NAME --file "
          + shown + "'");
    } catch (AccessDeniedException e) {
      throw new BadUsersFile(shown + ": permission denied; give the file to this user, or to root and a group of this "
          + "user, with mode 640");
    } catch (IOException e) {
      throw new BadUsersFile(shown + ": cannot be read (" + e.getClass().getSimpleName() + ")");
    }
    if (content.length > MAX_BYTES) {
      throw new BadUsersFile(shown + ": longer than " + MAX_BYTES + " bytes; give users patterns, not single names");
    }
    try {
      return parse(content);
    } catch (BadUsersFile e) {
      throw new BadUsersFile(shown + ": " + e.getMessage());
    }
  }

  /** Refuses a file that other accounts can read, as ssh does for its keys. */
  private static void requireOwnerOnly(Path file, String shown) throws IOException {
    Optional<String> mode = FileModes.tooOpen(file);
    if (mode.isPresent()) {
      throw new BadUsersFile(shown + ": the file contains keys, but has mode " + mode.get()
          + "; allow access only to its owner: chmod 600 " + shown);
    }
  }

  static UsersFile parse(byte[] content) {
    JsonNode root;
    try {
      root = HandwrittenJson.read(content); // whose messages quote no key
    } catch (BadJson e) {
      throw new BadUsersFile(e.getMessage() + "; docs/access.md shows the form");
    }
    if (!root.isObject()) {
      throw new BadUsersFile("the file: must be an object with users");
    }
    requireFields(root, "users");
    JsonNode users = root.path("users");
    requireFew(users.size());
    if (!users.isObject()) {
      throw new BadUsersFile("users: must be an object with an entry for each user");
    }
    Map<String, UserEntry> entries = new LinkedHashMap<>();
    users.properties().forEach(entry -> entries.put(entry.getKey(),
        at("users." + Shown.shortened(entry.getKey()), () -> user(entry.getKey(), entry.getValue()))));
    return new UsersFile(entries);
  }

  private static UserEntry user(String name, JsonNode node) {
    UserEntry.requireName(name);
    requireFields(node, "certificate", "inbound", "key", "outbound", "permissions", "tokens");
    return new UserEntry(name, at("key", () -> new UserKey(text(node.path("key")))),
        node.hasNonNull("certificate") ? Optional.of(at("certificate", () -> text(node.path("certificate"))))
            : Optional.empty(),
        items(node, "permissions", UserEntry.MOST_ITEMS, UsersFile::permission),
        items(node, "inbound", UserEntry.MOST_ITEMS, UsersFile::pattern),
        items(node, "outbound", UserEntry.MOST_ITEMS, UsersFile::pattern),
        items(node, "tokens", UserEntry.MOST_ITEMS, UsersFile::token));
  }

  private static UserToken token(JsonNode node) {
    requireFields(node, "created", "expires", "name", "sha256");
    return new UserToken(at("name", () -> text(node.path("name"))), at("sha256", () -> text(node.path("sha256"))),
        time(node, "created"), time(node, "expires"));
  }

  private static Optional<Instant> time(JsonNode parent, String field) {
    try {
      return !parent.hasNonNull(field) ? Optional.empty()
          : Optional.of(Instant.parse(at(field, () -> text(parent.get(field)))));
    } catch (DateTimeParseException malformed) {
      throw new BadUsersFile("must be a time such as 2027-03-31T12:00:00Z").within(field);
    }
  }

  private static Permission permission(JsonNode node) {
    requireFields(node, "objects", "operations", "types");
    return new Permission(items(node, "objects", Permission.MOST_ITEMS, UsersFile::pattern),
        items(node, "types", Permission.MOST_ITEMS, UsersFile::text),
        items(node, "operations", Permission.MOST_ITEMS, UsersFile::text));
  }

  private static NamePattern pattern(JsonNode node) {
    return new NamePattern(text(node));
  }

  private static String text(JsonNode node) {
    if (!node.isTextual()) {
      throw new BadUsersFile(node.isMissingNode() ? "is missing" : "must be text");
    }
    return node.textValue();
  }

  private static <T> List<T> items(JsonNode parent, String field, int most, Function<JsonNode, T> reader) {
    if (!parent.hasNonNull(field)) {
      return List.of();
    }
    JsonNode node = parent.get(field);
    return at(field, () -> {
      if (!node.isArray() || node.size() > most) {
        throw new BadUsersFile(node.isArray() ? "has " + node.size() + " items; at most " + most + " are allowed"
            : "must be a list");
      }
      return IntStream.range(0, node.size()).mapToObj(i -> at("[" + i + "]", () -> reader.apply(node.get(i)))).toList();
    });
  }

  private static void requireFields(JsonNode node, String... allowed) {
    if (!node.isObject()) {
      throw new BadUsersFile("must be an object with " + String.join(", ", allowed));
    }
    node.fieldNames().forEachRemaining(name -> {
      if (!List.of(allowed).contains(name)) {
        throw new BadUsersFile("is not a known field; use " + String.join(", ", allowed)).within(Shown.shortened(name));
      }
    });
  }

  /** Reads the value of a field, which an error then names. */
  private static <T> T at(String field, Supplier<T> reading) {
    try {
      return reading.get();
    } catch (BadUsersFile e) {
      throw e.within(field);
    }
  }

  // ---------------------------------------------------------------- writing

  /**
   * Replaces the file atomically, with mode 0600. It keeps its owner, and a group that may read it. Blocks.
   *
   * @throws IOException if it cannot be written; the old file is then unchanged
   * @throws BadUsersFile if it would be too long to be read again
   */
  public void write(Path file) throws IOException {
    byte[] content = text().getBytes(StandardCharsets.UTF_8);
    if (content.length > MAX_BYTES) {
      throw new BadUsersFile("the file of users would be longer than " + MAX_BYTES + " bytes, which no host reads; "
          + "revoke old tokens, and give users patterns, not single names");
    }
    DurableFiles.createDirectories(file.toAbsolutePath().getParent());
    DurableFiles.replacePrivate(target(file), draft -> {
      Files.write(draft, content);
      FileModes.keepReaders(file, draft); // otherwise a change by root would lock the host out
    });
  }

  /** Writes to the target of a symbolic link, so that the link remains. */
  private static Path target(Path file) throws IOException {
    return Files.exists(file, LinkOption.NOFOLLOW_LINKS) && Files.isSymbolicLink(file) ? file.toRealPath() : file;
  }

  private String text() throws JsonProcessingException {
    ObjectNode root = MAPPER.createObjectNode();
    ObjectNode all = root.putObject("users");
    users.forEach((name, user) -> {
      ObjectNode node = all.putObject(name);
      node.put("key", user.key().reveal());
      user.certificate().ifPresent(subject -> node.put("certificate", subject));
      ArrayNode permissions = node.putArray("permissions");
      for (Permission permission : user.permissions()) {
        ObjectNode one = permissions.addObject();
        texts(one, "objects", permission.objects().stream().map(NamePattern::text).toList());
        texts(one, "types", permission.types());
        texts(one, "operations", permission.operations());
      }
      texts(node, "inbound", user.inbound().stream().map(NamePattern::text).toList());
      texts(node, "outbound", user.outbound().stream().map(NamePattern::text).toList());
      for (UserToken token : user.tokens()) {
        ObjectNode one = node.withArrayProperty("tokens").addObject().put("name", token.name())
            .put("sha256", token.sha256());
        token.created().ifPresent(time -> one.put("created", time.toString()));
        token.expires().ifPresent(time -> one.put("expires", time.toString()));
      }
    });
    return MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(root) + "\n";
  }

  private static void texts(ObjectNode node, String field, List<String> texts) {
    if (!texts.isEmpty()) {
      texts.forEach(node.putArray(field)::add);
    }
  }
}
