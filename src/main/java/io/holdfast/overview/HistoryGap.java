package io.holdfast.overview;

/** Changes between these two times are not known. Both are in milliseconds since 1970. */
public record HistoryGap(long fromMs, long toMs) {
}
