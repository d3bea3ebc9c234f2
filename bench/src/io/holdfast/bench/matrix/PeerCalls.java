package io.holdfast.bench.matrix;

import java.io.IOException;
import java.rmi.Remote;
import java.rmi.RemoteException;

/** The {@link Peer} as RMI sees it. Serialization writes a value in the same way whatever type is declared for it. */
public interface PeerCalls extends Remote {
  interface Listener extends Remote {
    void hear(Object event) throws RemoteException;
  }

  Object call(String operation, String key, Object value) throws IOException;
}
