package io.holdfast.overview;

import java.util.List;

/**
 * The part of one host in an {@link Erasure}.
 *
 * @param host its id
 * @param address where it is in the cluster; empty if that is not known, or if there is no cluster
 * @param state {@code working}, {@code erased}, {@code away} or {@code failed}
 * @param percent how many of its steps are over
 * @param detail what it is doing, or why it is away or has failed; empty if it has erased its files
 * @param deleted the copies of former files that it has deleted, such as {@code recovered-1}
 */
public record HostErasure(String host, String address, String state, int percent, String detail,
    List<String> deleted) {
  public static final String WORKING = "working";
  public static final String ERASED = "erased";
  public static final String AWAY = "away";
  public static final String FAILED = "failed";
}
