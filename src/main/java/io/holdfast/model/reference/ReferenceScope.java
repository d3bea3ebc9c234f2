package io.holdfast.model.reference;

import com.fasterxml.jackson.databind.JavaType;
import io.holdfast.model.binding.Conversion;
import io.holdfast.model.binding.ThreadScope;
import io.holdfast.value.RefValue;
import java.lang.reflect.Method;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/** The client, call or state for which a thread converts references. By default, its proxies reach no object. */
@ApiStatus.Internal
public class ReferenceScope {
  /** The scope of a thread that has entered none. */
  public static final ReferenceScope NONE = new ReferenceScope();
  private static final ThreadLocal<ReferenceScope> CURRENT = ThreadLocal.withInitial(() -> NONE);

  protected ReferenceScope() {
  }

  public static ReferenceScope current() {
    return CURRENT.get();
  }

  /** Runs a conversion in this scope. */
  public final <T> T apply(Supplier<T> conversion) {
    return ThreadScope.with(CURRENT, this, conversion);
  }

  /** Returns a conversion that always reads in this scope. */
  public final Conversion reading(Conversion conversion) {
    return Conversion.of(conversion.expects(), value -> apply(() -> conversion.toJava(value)), conversion::toValue);
  }

  /** Returns an object of the interface that stands for the reference. */
  public Object resolve(RefValue reference, JavaType type) {
    return new Unbound(reference, type).proxyOf(type.getRawClass());
  }

  /** The proxy to which the listener of the present event was passed; null outside a client's listener. */
  public Object eventSource() {
    return null;
  }

  /** Returns null if the proxy has to be treated as a local object. */
  public RefValue referenceOf(ReferenceHandler proxy) {
    return proxy.knownReference();
  }

  /** Makes a local object callable as a child. Returns null if it does not travel by reference. */
  public RefValue exportChild(Object local, JavaType type) {
    return null;
  }

  /** The same for a listener. */
  public RefValue exportListener(Object local, JavaType type) {
    return null;
  }

  private record Unbound(RefValue knownReference, JavaType storedType) implements ReferenceHandler {
    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) {
      if (method.getDeclaringClass() != Object.class) {
        throw new IllegalStateException("this proxy was not read by a client or a host, so it cannot be called; read "
            + "it as a RefValue, and pass that to objects.at()");
      }
      return switch (method.getName()) {
        case "equals" -> equals(ReferenceHandler.behind(arguments[0]));
        case "hashCode" -> knownReference.hashCode();
        default -> knownReference.toString();
      };
    }
  }
}
