package io.holdfast.testing;

/** Ends the check of one class. The message continues a sentence that names the object and the call. */
final class KitFailure extends RuntimeException {
  KitFailure(String message, Throwable cause) {
    super(message, cause);
  }
}
