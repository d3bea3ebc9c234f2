package io.holdfast.actor.history;

import io.holdfast.overview.PastTurn;

/**
 * A turn, or as many of its entries and reminders as fit into a page.
 *
 * @param place at which a page begins with it
 * @param bytes about how large it is
 */
record TurnPiece(HistoryCursor place, PastTurn turn, long bytes) {
}
