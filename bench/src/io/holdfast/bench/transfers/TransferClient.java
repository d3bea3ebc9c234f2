package io.holdfast.bench.transfers;

import io.holdfast.bench.transfers.TransferHost.AccountView;
import io.holdfast.client.BridgeAddress;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.HostOperations.ClusterHost;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.List;
import java.util.Scanner;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Holdfast's client in transfers.py. Each line of its input opens the accounts, is a round, or asks for the books. It
 * answers each with a line of JSON, and ends at the first call that fails.
 */
public final class TransferClient {
  private static final int MOST_CENTS = 100;

  private final SplittableRandom random = new SplittableRandom(1);
  private final Context loop;
  private final SharedObjects objects;
  private List<AccountView> accounts;
  /** At each rank, the sum of the weights up to it. */
  private double[] zipf;
  private int begun;

  private record Fields(long cents, long sent) {
  }

  private TransferClient(Context loop, BridgeAddress address) {
    this.loop = loop;
    objects = Future.<SharedObjects>future(connected -> loop.runOnContext(
        _ -> SharedObjects.connectOnThisLoop(loop.owner(), address).onComplete(connected))).await();
  }

  /** Takes the key, and the address of each host's bridge by its address in the cluster, as JSON. */
  public static void main(String[] arguments) {
    try {
      Vertx vertx = Vertx.vertx();
      JsonObject bridges = new JsonObject(arguments[1]);
      String leader = bridges.fieldNames().iterator().next();
      if (bridges.size() > 1) {
        SharedObjects any = SharedObjects.connect(vertx, bridges.getString(leader), arguments[0]).await();
        leader = any.host().clusterStatus().await().hosts().stream().filter(ClusterHost::owner).findAny()
            .orElseThrow().address();
        any.close().await();
      }
      TransferClient client = new TransferClient(vertx.getOrCreateContext(),
          BridgeAddress.of(bridges.getString(leader), arguments[0]));
      System.out.println(JsonObject.of("leader", List.copyOf(bridges.fieldNames()).indexOf(leader)));
      for (Scanner input = new Scanner(System.in); input.hasNextLine();) {
        System.out.println(client.answer(new JsonObject(input.nextLine())));
      }
      System.exit(0);
    } catch (RuntimeException failure) {
      failure.printStackTrace();
      System.exit(1);
    }
  }

  private JsonObject answer(JsonObject asked) {
    if (asked.containsKey("accounts")) {
      accounts = IntStream.range(0, asked.getInteger("accounts"))
          .mapToObj(key -> objects.actor(AccountView.class, Integer.toString(key))).toList();
      zipf = IntStream.rangeClosed(1, accounts.size())
          .mapToDouble(rank -> Math.pow(rank, -asked.getDouble("exponent"))).toArray();
      Arrays.parallelPrefix(zipf, Double::sum);
      return run(256, () -> begun < accounts.size(), () -> accounts.get(begun).deposit(asked.getLong("cents")));
    }
    if (asked.containsKey("seconds")) {
      long end = System.nanoTime() + (long) (asked.getDouble("seconds") * 1e9);
      boolean isHot = asked.getBoolean("hot");
      return run(asked.getInteger("inFlight"), () -> System.nanoTime() < end, () -> transfer(isHot));
    }
    var totals = objects.states("account/", Fields.class).totals("cents", "sent").await();
    return JsonObject.of("cents", totals.sum("cents").longValueExact(), "sent", totals.sum("sent").longValueExact());
  }

  private Future<Void> transfer(boolean isHot) {
    int payer = draw(isHot, accounts.size());
    int other = draw(isHot, accounts.size() - 1);
    int payee = other < payer ? other : other + 1;
    return accounts.get(payer).transfer(Integer.toString(payee), random.nextLong(1, MOST_CENTS + 1));
  }

  private int draw(boolean isHot, int count) {
    if (!isHot) {
      return random.nextInt(count);
    }
    int found = Arrays.binarySearch(zipf, 0, count, random.nextDouble(zipf[count - 1]));
    return found < 0 ? -found - 1 : found;
  }

  private JsonObject run(int inFlight, BooleanSupplier goesOn, Supplier<Future<?>> call) {
    long start = System.nanoTime();
    begun = 0;
    Future.all(IntStream.range(0, inFlight)
        .mapToObj(_ -> Future.<Void>future(done -> loop.runOnContext(_ -> next(goesOn, call, done)))).toList()).await();
    return JsonObject.of("calls", begun, "seconds", (System.nanoTime() - start) / 1e9);
  }

  private void next(BooleanSupplier goesOn, Supplier<Future<?>> call, Promise<Void> done) {
    if (goesOn.getAsBoolean()) {
      Future<?> answer = call.get();
      begun++;
      answer.onComplete(_ -> next(goesOn, call, done), done::fail);
    } else {
      done.complete();
    }
  }
}
