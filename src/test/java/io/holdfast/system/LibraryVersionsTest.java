package io.holdfast.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.util.VersionUtil;
import io.netty.channel.Channel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** {@code OldLibrariesIT} tries the real ones. */
class LibraryVersionsTest {
  private static LibraryVersions versions(String core, String databind, boolean hasOldNetty, String bootProperty) {
    return new LibraryVersions(VersionUtil.parseVersion(core, "", ""), VersionUtil.parseVersion(databind, "", ""),
        hasOldNetty, bootProperty);
  }

  @Test
  void oneMessageNamesAllThatIsTooOldAndHowTheBuildChangesIt() {
    assertThatThrownBy(versions("2.15.2", "2.15.2", true, "jackson-bom.version")::requireJackson)
        .hasMessageContainingAll("jackson-core 2.15.2", "Netty 4.2", "set jackson-bom.version=2.", "netty.version=4.2");
    assertThatThrownBy(versions("2.21.0", "2.17.3", true, null)::requireAll)
        .hasMessageContainingAll("jackson-databind 2.17.3", "Netty 4.2", "import io.vertx:vertx-stack-depchain");
  }

  @Test
  void whatWorksIsNotRefused() {
    assertThatCode(versions("2.18.0", "2.18.0", true, null)::requireJackson).doesNotThrowAnyException();
    assertThatCode(versions("2.21.0", "2.17.3", false, null)::requireAll).doesNotThrowAnyException();
  }

  @Test
  void theAdviceAndTheGuideNameTheVersionsOfThisBuild() throws IOException {
    assertThat(LibraryVersions.JACKSON).isEqualTo(LibraryVersions.onClassPath().core().toString());
    assertThat(LibraryVersions.NETTY).isEqualTo(Channel.class.getPackage().getImplementationVersion());
    assertThat(Files.readString(Path.of("docs/spring.md"))).contains("<netty.version>" + LibraryVersions.NETTY + "<");
  }
}
