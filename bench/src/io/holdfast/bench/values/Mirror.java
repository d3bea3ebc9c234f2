package io.holdfast.bench.values;

import java.io.Serializable;
import java.math.BigDecimal;
import java.rmi.Remote;
import java.rmi.RemoteException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Methods that return their argument. Holdfast and RMI serve the same class through the same interface. */
public interface Mirror extends Remote {
  record Line(String article, int count, double price) implements Serializable {
  }

  record Order(UUID id, Instant placed, BigDecimal total, List<Line> lines) implements Serializable {
  }

  long number(long number) throws RemoteException;

  Order order(Order order) throws RemoteException;

  List<Line> lines(List<Line> lines) throws RemoteException;

  Map<String, Long> counts(Map<String, Long> counts) throws RemoteException;

  String text(String text) throws RemoteException;

  byte[] bytes(byte[] bytes) throws RemoteException;

  double[] doubles(double[] doubles) throws RemoteException;
}
