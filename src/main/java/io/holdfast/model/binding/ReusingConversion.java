package io.holdfast.model.binding;

import io.holdfast.value.Value;
import org.jetbrains.annotations.ApiStatus;

/** A conversion for a part of an actor's state. It gives the results of the plain one, but reuses earlier work. */
@ApiStatus.Internal
public abstract class ReusingConversion implements Conversion {
  public final Conversion plain;

  public ReusingConversion(Conversion plain) {
    this.plain = plain;
  }

  @Override
  public abstract Value toValueAfter(Value earlier, Object object);

  @Override
  public String expects() {
    return plain.expects();
  }

  @Override
  public Object toJava(Value value) {
    return plain.toJava(value);
  }

  @Override
  public Object ofMissing() {
    return plain.ofMissing();
  }

  @Override
  public Value toValue(Object object) {
    return plain.toValue(object);
  }

  @Override
  public Value toKey(Object object) {
    return plain.toKey(object);
  }
}
