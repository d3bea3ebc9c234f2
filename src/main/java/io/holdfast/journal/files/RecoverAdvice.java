package io.holdfast.journal.files;

import io.holdfast.journal.BadJournal;
import java.io.IOException;
import java.nio.file.Path;
import org.jetbrains.annotations.ApiStatus;

/** The command that accepts a loss in a log. A start and a check name the same one, and it works as it is printed. */
@ApiStatus.Internal
public final class RecoverAdvice {
  private RecoverAdvice() {
  }

  /** The error of a start that has found this problem. */
  static BadJournal refusal(LogFiles files, String problem) throws IOException {
    return new BadJournal(problem + ". Nothing was changed. Run 'holdfast journal check', and restore the log from a "
        + "backup. Or accept the loss with '" + command(files, files.lastReachable()) + "', which keeps a copy of "
        + "what it removes. Then export and import the journal, so that no number is issued twice");
  }

  /** @param to the last entry to keep */
  public static String command(LogFiles files, long to) throws IOException {
    Path own = files.journal().toAbsolutePath();
    int partition = PartitionFiles.numberOf(own);
    Path journal = partition == 0 ? own : own.getParent().getParent();
    boolean isDivided = !PartitionFiles.stored(journal).isEmpty();
    String data = journal.endsWith("journal") ? journal.getParent().toString() : null;
    return "holdfast journal recover " + (isDivided ? "--partition " + partition + " " : "") + "--to " + to + " --data "
        + (data == null ? "DIR (first move " + journal + " to DIR/journal)"
            : data.contains(" ") ? '"' + data + '"' : data);
  }
}
