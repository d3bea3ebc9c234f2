package io.holdfast.actor;

import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.vertx.core.Future;
import java.util.Comparator;
import java.util.Map;

/** The auction of {@code docs/states.md}. Its state never changes, so only its entries do. */
@SharedType("auction")
public interface Auction {
  /** The state. */
  record Lot(String title) {
  }

  /** One of the entries. */
  record Bid(long amount, boolean accepted) {
  }

  Future<Void> bid(String bidder, long amount);

  Future<Void> accept(String bidder);

  Future<Void> close();

  /** Null if there is none. */
  @Operation(reads = true)
  Future<Bid> bidOf(String bidder);

  @Operation(reads = true)
  Future<Long> highest();

  /** Runs in the host. */
  class AuctionActor extends Actor<Lot> implements Auction {
    private final Entries<String, Bid> bids = entries("bids", String.class, Bid.class);

    @Override
    protected Lot initial() {
      return new Lot("A teapot");
    }

    @Override
    public Future<Void> bid(String bidder, long amount) {
      bids.put(bidder, new Bid(amount, false));
      return Future.succeededFuture();
    }

    @Override
    public Future<Void> accept(String bidder) {
      return bids.get(bidder).map(bid -> {
        bids.put(bidder, new Bid(bid.amount(), true));
        return null;
      });
    }

    @Override
    public Future<Void> close() {
      delete();
      return Future.succeededFuture();
    }

    @Override
    public Future<Bid> bidOf(String bidder) {
      return bidder.isEmpty() ? Future.failedFuture(new IllegalStateException("nobody")) : bids.get(bidder);
    }

    @Override
    public Future<Long> highest() {
      return bids.ascending(1_000).map(all -> all.stream().map(Map.Entry::getValue).map(Bid::amount)
          .max(Comparator.naturalOrder()).orElse(0L));
    }
  }
}
