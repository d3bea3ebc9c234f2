package io.holdfast.overview;

import java.util.List;

/**
 * How far an erasure is.
 *
 * @param id names it in {@code erase_status}
 * @param over whether no host works on it any more. It has succeeded if the state of each host is {@code erased}
 */
public record Erasure(String id, boolean over, List<HostErasure> hosts) {
}
