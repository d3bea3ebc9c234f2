/**
 * Actors: durable objects of your own classes, one for each key. Extend {@link io.holdfast.actor.Actor}, deploy the
 * class with {@link io.holdfast.actor.Actors}, and test it with {@link io.holdfast.actor.ActorKit}. The guide is {@code
 * docs/actors.md}.
 */
package io.holdfast.actor;
