package io.holdfast.overview;

import java.util.List;

/**
 * An index on the states of a type of actors.
 *
 * @param percent how much of it is built in the slowest partition. Searches use it at 100
 */
public record IndexUse(List<String> paths, int percent) {
}
