/**
 * The Futures that programs get. They notice when a program gives up a wait: {@code Interest} counts the listeners
 * along a chain of {@code CallFuture}s and {@code CallStage}s. Nothing here knows of calls.
 */
package io.holdfast.client.future;
