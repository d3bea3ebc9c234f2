// Calls a Java and a Python actor through the package api, which oapi-codegen makes of a host's OpenAPI document.
//
//	go run . URL TOKEN
package main

import (
	"context"
	"fmt"
	"log"
	"net/http"
	"os"

	"example.com/echo/api"
)

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func main() {
	ctx := context.Background()
	withToken := func(_ context.Context, request *http.Request) error {
		request.Header.Set("Authorization", "Bearer "+os.Args[2])
		return nil
	}
	client := must(api.NewClientWithResponses(os.Args[1], api.WithRequestEditorFn(withToken)))
	const key = "eu/go 1"
	once, two, stage := "evt_81", int32(2), api.JavaEchoStageOpen

	for range 2 {
		java := must(client.CallJavaEchoAddWithResponse(ctx, key, &api.CallJavaEchoAddParams{IdempotencyKey: &once},
			api.CallJavaEchoAddJSONRequestBody{Sku: "tea", Price: "1.50", Count: &two, Stage: &stage})).JSON200.Result
		fmt.Println("java", java.Count, java.Total, java.Due.Year())

		python := must(client.CallPythonEchoAddWithResponse(ctx, key,
			&api.CallPythonEchoAddParams{IdempotencyKey: &once},
			api.CallPythonEchoAddJSONRequestBody{Sku: "tea", Price: "19.90"})).JSON200.Result
		fmt.Println("python", python.Count, python.Total, python.Due)
	}

	leaf := api.JavaEchoTreeModel{Name: "leaf", Children: []api.JavaEchoTreeModel{}}
	tree := api.JavaEchoTreeModel{Name: "root", Children: []api.JavaEchoTreeModel{leaf}}
	grown := must(client.CallJavaEchoTreeWithResponse(ctx, key, nil, api.CallJavaEchoTreeJSONRequestBody{Value: tree}))
	fmt.Println("tree", grown.JSON200.Result.Children[0].Name)

	state := must(client.GetPythonEchoStateWithResponse(ctx, key)).JSON200
	fmt.Println("state", state.Key, *state.State.Total)

	failed := must(client.CallPythonEchoFailWithResponse(ctx, key, nil))
	fmt.Println("error", failed.StatusCode(), failed.JSONDefault.Error.Code, failed.JSONDefault.Error.Type)

	// The document also has the operations of all other objects.
	fmt.Println("objects", must(client.GetApiObjectsWithResponse(ctx, nil)).StatusCode())
}
