package io.holdfast.actor;

import io.holdfast.model.SharedType;
import io.vertx.core.Future;
import java.util.concurrent.atomic.AtomicInteger;

/** A later version of {@link Auction}, in which {@code highest} has an effect and is no longer marked as reading. */
@SharedType("auction")
public interface CountingAuction {
  AtomicInteger CALLS = new AtomicInteger();

  Future<Void> close();

  Future<Long> highest();

  /** Runs in the host. */
  class CountingAuctionActor extends Actor<Auction.Lot> implements CountingAuction {
    private final Entries<String, Auction.Bid> bids = entries("bids", String.class, Auction.Bid.class);

    @Override
    protected Auction.Lot initial() {
      return new Auction.Lot("A teapot");
    }

    @Override
    public Future<Void> close() {
      delete();
      return Future.succeededFuture();
    }

    @Override
    public Future<Long> highest() {
      bids.put("the house", new Auction.Bid(CALLS.incrementAndGet(), false));
      return Future.succeededFuture(0L);
    }
  }
}
