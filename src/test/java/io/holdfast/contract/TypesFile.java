package io.holdfast.contract;

import io.holdfast.error.ErrorCode;
import io.holdfast.host.HostOperations;
import io.holdfast.model.OperationModel;
import io.holdfast.model.ParameterModel;
import io.holdfast.model.TypeModel;
import io.holdfast.object.ObjectOperations;
import io.holdfast.object.ObjectType;
import io.holdfast.types.BuiltInTypes;
import io.holdfast.value.ValueJson;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.lang.reflect.TypeVariable;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * {@code clients/types.json}: all types, operations and errors, for those who generate clients.
 * {@code clients/README.md} describes it. Each operation has a line of its own, so that differences are easy to read.
 */
final class TypesFile {
  private TypesFile() {
  }

  static String text() {
    List<String> types = BuiltInTypes.all().stream().sorted(Comparator.comparing(ObjectType::name))
        .map(type -> type(type.model(), type.options())).toList();
    return "{\"types\": [\n" + String.join(",\n", types) + "\n],\n"
        + "\"every_object\":\n" + type(ObjectOperations.MODEL, List.of()) + ",\n"
        + "\"host\":\n" + type(TypeModel.of(HostOperations.class), List.of()) + ",\n"
        + "\"errors\": [\n" + lines(Arrays.stream(ErrorCode.values()).map(TypesFile::error).toList()) + "\n]}\n";
  }

  private static String type(TypeModel model, List<ParameterModel> options) {
    List<String> variables = Arrays.stream(model.declaration().getTypeParameters()).map(TypeVariable::getName).toList();
    JsonObject type = JsonObject.of("name", model.name(), "variables", variables, "python", model.python(),
        "doc", model.doc(), "options", parameters(options));
    String head = type.encode();
    String operations = lines(model.operations().stream().map(TypesFile::operation).toList());
    if (variables.isEmpty()) { // they belong to an interface that this one extends for all values
      operations = operations.replaceAll("\\{\"variable\":\"\\w+\"}", "\"value\"");
    }
    return head.substring(0, head.length() - 1) + ",\"operations\":[\n" + operations + "\n]}";
  }

  private static String lines(List<JsonObject> entries) {
    return entries.stream().map(JsonObject::encode).collect(Collectors.joining(",\n"));
  }

  private static JsonObject operation(OperationModel operation) {
    return JsonObject.of("name", operation.name(), "parameters", parameters(operation.parameters()),
        "result", Kind.ofResult(operation).json(), "reads", operation.reads(),
        "waits", operation.waitParameter() >= 0, "grows", operation.grows(), "python", operation.python(),
        "doc", operation.doc());
  }

  private static JsonArray parameters(List<ParameterModel> models) {
    JsonArray parameters = new JsonArray();
    for (ParameterModel model : models) {
      JsonObject parameter = JsonObject.of("name", model.name(), "kind", Kind.of(model.type()).json(),
          "expects", model.expects());
      if (model.absent() != null) {
        parameter.put("default", Json.decodeValue(ValueJson.toText(model.absent())));
      }
      if (model.isChangeable()) {
        parameter.put("changeable", true);
      }
      parameters.add(parameter);
    }
    return parameters;
  }

  private static JsonObject error(ErrorCode code) {
    return JsonObject.of("name", code.label(), "number", code.number(), "may_have_run", code.mayHaveRun(),
        "meaning", code.meaning());
  }
}
