package io.holdfast.model.fields.renamed;

import io.holdfast.model.Formerly;
import io.holdfast.model.fields.StoredClassesTest.Payment;

/** No other class refers to this one. */
@Formerly("Card")
final class CardPayment extends Payment {
  enum Brand {
    VISA
  }

  Object brand;
}
