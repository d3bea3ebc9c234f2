package io.holdfast.archive;

import java.io.IOException;

/** A failure that may pass without anybody's help, such as that of a busy server. */
final class TransientFailure extends IOException {
  private static final long serialVersionUID = 1;

  TransientFailure(String message) {
    super(message);
  }
}
