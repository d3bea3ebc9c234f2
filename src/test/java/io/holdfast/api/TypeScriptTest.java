package io.holdfast.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.overview.ActorDescription;
import io.holdfast.overview.ActorDescription.OperationDescription;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a class says is never code. {@code GeneratedClientsIT} compiles the declarations of real classes. */
class TypeScriptTest {
  private static String declarations(String operation, String doc, String schema) {
    return TypeScript.of(List.of(new ActorDescription("date", doc,
        List.of(new OperationDescription(operation, doc, false)),
        schema == null ? Value.none() : ValueJson.fromText(schema.replace("$", "$$").replace("#/$$", "#/$")))));
  }

  @Test
  void namesAndDocsStayText() {
    assertThat(declarations("new", "Ends */ here\u2028\u202e", """
        {"operations": {"new": {"parameters": {"properties": {"class": {"enum": ["it's\\\\", "\\n"]}, "größe": {},
           "gr__e": {}}, "required": ["größe"]}, "result": {"$ref": "#/$defs/a b;"}}},
         "$defs": {"a b;": {"properties": {"x: 1; y": {"$ref": "#/$defs/Promise"}}}, "Promise": {"enum": [1]}}}
        """)).contains("export namespace DateActor {", "/** Ends *\\/ here\\u2028\\u202e */",
        "'new'(class_: 'it\\'s\\\\' | '\\u000a', gr__e: unknown, gr__e_2?: unknown): Promise<AB_>;",
        "'x: 1; y': PromiseModel;", "export type PromiseModel = 1;");
  }

  @Test
  void aClassWithoutASchemaTakesAnything() {
    assertThat(declarations("add", "", null)).contains("add(...args: unknown[]): Promise<any>;", "state: any;");
  }

  @Test
  void anOperationThatNeedsANamedArgumentCannotBeCalled() {
    assertThat(declarations("add", "", """
        {"operations": {"add": {"parameters": {"properties": {"n": {"x-keyword-only": true}}, "required": ["n"]}}}}
        """)).contains("add: never;");
  }

  @Test
  void typesThatOnlyNameEachOtherEnd() {
    assertThat(declarations("add", "", """
        {"operations": {"add": {"result": {"type": "object", "propertyNames": {"$ref": "#/$defs/A"}}}},
         "$defs": {"A": {"$ref": "#/$defs/B"}, "B": {"anyOf": [{"$ref": "#/$defs/A"}, {"type": "integer"}]}}}
        """)).contains("Promise<Map<A, any> | Record<string, undefined>>");
  }
}
