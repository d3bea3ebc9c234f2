/** The way of a record into a log, and the log of a cluster as its core sees it. Knows neither files nor Ratis. */
package io.holdfast.journal.write;
