/** The bytes of records, facts and entries. Knows neither files nor Ratis. */
package io.holdfast.journal.format;
