package io.holdfast.spring;

import io.holdfast.server.settings.Setting;
import io.holdfast.server.settings.SettingDescription;
import io.holdfast.server.settings.SettingDescription.Shape;
import io.vertx.core.ThreadingModel;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.core.ResolvableType;
import org.springframework.util.unit.DataSize;

/**
 * One property. {@link #ALL} has those of the auto-configuration and one for each {@link Setting}. Binding, the search
 * for unknown properties and the metadata for IDEs follow that list.
 *
 * @param absent the default; null for none
 */
record HoldfastProperty<T>(String name, Bindable<T> type, Object absent, String meaning) {
  static final String PREFIX = "holdfast";
  /** In an application, a host opens no port for clients until one is named. */
  static final String OFF = "off";
  private static final Bindable<String> TEXT = Bindable.of(String.class);
  private static final Bindable<Boolean> FLAG = Bindable.of(Boolean.class);
  private static final Bindable<List<String>> TEXTS = Bindable.listOf(String.class);

  static final HoldfastProperty<Boolean> ENABLED = own("enabled", FLAG, false,
      "Whether to run Holdfast: its host, its client and the beans of the types SharedVerticle and Actors.");
  static final HoldfastProperty<Boolean> CALLS_ONLY = own("calls-only", FLAG, false,
      "Run no host and no objects, and call those of the other nodes of a clustered Vert.x.");
  static final HoldfastProperty<List<String>> THROWING = own("throwing", TEXTS, List.of(),
      "The full names of exceptions that keep their class when an object throws them or a subclass.");
  static final HoldfastProperty<ThreadingModel> THREADING_MODEL = own("threading-model",
      Bindable.of(ThreadingModel.class), ThreadingModel.WORKER,
      "Where the methods of SharedVerticle beans run. With event-loop, they are faster, but must not block.");
  static final HoldfastProperty<String> HAZELCAST_VERSION = own("hazelcast-version", TEXT, "5.6.0",
      "The Hazelcast that the cluster runs. A replica with another minor version cannot join, and does not start.");
  static final HoldfastProperty<List<String>> CLIENT_ADDRESSES = own("client.addresses", TEXTS, List.of(),
      "The bridges of other hosts, each as HOST:PORT. With them, the application only calls.");
  static final HoldfastProperty<String> CLIENT_KEY = own("client.key", TEXT, null,
      "The shared key of those hosts, or the user's key. Without it and key-file: the variable HOLDFAST_AUTHKEY.");
  static final HoldfastProperty<String> CLIENT_KEY_FILE = own("client.key-file", TEXT, null,
      "The file with that key.");
  static final HoldfastProperty<String> CLIENT_USER = own("client.user", TEXT, null,
      "The user as whom the application connects.");
  static final HoldfastProperty<String> CLIENT_TRUST = own("client.trust", TEXT, null,
      "A PEM file with the certificates to trust. With it, the client uses TLS.");
  static final HoldfastProperty<String> CLIENT_CERTIFICATE = own("client.certificate", TEXT, null,
      "The client's certificate chain, a PEM file.");
  static final HoldfastProperty<String> CLIENT_CERTIFICATE_KEY = own("client.certificate-key", TEXT, null,
      "The private key of that certificate, a PEM file in PKCS #8.");
  static final HoldfastProperty<Duration> CLIENT_WAIT = own("client.wait", Bindable.of(Duration.class),
      Duration.ofSeconds(30), "How long the start waits for a host that does not listen yet.");

  static final List<HoldfastProperty<?>> OWN = List.of(ENABLED, CALLS_ONLY, THROWING, THREADING_MODEL,
      HAZELCAST_VERSION, CLIENT_ADDRESSES, CLIENT_KEY, CLIENT_KEY_FILE, CLIENT_USER, CLIENT_TRUST, CLIENT_CERTIFICATE,
      CLIENT_CERTIFICATE_KEY, CLIENT_WAIT);
  static final List<HoldfastProperty<?>> ALL = Stream.<HoldfastProperty<?>>concat(OWN.stream(),
      Stream.of(Setting.values()).map(HoldfastProperty::of)).toList();

  private static <T> HoldfastProperty<T> own(String name, Bindable<T> type, T absent, String meaning) {
    return new HoldfastProperty<>(PREFIX + "." + name, type, absent, meaning);
  }

  static HoldfastProperty<?> of(Setting setting) {
    SettingDescription described = new SettingDescription(setting);
    Bindable<?> type = switch (described.shape()) {
      case TEXT, LISTENER -> TEXT;
      case FLAG -> FLAG;
      case NUMBER -> Bindable.of(Long.class);
      case MILLISECONDS -> Bindable.of(Duration.class);
      case BYTES -> Bindable.of(DataSize.class);
      case TEXTS -> TEXTS;
      case QUOTAS -> Bindable.of(ResolvableType.forClassWithGenerics(List.class,
          ResolvableType.forClassWithGenerics(Map.class, String.class, String.class)));
    };
    return new HoldfastProperty<>(nameOf(setting), type,
        described.shape() == Shape.LISTENER ? OFF : described.absent(), described.meaning());
  }

  static String nameOf(Setting setting) {
    return PREFIX + "." + setting.key().replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT);
  }

  /** Replaces the keys of a verticle's config in a text of the host. A key that is a plain word stays in prose. */
  static String inWordsOfSpring(String text) {
    String changed = text;
    for (Setting setting : Setting.values()) {
      String before = setting.key().matches("[a-z]+") ? "(?:config: |the default of )"
          : "(?:config: |the default of |(?<![\\w./'-]))";
      changed = changed.replaceAll(before + Pattern.quote(setting.key()) + "(?![\\w/'-]|\\.\\w)", nameOf(setting));
    }
    return changed.replaceAll("(?m)^config: ", "");
  }

  boolean isList() {
    return type.getType().toClass() == List.class;
  }
}
