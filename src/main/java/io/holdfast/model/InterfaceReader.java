package io.holdfast.model;

import com.fasterxml.jackson.databind.JavaType;
import io.holdfast.model.binding.Conversion;
import io.holdfast.model.binding.Conversions;
import io.holdfast.model.binding.MethodForm;
import io.holdfast.model.call.CommonNames;
import io.holdfast.model.plain.LazyAnswer;
import io.holdfast.model.plain.PlainClass;
import io.holdfast.model.plain.ResultShape;
import io.holdfast.model.plain.Signatures;
import io.holdfast.model.reference.ReferenceForms;
import io.holdfast.model.reference.ReferenceScope;
import io.vertx.core.Future;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Method;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Makes operations of the methods of one interface. Each method throws an IllegalArgumentException if it cannot. */
record InterfaceReader(String typeName, JavaType type, ReferenceScope client) {
  InterfaceReader(String typeName, JavaType type) {
    this(typeName, type, ReferenceScope.NONE);
  }

  /** A method that caller and object have both declared. */
  OperationModel declared(Method method, Conversions arguments, Conversions results, boolean isTried) {
    return declared(unreserved(withFuture(method, arguments, results)), isTried);
  }

  /** Tasks are no objects, so no name is reserved for them. */
  OperationModel task(Method method, Conversions both) {
    return declared(withFuture(method, both, both), true);
  }

  private MethodForm withFuture(Method method, Conversions arguments, Conversions results) {
    return formOf(method, () -> MethodForm.of(type, method, arguments,
        returned -> forClient(results.of(MethodForm.awaited(returned)), results)));
  }

  private OperationModel declared(MethodForm form, boolean isTried) {
    Method method = form.method();
    return new OperationModel(typeName, form, handleOf(method), isTried,
        isCommon(method) ? commonOverload(form) : CommonNames.isShared(form.name()) ? Arguments.BEST_FIT : null);
  }

  /** A method with a Future or without a result, of a caller's own view of a plain class. */
  OperationModel ofView(Method method, Conversions arguments, Conversions results) {
    return ofCaller(unreserved(formOf(method, () -> ReferenceForms.of(type, method, arguments,
        returned -> forClient(shapeOf(method).reader(results), results)))));
  }

  /** A method of an interface that the plain class implements. */
  OperationModel blocking(Method method, Predicate<Class<?>> isReference) {
    ResultShape shape = shapeOf(method);
    ResultShape.requireNoCoroutine(method);
    if (shape.lazy() != null) {
      LazyAnswer.of(shape.future()); // refuses a type that it cannot make
    } else if (shape.future() != null && shape.future() != Future.class
        && !shape.future().isAssignableFrom(CompletableFuture.class)) {
      throw new IllegalArgumentException("a proxy cannot make a " + shape.future().getName()
          + "; declare a CompletionStage");
    }
    Conversions both = new Conversions(Conversions.TypeUse.ANY, isReference);
    MethodForm form = ReferenceForms.of(type, method, both, returned -> forClient(shape.readerInOrder(both), both));
    return ofCaller(unreserved(form));
  }

  /** A method that the user has declared never means the operation that every object has under its name. */
  private static MethodForm unreserved(MethodForm form) {
    return OperationModel.isOfHoldfast(form.method().getDeclaringClass()) ? form
        : form.named(CommonNames.unreserved(form.name()));
  }

  private Conversion forClient(Conversion result, Conversions source) {
    return source.hasReferences() ? client.reading(result) : result;
  }

  private OperationModel ofCaller(MethodForm form) {
    Method method = form.method();
    String named = Signatures.parametersOf(method) + shapeOf(method).wish();
    // Without an overload, these could reach the host's describe, or another close in place of one that is not shared.
    boolean mustBeExact = CommonNames.isShared(form.name()) || PlainClass.isClose(method);
    return new OperationModel(typeName, form, type,
        isCommon(method) ? commonOverload(form) : named.isEmpty() && !mustBeExact ? null : named);
  }

  /** That interface is in a package above this one. */
  private static boolean isCommon(Method method) {
    return method.getDeclaringClass().getName().equals("io.holdfast.object.ObjectOperations");
  }

  private static String commonOverload(MethodForm form) {
    return CommonNames.hasHostForm(form.name()) ? CommonNames.OF_HOST : null;
  }

  private ResultShape shapeOf(Method method) {
    return ResultShape.ofCaller(type.getRawClass(), MethodForm.resolve(type, method, method.getGenericReturnType()));
  }

  private static MethodForm formOf(Method method, Supplier<MethodForm> read) {
    try {
      return read.get();
    } catch (IllegalArgumentException e) {
      throw MethodForm.refusal(method, e.getMessage());
    }
  }

  private MethodHandle handleOf(Method method) {
    try {
      return MethodHandles.privateLookupIn(type.getRawClass(), MethodHandles.lookup()).unreflect(method).asFixedArity();
    } catch (IllegalAccessException e) {
      throw new IllegalArgumentException("the methods of " + type.getRawClass().getName() + " cannot be reached: "
          + e.getMessage(), e);
    }
  }
}
