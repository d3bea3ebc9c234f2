package io.holdfast.host.routing;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.NoSuchOperation;
import io.holdfast.host.HostOperations;
import io.holdfast.host.link.NodeCall;
import io.holdfast.host.link.NodeLink;
import io.holdfast.model.Call;
import io.holdfast.model.Names;
import io.holdfast.model.OperationModel;
import io.holdfast.model.TypeModel;
import io.holdfast.model.call.ActorNames;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Runs the host's own operations. Each is a method of a service, and can be reached only through its {@link Needs}, so
 * none runs without a declared permission. Thread-safe, as the services must be.
 */
@ApiStatus.Internal
public final class HostService {
  public static final TypeModel MODEL = TypeModel.of(HostOperations.class);
  private static final int LONGEST_PAGE = 1000;

  private record ServiceMethod(Object service, Method method) {
  }

  /** A service whose results depend on what the client can read. */
  public interface ResultFilter {
    Value shown(Call call, String operation, Value result);
  }

  private final Map<String, ServiceMethod> methods = new HashMap<>();

  /** @throws IllegalArgumentException unless the services have exactly one fitting method for each operation */
  public HostService(Object... services) {
    this(List.of(services), List.of());
  }

  /** @param ofExtension empty without an extension; its operations are then missing */
  public HostService(List<Object> ofExtension, List<Object> own) {
    Stream.concat(own.stream(), ofExtension.stream()).forEach(service ->
        operationsOf(service.getClass()).forEach((name, method) -> add(service, method, MODEL.operation(name))));
    List<String> missing = MODEL.operations().stream().map(OperationModel::name)
        .filter(name -> !methods.containsKey(name)).toList();
    if (!ofExtension.isEmpty() && !missing.isEmpty()) {
      throw new IllegalArgumentException("no service declares " + missing + "; mark a method for each with @Needs");
    }
  }

  public static Map<String, Method> operationsOf(Class<?> service) {
    return Stream.of(service.getDeclaredMethods()).filter(method -> method.isAnnotationPresent(Needs.class))
        .peek(method -> method.setAccessible(true))
        .collect(Collectors.toMap(method -> Names.snakeCase(method.getName()), method -> method));
  }

  private void add(Object service, Method method, OperationModel operation) {
    List<?> parameters = Stream.concat(Stream.of(HostCall.class),
        Stream.of(operation.method().getGenericParameterTypes())).toList();
    if (!parameters.equals(List.of(method.getGenericParameterTypes()))
        || !List.of(Value.class, OperationModel.resultType(operation.method()))
            .contains(OperationModel.resultType(method))
        || methods.put(operation.name(), new ServiceMethod(service, method)) != null) {
      throw new IllegalArgumentException(method + " must match HostOperations, and be declared only once");
    }
  }

  /** Runs a call of the host itself. */
  void run(HostCall asked) {
    Call call = asked.call();
    OperationModel operation;
    ServiceMethod target;
    Future<?> future;
    try {
      if (call.guard() != null) {
        throw new BadArguments("the host's own operations cannot be guarded by a lock; only calls on objects can");
      }
      operation = MODEL.operation(call.operation());
      target = methods.get(operation.name());
      if (target == null) {
        throw new NoSuchOperation(operation.name() + " is for actors, which this host was built without; ask another");
      }
      future = runIfPermitted(target.service, target.method, asked, operation.name(), operation.bind(call.arguments()));
    } catch (Throwable e) {
      call.fail(Call.errorOf(e));
      return;
    }
    future.onSuccess(result -> call.succeed(target.service instanceof ResultFilter filter
        ? filter.shown(call, operation.name(), operation.resultValue(result)) : operation.resultValue(result)));
    future.onFailure(e -> {
      if (e == NodeLink.ELSEWHERE && call instanceof NodeCall remote) {
        remote.notHere(null); // the caller asks the next owner
      } else if (e == NodeLink.DEPOSED && call instanceof NodeCall remote) {
        remote.moved(true);
      } else {
        call.fail(Call.errorOf(e));
      }
    });
  }

  public static Future<?> runIfPermitted(Object service, Method method, HostCall asked, String name, Object[] given)
      throws Throwable {
    Needs needs = method.getAnnotation(Needs.class);
    asked.require(needs.value(), needs.as().isEmpty() ? name : needs.as(),
        given.length > 0 && given[0] instanceof String actor ? actor : null);
    Object[] arguments = new Object[given.length + 1];
    arguments[0] = asked;
    System.arraycopy(given, 0, arguments, 1, given.length);
    try {
      return (Future<?>) method.invoke(service, arguments);
    } catch (InvocationTargetException thrown) {
      throw thrown.getCause();
    }
  }

  public static void requireLimit(int limit) {
    if (limit < 1 || limit > LONGEST_PAGE) {
      throw new BadArguments("'limit' must be 1 to " + LONGEST_PAGE + ", not " + limit);
    }
  }

  /** @throws BadArguments if no actor can have this name */
  public static String typeOfActor(String name) {
    if (ActorNames.type(name) == null) {
      throw new BadArguments("'" + HoldfastException.shortened(name) + "' is not the name of an actor; write TYPE/KEY");
    }
    return ActorNames.type(name);
  }
}
