package io.holdfast.http;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.call.ActorNames;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.vertx.ext.web.RoutingContext;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the name of an object in a path that may have it in several segments. A proxy may turn {@code %2F} into a
 * slash, so both mean the same here, and only the last segment says what to do with the object.
 *
 * <p>Each handler stores the name as the path parameter {@code name}, where routes with one segment have it.
 */
final class ObjectPaths {
  /** The start of a route's pattern: the type and the key of an actor. One more segment must follow. */
  static final String ACTOR = "/api/actors/[^/]+/.+/";
  /** A route's pattern for the name of any object. */
  static final String OBJECT = "/api/objects/.+";
  /** The end of a route's pattern. */
  static final String OPERATION = "(?<operation>[^/]+)";
  /** The query parameter for a key that no path can carry. */
  static final String KEY = "key";
  private static final String KEY_IS_IN_QUERY = "-";
  private static final String NAME = "name";
  private static final String TAGGED = "tagged";
  private static final String IS_PLAIN = "holdfast.isPlain";
  /** Routing has dropped such a segment, so the request would reach another object. */
  private static final Pattern LOST_SEGMENT = Pattern.compile("/(?:\\.|%2[eE]){0,2}/");

  private ObjectPaths() {
  }

  /** A handler for {@code api/actors/TYPE/KEY/…}. */
  static void actor(RoutingContext request) {
    String[] typeAndKey = withoutLastSegment(after("api/actors/", request)).split("/", 2);
    goOnToActors(request, "api/actors/TYPE/KEY/OPERATION", typeAndKey[0], key(request, decoded(typeAndKey[1])));
  }

  /** A handler for the searches of a type. The name that it stores is the beginning of the actors' names. */
  static void actors(RoutingContext request) {
    goOnToActors(request, "api/search/TYPE or api/totals/TYPE", request.pathParam("type"),
        Objects.toString(request.queryParams().get("prefix"), ""));
  }

  private static void goOnToActors(RoutingContext request, String route, String type, String key) {
    if (!ActorNames.TYPE.matcher(type).matches()) {
      throw new BadArguments("'" + HoldfastException.shortened(type) + "' is not the type of an actor; the path is "
          + route + ", and a type has lower-case letters, digits and _");
    }
    request.put(IS_PLAIN, !TypedBodies.flag(request, TAGGED));
    request.queryParams().remove(TAGGED); // It is no argument of the call.
    goOn(request, ActorNames.of(type, key));
  }

  /** Whether the values of this request and of its answer are plain JSON, without tags. */
  static boolean isPlain(RoutingContext request) {
    return request.get(IS_PLAIN, false);
  }

  /** A handler for {@code api/objects/NAME}. */
  static void object(RoutingContext request) {
    goOn(request, decoded(after("api/objects/", request)));
  }

  /** A handler for {@code api/objects/NAME/OPERATION}. */
  static void objectOfCall(RoutingContext request) {
    goOn(request, decoded(withoutLastSegment(after("api/objects/", request))));
  }

  private static void goOn(RoutingContext request, String name) {
    request.pathParams().put(NAME, name);
    request.next();
  }

  private static String key(RoutingContext request, String inPath) {
    // Vert.x would end the key at a semicolon, and replace bytes that are not UTF-8.
    List<String> inQuery = Stream.of(Objects.toString(request.request().query(), "").split("&"))
        .filter(parameter -> (parameter + "=").startsWith(KEY + "=")).toList();
    if (inQuery.isEmpty()) {
      return inPath;
    }
    if (inQuery.size() > 1 || !inPath.equals(KEY_IS_IN_QUERY)) {
      throw new BadArguments("this address has more than one key; with ?key=, write - for the key in the path");
    }
    request.queryParams().clear(); // The key is no argument of the call, nor is what follows a semicolon in it.
    Stream.of(request.request().query().split("&")).filter(parameter -> !inQuery.contains(parameter))
        .forEach(parameter -> new QueryStringDecoder(parameter, false).parameters()
            .forEach((name, values) -> request.queryParams().add(name, values)));
    return decoded(inQuery.get(0).replaceFirst(KEY + "=?", "").replace('+', ' '));
  }

  private static String after(String route, RoutingContext request) {
    String sent = request.request().path();
    if (LOST_SEGMENT.matcher(sent).find(Math.max(0, sent.indexOf(route)))) {
      throw new BadArguments("a path cannot have an empty segment, '.' or '..'; put such a key into the query, as in "
          + "api/actors/TYPE/-/OPERATION?key=KEY");
    }
    return request.normalizedPath().substring(Requests.base(request).length() + route.length());
  }

  private static String withoutLastSegment(String path) {
    return path.substring(0, path.lastIndexOf('/'));
  }

  /**
   * Vert.x would replace bytes that are not UTF-8, and read unescaped ones as Latin-1. Both would give a key that the
   * client did not mean.
   */
  private static String decoded(String path) {
    ByteBuffer bytes = ByteBuffer.allocate(path.length());
    for (int i = 0; i < path.length(); i += path.charAt(i) == '%' ? 3 : 1) {
      bytes.put((byte) (path.charAt(i) == '%' ? HexFormat.fromHexDigits(path, i + 1, i + 3) : path.charAt(i)));
    }
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(bytes.flip()).toString();
    } catch (CharacterCodingException e) {
      throw new BadArguments("the address is not UTF-8; write each byte of a letter's UTF-8 as % and two hex digits");
    }
  }
}
