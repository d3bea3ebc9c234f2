package io.holdfast.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.Closing;
import io.holdfast.kit.LogLines;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RefusalsTest {
  @Closing
  private final LogLines lines = new LogLines(Principal.class).quiet();
  private final Users users = new Users(UsersFile.EMPTY.with(UserEntry.of("ana",
      new UserKey("0123456789abcdef"), Optional.empty())));

  private Principal ana(String address) {
    return users.claim("ana").proved(Optional.empty(), address, () -> { }).orElseThrow();
  }

  private List<String> logged() {
    return lines.messages();
  }

  @Test
  void aRefusalNamesUserOperationAndObjectAndWhatToDo() {
    assertThat(ana("10.0.0.1").denied("jobs", "get").getMessage()).isEqualTo("user 'ana' may not call 'get' on 'jobs'; "
        + "this user has no permissions yet. An operator of the host can change this with 'holdfast users allow'");
  }

  @Test
  void eachKindIsLoggedOnceForEachClient() {
    Principal here = ana("10.0.0.1");
    for (int i = 0; i < 100; i++) {
      here.denied("jobs" + i, "get");
    }
    here.denied("jobs", "put");
    ana("10.0.0.2").denied("jobs", "get");
    assertThat(logged()).containsExactly(
        "user 'ana' at 10.0.0.1 may not call 'get' on 'jobs0'; "
            + "further refusals of this kind are counted but not logged",
        "user 'ana' at 10.0.0.1 may not call 'put' on 'jobs'; "
            + "further refusals of this kind are counted but not logged",
        "user 'ana' at 10.0.0.2 may not call 'get' on 'jobs'; "
            + "further refusals of this kind are counted but not logged");
    assertThat(users.refusals()).isEqualTo(102);
  }

  @Test
  void aClientThatThinksUpOperationsHasItsLinesUpToANumber() {
    Principal ana = ana("10.0.0.1");
    for (int i = 0; i < 1_000; i++) {
      ana.denied("jobs", "o\n" + i);
    }
    assertThat(logged()).hasSize(DenialLog.MOST_KINDS).allMatch(line -> !line.contains("\n"));
    assertThat(logged().get(DenialLog.MOST_KINDS - 1)).contains("further refusals of this client");
  }

  @Test
  void theClientNotRefusedForLongestIsForgottenWhenThereAreTooMany() {
    for (int i = 0; i <= DenialLog.MOST_CLIENTS; i++) {
      ana("address " + i).denied("jobs", "get");
    }
    int before = logged().size();
    ana("address " + DenialLog.MOST_CLIENTS).denied("jobs", "get");
    assertThat(logged()).hasSize(before);
    ana("address 0").denied("jobs", "get");
    assertThat(logged()).hasSize(before + 1);
  }
}
