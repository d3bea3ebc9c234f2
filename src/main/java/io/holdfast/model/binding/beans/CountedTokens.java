package io.holdfast.model.binding.beans;

import com.fasterxml.jackson.core.SerializableString;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import io.holdfast.model.binding.ResultLimit;
import io.holdfast.value.Value;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;

/** Counts what Jackson writes towards the {@link ResultLimit}, because some annotations leave collections to it. */
final class CountedTokens extends TokenBuffer {
  private static final int NUMBER = 24;

  private final ResultLimit limit = ResultLimit.current();

  CountedTokens(ObjectMapper mapper) {
    super(mapper, false);
  }

  private int place() {
    return getOutputContext().inObject() ? ResultLimit.ENTRY : ResultLimit.ITEM;
  }

  private void count(long bytes) {
    limit.add(place() + bytes);
  }

  @Override
  public void writeEmbeddedObject(Object object) throws IOException {
    limit.count(object instanceof Value value ? value : Value.none(), place());
    super.writeEmbeddedObject(object);
  }

  @Override
  public void writeObject(Object object) throws IOException {
    count(object instanceof byte[] bytes ? bytes.length : 0);
    super.writeObject(object);
  }

  @Override
  public void writeStartObject(Object bean) throws IOException {
    count(ResultLimit.TABLE);
    super.writeStartObject(bean);
  }

  @Override
  public void writeStartArray(Object items) throws IOException {
    count(ResultLimit.ENTRY);
    super.writeStartArray(items);
  }

  @Override
  public void writeStartArray(Object items, int size) throws IOException {
    count(ResultLimit.ENTRY);
    super.writeStartArray(items, size);
  }

  @Override
  public void writeString(String text) throws IOException {
    count(ResultLimit.bytesOf(text));
    super.writeString(text);
  }

  @Override
  public void writeString(SerializableString constant) throws IOException {
    count(0);
    super.writeString(constant);
  }

  @Override
  public void writeNumber(short number) throws IOException {
    count(NUMBER);
    super.writeNumber(number);
  }

  @Override
  public void writeNumber(int number) throws IOException {
    count(NUMBER);
    super.writeNumber(number);
  }

  @Override
  public void writeNumber(long number) throws IOException {
    count(NUMBER);
    super.writeNumber(number);
  }

  @Override
  public void writeNumber(float number) throws IOException {
    count(NUMBER);
    super.writeNumber(number);
  }

  @Override
  public void writeNumber(double number) throws IOException {
    count(NUMBER);
    super.writeNumber(number);
  }

  @Override
  public void writeNumber(BigInteger number) throws IOException {
    count(NUMBER);
    super.writeNumber(number);
  }

  @Override
  public void writeNumber(BigDecimal number) throws IOException {
    count(NUMBER);
    super.writeNumber(number);
  }

  @Override
  public void writeNumber(String number) throws IOException {
    count(NUMBER);
    super.writeNumber(number);
  }

  @Override
  public void writeBoolean(boolean flag) throws IOException {
    count(0);
    super.writeBoolean(flag);
  }

  @Override
  public void writeNull() throws IOException {
    count(0);
    super.writeNull();
  }
}
